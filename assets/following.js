// Tells the playground (src/ui/playground/following.rs) which passage the reader has scrolled to: a section that names its run, an
// experiment's card, a figure, or pseudocode. This file measures the page and hands its events to following/reading.js.
//
// The program may start later, so the state stands in the page. The passage has `data-in-view`, and with no mark the text is about the
// opening run. The text has `data-left-own` unless the reader is still where they last used the playground, which has their `data-heading`.
// It has `data-other-card` while a card is in view that the stage does not belong to.

import * as reading from "./following/reading.js";

(() => {
  const STAY_MS = 400;

  const text = document.querySelector(".lesson .prose");
  const playground = document.getElementById("playground");
  if (!text || !playground) return;

  const all = [...text.querySelectorAll(":not(.pseudocode) > .section-run, .pseudocode[data-preset], .experiment, .picture")];
  const headings = [...text.querySelectorAll(":is(h2, h3)[id]")].filter((heading) => !heading.closest(".experiment"));
  let state = reading.START;
  let timer = 0;

  /** Where a passage begins in the window, with the heading right above it. @param {Element} passage */
  const topOf = (passage) => {
    const before = (passage.closest(".preset") ?? passage).previousElementSibling;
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
    const boxes = all.flatMap((passage, index) => (passage.closest("details:not([open]), [data-covered]") ? [] : {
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

  /** A link opens at the heading under which it was sent. Browsers take `top` for the top of a page. */
  const noteHeading = () => {
    const isAbove = (/** @type {Element} */ heading) =>
      !heading.closest("details:not([open])") && heading.getBoundingClientRect().top <= innerHeight * reading.READING_LINE;
    const id = (scrollY > 0 && headings.findLast(isAbove)?.id) || "top";
    if (hasText() && playground.dataset.heading !== id) playground.dataset.heading = id;
  };

  /** A card folds when its run goes, and not every browser keeps the text below it in place. */
  const keepTextStill = () => {
    const passage = marked();
    if (!passage || CSS.supports("overflow-anchor", "auto")) return;

    const top = topOf(passage);
    requestAnimationFrame(() => scrollBy(0, topOf(passage) - top));
  };

  const tell = () => {
    keepTextStill();
    dispatchEvent(new Event("passage-in-view"));
  };

  const settle = () => {
    noteHeading();
    if (all.length === 0 || isTextCovered()) return;

    const layout = measure();
    const { state: next, tells } = reading.settled(state, layout);
    show(next);
    text.toggleAttribute("data-other-card", reading.showsOtherCard(next, layout));
    if (tells) tell();
  };
  const settleSoon = () => {
    clearTimeout(timer);
    timer = window.setTimeout(settle, STAY_MS);
  };
  addEventListener("scroll", settleSoon, { passive: true });

  /** Notes a use of the playground: for a passage whose run it opens by itself, or else where the reader is. @param {Element} [passage] */
  const use = (passage) => {
    // The picture must not change under a hand that has just reached for it.
    clearTimeout(timer);
    noteHeading();
    show(passage && all.includes(passage) ? reading.askedFor(all.indexOf(passage)) : reading.usedHere(state, measure()));
  };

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

  /** The passage with this id, or the line of the preset that has it. @param {Element | null | undefined} target */
  const passageOf = (target) => target?.closest(".preset")?.querySelector(".section-run") ?? target ?? undefined;
  const addressed = () => passageOf(document.getElementById(location.hash.slice(1))?.closest(".preset"));

  /** @param {Element | null | undefined} target */
  const bringUp = (target) => {
    for (const fold of text.querySelectorAll("details:not([open])")) {
      if (target && fold.contains(target)) fold.setAttribute("open", "");
    }
    target?.removeAttribute("data-covered");
    (target?.closest(".preset") ?? target)?.scrollIntoView({ behavior: target?.matches(".section-run") ? "auto" : "instant" });
    use(passageOf(target));
  };

  const followAddress = () => {
    const line = addressed();
    if (line || /=|^#tour$/.test(location.hash)) use(line);
    else if (!location.hash) show({ ...state, asked: undefined });
  };
  addEventListener("hashchange", followAddress);
  addEventListener("preset-chosen", () => bringUp(addressed()));
  addEventListener("link-received", (event) => {
    const ids = /** @type {CustomEvent<string>} */ (event).detail.split(" ");
    const target = ids.map((id) => document.getElementById(id)).find((found) => text.contains(found));
    // A reader who has a place in the text keeps it.
    if (scrollY === 0 && hasText()) bringUp(ids[0] === "top" ? undefined : target);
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
    if (control.closest("a")?.href === location.href && addressed()) return addressed()?.querySelector("button")?.click();

    use(all.find((passage) => !passage.matches(".picture") && passage.contains(control)));
  }, true);
  text.addEventListener("figure-pressed", ({ target }) => use(/** @type {Element} */ (target)));

  show(state);
  followAddress();
  if (state.asked === undefined) settle();
})();
