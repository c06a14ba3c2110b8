// Tells the playground (src/ui/playground/following.rs) which passage the reader has scrolled to: a section that names its run, an
// experiment's card, a figure, or pseudocode. This file measures the page and hands its events to following/reading.js.
//
// The program may start later, so the state stands in the page. The passage has `data-in-view`, and with no mark the text is about the
// opening run. The text has `data-left-own` unless the reader is still where they last used the playground, and `data-other-card`
// while a card is in view that the stage does not belong to. The playground has their `data-heading` and `data-paragraph`.

import { ignoreSecondTaps } from "./following/double-tap.js";
import { findNamed, paragraphName } from "./following/landing.js";
import * as reading from "./following/reading.js";

(() => {
  const STAY_MS = 400;
  const OUT_OF_SIGHT = "details:not([open]), [data-covered]";

  const text = document.querySelector(".lesson .prose");
  const playground = document.getElementById("playground");
  if (!text || !playground) return;

  const PASSAGES = ":not(.pseudocode) > .section-run, .pseudocode[data-preset], .experiment, .picture";
  const PARAGRAPHS = ":is(.prose, .fold-body) > :is(p, ul, ol, dl, pre, table, blockquote, .transcript):not(.section-run), [data-question]";

  /** The passage of a preset: its line, unless another passage begins right under that. @param {Element | null | undefined} preset */
  const passageOf = (preset) => {
    const next = preset?.nextElementSibling;
    return (next?.matches(PASSAGES) ? next : preset?.querySelector(".section-run")) ?? undefined;
  };
  const all = [...text.querySelectorAll(PASSAGES)].filter((passage) => (passageOf(passage.closest(".preset")) ?? passage) === passage);
  const headings = [...text.querySelectorAll(":is(h2, h3)[id]")].filter((heading) => !heading.closest(".experiment"));
  // They are named now, before the program or a translation changes their words.
  const paragraphs = [...text.querySelectorAll(PARAGRAPHS)].map((element) => ({ element, name: paragraphName(element.textContent ?? "") }));
  let state = reading.START;
  let timer = 0;

  /** Where a passage begins in the window, with the heading right above it. @param {Element} passage */
  const topOf = (passage) => {
    const above = passage.previousElementSibling;
    const first = passage.closest(".preset") ?? (above?.matches(".preset") ? above : passage);
    const before = first.previousElementSibling;
    return (before?.matches("h2, h3") ? before : passage).getBoundingClientRect().top;
  };

  /** How much of the window the text has, in px. A dock, the lab, or a presentation takes the rest. */
  const textHeight = () => {
    const { left, top } = playground.getBoundingClientRect();
    return left > 0 ? innerHeight : top;
  };
  const hasText = () => document.documentElement.dataset.place === "text";
  const hasTool = () => Boolean(playground.querySelector("#pg-body[data-tool]")?.checkVisibility());
  const isTextCovered = () => textHeight() <= 0 || !hasText() || hasTool();

  /** @returns {reading.Layout} */
  const measure = () => {
    const boxes = all.flatMap((passage, index) => (passage.closest(OUT_OF_SIGHT) ? [] : {
      index,
      top: topOf(passage),
      bottom: passage.getBoundingClientRect().bottom,
      rulesEnd: passage.querySelector(".pseudocode-links")?.getBoundingClientRect().top,
      isCard: passage.matches(".experiment"),
      taskEnd: passage.querySelector(".experiment-body > p")?.getBoundingClientRect().bottom,
      goalEnd: passage.querySelector(".experiment-goal")?.getBoundingClientRect().bottom,
    }));
    return { boxes, height: textHeight(), windowHeight: innerHeight, isAtTop: scrollY === 0 };
  };

  const marked = () => (state.marked === undefined ? undefined : all[state.marked]);

  /** @param {reading.State} next */
  const show = (next) => {
    if (next.marked !== state.marked) {
      marked()?.removeAttribute("data-in-view");
      if (next.marked !== undefined) all[next.marked].setAttribute("data-in-view", "");
    }
    text.toggleAttribute("data-left-own", next.hasLeftUsed);
    state = next;
  };

  /** @type {(one: Element, other: Element) => boolean} */
  const precedes = (one, other) => Boolean(one.compareDocumentPosition(other) & Node.DOCUMENT_POSITION_FOLLOWING);
  /** The passage that a paragraph belongs to; `undefined` for the opening. @param {Element} paragraph */
  const ownerOf = (paragraph) => all.findLast((passage) => precedes(passage, paragraph) && !passage.closest(OUT_OF_SIGHT));

  /** The name of the marked passage's paragraph that the reader is at; empty if none is in the window, or they are at its card or figure. */
  const paragraphInView = () => {
    const line = innerHeight * reading.PARAGRAPH_LINE;
    const passage = marked();
    if (passage?.matches(".experiment, .picture") && passage.getBoundingClientRect().bottom > line) return "";

    const candidates = paragraphs.flatMap(({ element, name }) => {
      if (element.closest(OUT_OF_SIGHT)) return [];
      const { top, bottom } = element.getBoundingClientRect();
      const isCandidate = bottom > 0 && top < innerHeight && ownerOf(element) === marked();
      return isCandidate ? { name, distance: Math.abs(top - line) } : [];
    });
    return candidates.sort((one, other) => one.distance - other.distance)[0]?.name ?? "";
  };

  /** A link opens where it was sent from. Browsers take `top` for the top of a page. */
  const notePlace = () => {
    if (!hasText()) return;

    const isAbove = (/** @type {Element} */ heading) =>
      !heading.closest("details:not([open])") && heading.getBoundingClientRect().top <= innerHeight * reading.READING_LINE;
    const heading = (scrollY > 0 && headings.findLast(isAbove)?.id) || "top";
    const paragraph = scrollY > 0 ? paragraphInView() : "";
    if (playground.dataset.heading !== heading) playground.dataset.heading = heading;
    if (playground.dataset.paragraph !== paragraph) playground.dataset.paragraph = paragraph;
  };

  /** A card folds when its run goes, and not every browser keeps the text below it in place. */
  const keepTextStill = () => {
    const passage = marked();
    if (!passage || CSS.supports("overflow-anchor", "auto")) return;

    const top = topOf(passage);
    // The press may lead to another passage.
    requestAnimationFrame(() => passage === marked() && scrollBy(0, topOf(passage) - top));
  };

  const tell = () => {
    keepTextStill();
    dispatchEvent(new Event("passage-in-view"));
  };

  const settle = () => {
    if (all.length === 0 || isTextCovered()) return notePlace();

    const layout = measure();
    const { state: next, tells } = reading.settled(state, layout);
    show(next);
    notePlace();
    text.toggleAttribute("data-other-card", reading.showsOtherCard(next, layout));
    if (tells) tell();
  };
  const settleSoon = () => {
    clearTimeout(timer);
    timer = window.setTimeout(settle, STAY_MS);
  };
  addEventListener("scroll", settleSoon, { passive: true });

  /** @param {reading.State} next */
  const noteUse = (next) => {
    // The picture must not change under a hand that has just reached for it.
    clearTimeout(timer);
    show(next);
    notePlace();
  };
  /** @type {(passage: Element | undefined) => reading.Passage} */
  const indexOf = (passage) => passage && all.indexOf(passage);

  /** Notes a use of the playground: for a passage whose run it opens by itself, or else where the reader is. @param {Element} [passage] */
  const use = (passage) => noteUse(passage ? reading.askedFor(indexOf(passage)) : reading.usedHere(state, measure()));

  for (const type of ["pointerdown", "keydown", "click"]) {
    playground.addEventListener(type, () => {
      if (isTextCovered()) return;

      use();
      if (type === "click") keepTextStill();
    }, true);
  }

  // Text that a tool covers stays still. The browser hands the wheel to the page where nothing under the pointer can use it.
  playground.addEventListener("wheel", (event) => {
    if (event.ctrlKey || Math.abs(event.deltaX) > Math.abs(event.deltaY) || !hasText() || !hasTool()) return;

    const canScroll = (/** @type {EventTarget} */ box) => {
      if (!(box instanceof Element && playground.contains(box) && /auto|scroll/.test(getComputedStyle(box).overflowY))) return false;
      return event.deltaY < 0 ? box.scrollTop > 0 : box.scrollHeight - box.clientHeight - box.scrollTop >= 1;
    };
    if (!event.composedPath().some(canScroll)) event.preventDefault();
  }, { passive: false });

  const addressedPreset = () => document.getElementById(location.hash.slice(1))?.closest(".preset");
  const addressed = () => passageOf(addressedPreset());

  /** Scrolls to a heading, a preset, a passage, or a paragraph, and marks its passage. @param {Element} target */
  const bringUp = (target) => {
    for (const fold of text.querySelectorAll("details:not([open])")) {
      if (fold.contains(target)) fold.setAttribute("open", "");
    }
    target.removeAttribute("data-covered");

    const isParagraph = target.matches(PARAGRAPHS);
    if (isParagraph) scrollBy(0, target.getBoundingClientRect().top - innerHeight * reading.PARAGRAPH_LINE);
    else (target.closest(".preset") ?? target).scrollIntoView();

    // On a phone, the playground covers the text for now.
    const layout = { ...measure(), height: innerHeight };
    const own = all.includes(target) ? target : passageOf(target.closest(".preset"));
    const passage = isParagraph ? indexOf(ownerOf(target)) : indexOf(own) ?? reading.passageInView(reading.START, layout);
    scrollBy(0, -reading.overshoot(layout, passage));
    noteUse(reading.askedFor(passage));
  };

  /** The element that the program calls so. @param {string} name @param {string} [heading] The id of the one that it stood under. */
  const named = (name, heading) => {
    const passages = all.map((element) => {
      const { frame, preset } = /** @type {HTMLElement} */ (element).dataset;
      return { element, name: frame ? `run=${frame}` : preset ? `rules=${preset}` : element.id };
    });
    const parts = [...passages, ...paragraphs].map((part) => ({ ...part, heading: headings.findLast((one) => precedes(one, part.element))?.id ?? "top" }));
    const found = findNamed(parts, name, heading)?.element ?? document.getElementById(name);
    return found && text.contains(found) ? found : undefined;
  };
  /** @type {(event: Event) => string[]} */
  const namesIn = (event) => /** @type {CustomEvent<string>} */ (event).detail.split(" ");

  const followAddress = () => {
    const line = addressed();
    if (line || /=|^#(?:tour|story)$/.test(location.hash)) use(line);
    else if (!location.hash) show({ ...state, asked: undefined });
  };
  addEventListener("hashchange", followAddress);
  addEventListener("preset-chosen", () => {
    const preset = addressedPreset();
    if (preset) bringUp(preset);
    else use();
  });
  addEventListener("link-received", (event) => {
    if (!hasText()) return;

    const names = namesIn(event);
    const heading = names.find((name) => !name.includes("=") && !document.getElementById(name)?.matches(PASSAGES));
    const first = names.find((name) => name === "top" || named(name, heading));
    const target = first && named(first, heading);
    if (target) bringUp(target);
    else use();
  });
  addEventListener("run-returned", (event) => {
    const [passage, paragraph] = namesIn(event).map((name) => (name ? named(name) : undefined));
    // No passage describes the opening's run, so the reader keeps their place in the text.
    if (!passage) return use();

    bringUp(paragraph && ownerOf(paragraph) === passage ? paragraph : passage);
  });

  for (const card of text.querySelectorAll(".experiment")) {
    card.addEventListener("click", () => {
      // The press outranks whatever the reader was doing at another passage.
      if (card !== marked()) {
        show({ ...state, marked: all.indexOf(card), hasLeftUsed: true });
        tell();
      }
      use(card);
    });
  }

  text.addEventListener("click", ({ target }) => {
    if (!(target instanceof Element) || target.closest(".experiment")) return;
    if (target.closest(".picture-cover")) return settleSoon();

    const control = target.closest("a, button, input, select");
    if (!control || control.matches(".pseudocode :is(a, .code-copy)")) return;

    // A link to the address that the page has already tells the playground nothing.
    if (control.closest("a")?.href === location.href && addressed()) return addressedPreset()?.querySelector("button")?.click();

    // A still stands below its passage's line, and the opening's has no line.
    const still = control.closest(".still")?.getAttribute("data-frame");
    if (still) return noteUse(reading.askedFor(indexOf(all.find((passage) => passage.getAttribute("data-frame") === still))));

    use(passageOf(control.closest(".preset")) ?? all.find((passage) => !passage.matches(".picture") && passage.contains(control)));
  }, true);
  text.addEventListener("figure-pressed", ({ target }) => use(/** @type {Element} */ (target)));
  ignoreSecondTaps(text, playground);

  show(state);
  followAddress();
  // Measuring lays out the whole text, which gets a task of its own.
  if (state.asked === undefined) timer = window.setTimeout(settle);
})();
