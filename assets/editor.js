// The workbench's editor, <code-editor>: CodeMirror in a shadow root, where it can style itself under the content security policy.
// It knows nothing of scripts. The program gives it the words to complete, the mistakes, and the lines that ran.
import { acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { pythonLanguage } from "@codemirror/lang-python";
import { HighlightStyle, bracketMatching, indentOnInput, indentUnit, syntaxHighlighting, syntaxTree } from "@codemirror/language";
import { lintKeymap, setDiagnostics } from "@codemirror/lint";
import { Annotation, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";

/** @typedef {{ place: string, label: string, info: string }} Word `place` is what must stand before it. */

/** How long after the last key the learner counts as resting. */
const REST_MS = 700;
/** The lines that stay in sight above a verdict, and the room around them. */
const [LINES_MIN, PADDING_PX] = [18, 12];
/** Marks a change that the program made. */
const byProgram = Annotation.define();

/** @type {import("@codemirror/state").StateEffectType<number[]>} */
const linesRan = StateEffect.define();
const RAN = Decoration.line({ class: "ran" });
const ranField = StateField.define({
  create: () => Decoration.none,
  update(marks, { docChanged, effects, newDoc }) {
    const lines = effects.find((effect) => effect.is(linesRan))?.value;
    if (!lines) return docChanged ? Decoration.none : marks;
    const inText = /** @type {number[]} */ (lines).filter((line) => line <= newDoc.lines);
    return Decoration.set(inText.map((line) => RAN.range(newDoc.line(line).from)), true);
  },
  provide: (field) => EditorView.decorations.from(field),
});

const colors = HighlightStyle.define([
  { tag: [tags.keyword, tags.bool, tags.null], color: "var(--candidate-line)" },
  { tag: [tags.string, tags.number], color: "var(--leader-line)" },
  { tag: tags.comment, color: "var(--ink-3)" },
  { tag: tags.function(tags.definition(tags.variableName)), color: "var(--act)", fontWeight: "600" },
]);

const looks = EditorView.theme({
  "&": { color: "var(--ink)" },
  "&.cm-focused": { outline: "2px solid var(--act)" },
  ".cm-scroller": { font: "inherit" },
  ".cm-content": { minHeight: "var(--least-height)", padding: "var(--s2) 0", caretColor: "var(--ink)" },
  ".cm-line": { padding: "0 var(--s2)" },
  ".cm-gutters": { minWidth: "var(--gutter-width)", justifyContent: "end", border: "0", background: "var(--paper)", color: "var(--ink-3)" },
  ".ran": { background: "var(--act-wash)", boxShadow: "inset 3px 0 var(--act)" },
  ".cm-tooltip": { border: "1px solid var(--ink)", background: "var(--sheet)", color: "var(--ink)" },
  ".cm-tooltip-autocomplete.cm-tooltip > ul > li[aria-selected]": { background: "var(--act)", color: "var(--on-act)" },
  ".cm-completionInfo, .cm-diagnostic": { maxWidth: "22rem", font: "400 var(--t1)/1.35 var(--sans)", whiteSpace: "pre-line" },
  ".cm-lintRange-error": { background: "var(--fault-wash)", textDecoration: "underline wavy var(--fault)", textDecorationSkipInk: "none" },
});

/**
 * Completes the program's words, and the attributes that the script has.
 * @param {Word[]} words
 * @returns {import("@codemirror/autocomplete").CompletionSource}
 */
const completing = (words) => (context) => {
  const [, place = "", typed = ""] = /(\bdef +|\bnode\.disk\.|\bnode\.|\.)?(\w*)$/.exec(context.matchBefore(/.*/)?.text ?? "") ?? [];
  const isInWords = /String|Comment/.test(syntaxTree(context.state).resolveInner(context.pos, -1).name);
  if (isInWords || !(context.explicit || typed.length > 1 || place.startsWith("node"))) return null;
  const known = words.filter((word) => word.place === place.replace(/ +/, " "));
  const options = known.map(({ label, info }) => ({ label, info: info || undefined }));
  if (place.startsWith("node")) {
    const used = context.state.doc.toString().matchAll(new RegExp(`\\b${place.replaceAll(".", "\\.")}(\\w+)`, "g"));
    const names = new Set([...used].map(([, name]) => name).filter((name) => name !== typed));
    options.push(...[...names].filter((name) => known.every(({ label }) => label !== name)).map((label) => ({ label, info: undefined })));
  }
  // A word that is whole needs no list, which would take the next Enter.
  const fitting = options.filter(({ label }) => label.startsWith(typed));
  return fitting.some(({ label }) => label === typed) ? null : { from: context.pos - typed.length, options: fitting };
};

const takesOver = EditorView.domEventHandlers({
  // The page opens a dropped file as a script.
  drop: (event) => Boolean(event.dataTransfer?.files.length),
  // To replace a selection, browsers insert a style attribute, which the policy refuses.
  beforeinput(event, view) {
    if (event.inputType !== "insertText" || view.state.selection.main.empty || /^["'([{]$/.test(event.data ?? "")) return false;
    view.dispatch(view.state.replaceSelection(event.data ?? ""), { userEvent: "input.type" });
    return true;
  },
});

/** The bar with Check, if it lies over the foot of the window. In a narrow window it scrolls with the page. */
const fixedBar = () => [...document.querySelectorAll("#bench")].find((bar) => getComputedStyle(bar).position === "sticky");

class CodeEditor extends HTMLElement {
  /** @type {EditorView | undefined} */
  #view;
  #rest = 0;

  /**
   * @param {string} text
   * @param {string} words as JSON
   */
  start(text, words) {
    const root = this.attachShadow({ mode: "open" });
    // On a Mac, "Mod" is Command.
    const check = ["Mod-Enter", "Ctrl-Enter"].map((key) => ({ key, run: () => this.dispatchEvent(new Event("check")) }));
    const label = "Your script, in Python. Tab indents. To leave, press Escape and then Tab.";
    const extensions = [
      pythonLanguage, syntaxHighlighting(colors), looks, lineNumbers(), ranField, takesOver,
      history(), indentUnit.of("    "), indentOnInput(), bracketMatching(), closeBrackets(),
      autocompletion({ override: [completing(JSON.parse(words))], icons: false }),
      keymap.of([...check, { key: "Tab", run: acceptCompletion }, indentWithTab, ...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap, ...lintKeymap]),
      EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
      EditorView.scrollMargins.of(() => ({ top: 64, bottom: fixedBar()?.clientHeight ?? 0 })),
      // On a phone, wrapped lines would hide the indentation.
      matchMedia("(max-width: 30rem)").matches ? [] : EditorView.lineWrapping,
      EditorView.updateListener.of((update) => this.#updated(update)),
    ];
    this.#view = new EditorView({ doc: text, extensions, root, parent: root });
  }

  /** @param {import("@codemirror/view").ViewUpdate} update */
  #updated({ transactions }) {
    if (!transactions.some((change) => change.docChanged && !change.annotation(byProgram))) return;
    this.dispatchEvent(new Event("edit"));
    clearTimeout(this.#rest);
    this.#rest = window.setTimeout(() => this.dispatchEvent(new Event("rest")), REST_MS);
  }

  get text() {
    return this.#view?.state.doc.toString() ?? "";
  }

  set text(insert) {
    this.#view?.dispatch({ changes: { from: 0, to: this.#view.state.doc.length, insert }, annotations: byProgram.of(true) });
    this.showMistakes("[]");
  }

  /**
   * @param {EditorView} view
   * @param {number} line from 1
   * @param {number} column from 1, in characters
   * @returns {{ from: number, to: number }} the word or the sign there, or the last one of the line
   */
  #find({ state: { doc } }, line, column) {
    const { from, text } = doc.line(Math.min(line, doc.lines));
    const before = [...text.trimEnd()].slice(0, -1).slice(0, column - 1).join("");
    const [found = ""] = /^(?:\w+|.)/u.exec(text.slice(before.length)) ?? [];
    return { from: from + before.length, to: from + before.length + found.length };
  }

  /** @param {string} json a line, a column, and a sentence for each */
  showMistakes(json) {
    const view = this.#view;
    /** @type {[number, number, string][]} */
    const all = JSON.parse(json);
    view?.dispatch(setDiagnostics(view.state, all.map(([line, column, message]) => ({ ...this.#find(view, line, column), severity: "error", message }))));
  }

  /**
   * @param {Uint32Array} lines
   * @param {boolean} follows whether to scroll to them, unless the learner is writing
   */
  showLines(lines, follows) {
    const view = this.#view;
    view?.dispatch({ effects: linesRan.of([...lines]) });
    if (!view || view.hasFocus || !follows || lines.length === 0 || !fixedBar()) return;
    view.dispatch({ effects: EditorView.scrollIntoView(this.#find(view, Math.max(...lines), 1).from, { yMargin: 24 }) });
  }

  /** Moves the editor clear of the bar, or in a narrow window the verdict clear of the playground, which rises over its lower half. */
  showVerdict() {
    const [bar, lines] = [fixedBar(), document.getElementById("lines")];
    if (!bar) return (lines?.offsetParent ? lines : document.getElementById("verdict"))?.scrollIntoView();
    const inSight = innerHeight - bar.clientHeight - this.getBoundingClientRect().top;
    const missing = LINES_MIN * (this.#view?.defaultLineHeight ?? 0) + PADDING_PX - inSight;
    if (missing > 0) scrollBy({ top: missing, behavior: "instant" });
  }

  /**
   * @param {number} line
   * @param {number} column
   */
  goTo(line, column) {
    const view = this.#view;
    view?.dispatch({ selection: { anchor: this.#find(view, line, column).from }, scrollIntoView: true });
    view?.focus();
  }
}

customElements.define("code-editor", CodeEditor);
