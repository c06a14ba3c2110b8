// The keyboard's way about a page with a playground: over to it and back to the text, and a focus that is never lost with what had it.
// Knows the playground's id and its dock, no lesson and no algorithm; without it all is still within reach of Tab.
(() => {
  const playground = document.getElementById("playground");

  // The space bar plays and pauses wherever it has nothing else to do: on a stage, on the scrubber, and in a page that is all playground.
  // Shown to a room, it does so on buttons too: Enter presses them.
  const plays = ({ target }) => {
    if (target.closest("input:not(.scrub input), select, textarea, summary, [role=dialog]")) return false;
    const { embed, present } = document.documentElement.dataset;
    if (present !== undefined || target.closest(".stage, .diagram, .scrub")) return true;
    return target === document.body && (embed !== undefined || document.querySelector(".sandbox") !== null);
  };
  const onSpace = (event) => {
    if (event.key !== " " || event.defaultPrevented || event.ctrlKey || event.altKey || event.metaKey || !plays(event)) return;
    // Of a button, letting go of the key is what counts.
    event.preventDefault();
    const around = event.target.closest(".demo") ?? playground;
    if (event.type === "keydown" && !event.repeat) around?.querySelector(":is(.keys, .demo-keys) .btn-main")?.click();
  };
  for (const type of ["keydown", "keyup"]) document.addEventListener(type, onSpace);

  // What a task or an exercise points at is scrolled into the window. But a card that the reader has merely scrolled to must not move the text.
  let isReading = true;
  addEventListener("scroll", () => { isReading = true; }, { passive: true });
  for (const type of ["click", "keydown"]) addEventListener(type, () => { isReading = false; }, true);
  customElements.define("in-sight", class extends HTMLElement {
    connectedCallback() {
      if (isReading && this.closest(".experiment")) return;
      setTimeout(() => this.parentElement?.scrollIntoView({ block: "nearest", behavior: "instant" }), 0);
    }
  });

  if (!playground) return;
  const STOPS = "a[href], button:not([disabled]), input:not([disabled]), select, textarea, summary, [tabindex='0']";
  const isSeen = (element) => element.isConnected && element.checkVisibility();
  const dockOpener = () => playground.querySelector(".dock-open");
  const leavesText = () => getComputedStyle(playground).getPropertyValue("--text-stays") !== "";
  const coversPage = () => playground.dataset.dock === "full" && dockOpener()?.checkVisibility() && !leavesText();

  // Arrow keys go along a row of controls, so that its far end is no more Tabs away than its start. Lists and sliders keep their own arrows.
  const ROWS = [
    { around: ".knobs", from: "button", to: "button" },
    { around: ".stage-tools", from: "button", to: "button" },
    { around: ".stage", from: ".press", to: ".press" },
    { around: ".experiment-settings", from: ".field, [role=switch]", to: ".field, [role=switch], select" },
  ];
  document.addEventListener("keydown", (event) => {
    const { key, target } = event;
    const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[key];
    if (!step || event.ctrlKey || event.altKey || event.metaKey || event.shiftKey) return;

    const row = ROWS.find(({ around, from }) => target.matches(from) && target.closest(around));
    // Left and right move a field's caret, and lead through a walkthrough.
    const isTaken = /Left|Right/.test(key) && (target.matches(".field") || document.getElementById("tour-next"));
    if (!row || isTaken) return;

    event.preventDefault();
    const controls = [...target.closest(row.around).querySelectorAll(row.to)];
    controls.at((controls.indexOf(target) + step) % controls.length).focus();
  });

  /** Finds where in the text the reader was last. */
  let place = () => undefined;
  /** What in the playground has the focus, and all that is around it, the innermost first. */
  let chain = [];
  /** What has the focus in place of something that went. The stage may have a better place for it, and knows later: until then it is marked. */
  let standIn;
  const settle = () => {
    standIn?.removeAttribute("data-stand-in");
    standIn = undefined;
  };
  document.addEventListener("keydown", settle, true);

  document.addEventListener("focusin", ({ target }) => {
    if (target !== standIn) settle();
    chain = [];
    if (playground.contains(target)) {
      for (let element = target; element !== playground; element = element.parentElement) chain.push(element);
      chain.push(playground);
      return;
    }
    // A playground that covers the whole page would cover what has the focus too.
    if (coversPage()) dockOpener().click();
    if (!target.closest("main")) return;
    // The program may replace an experiment's prerendered controls meanwhile.
    const card = target.closest(".experiment-controls");
    const stops = () => [...(card?.querySelectorAll(STOPS) ?? [])];
    const index = stops().indexOf(target);
    place = () => [target, stops()[index]].find((element) => element && isSeen(element));
  });
  // What is taken out of the page loses the focus while it is still in it: only afterwards is it clear whether the reader has left.
  document.addEventListener("focusout", ({ target }) => {
    const left = chain;
    queueMicrotask(() => {
      if (chain === left && isSeen(target)) chain = [];
    });
  });

  // A button may go with what it did, and the dock may close over what had the focus: then the nearest thing that is still there takes it.
  const keep = (changes) => {
    if (chain.length === 0 || (chain[0].isConnected && changes.every((change) => change.type === "childList"))) return;
    if (isSeen(chain[0])) return;
    // After the last button of a task or a scene, what remains to be done begins at Play.
    const near = (around) => [around, ...around.querySelectorAll(STOPS), ...(around.matches(".task, .knobs") ? playground.querySelectorAll("#play") : [])];
    // A button may also give way to a link with its id.
    const successor = chain[0].id ? playground.querySelectorAll(`a#${CSS.escape(chain[0].id)}`) : [];
    standIn = [...successor, ...chain.filter(isSeen).flatMap(near)].find((element) => element.matches(STOPS) && isSeen(element));
    standIn?.setAttribute("data-stand-in", "");
    standIn?.focus();
  };
  new MutationObserver(keep).observe(playground, { childList: true, subtree: true, attributeFilter: ["data-dock"] });

  // The focus follows the reader into a playground that has just covered the page.
  const follow = () => {
    if (coversPage() && !playground.contains(document.activeElement)) dockOpener().focus();
  };
  new MutationObserver(follow).observe(playground, { attributeFilter: ["data-dock"] });

  // A link in the text leads to the faults, which the picture follows. Every other way leads to Play.
  const goOver = (...controls) => {
    const found = [...controls, "#play", ".dock-open"].map((control) => playground.querySelector(control));
    found.find((control) => control && isSeen(control))?.focus();
  };
  const goBack = () => {
    if (place()) return place().focus();
    const title = document.querySelector("h1");
    title.tabIndex = -1;
    title.focus();
  };
  document.addEventListener("click", (event) => {
    const link = event.target.closest?.(".to-playground, .to-text, a[data-scenario]");
    if (!link) return;
    if (link.matches(".to-text")) {
      event.preventDefault();
      goBack();
    } else if (link.matches(".to-playground")) {
      event.preventDefault();
      if (link.matches(".skip")) goOver();
      else goOver(".verbs button:not([tabindex])");
    } else if (event.detail === 0) {
      // Pressed, not clicked: without a pointer it would be a long way to the run that this opens.
      goOver();
    }
  });

  // A bet leaves the dock closed. The card's goal comes into the window instead, with the button that opens the dock.
  /** @param {Element} card */
  const showGoal = (card) => {
    // The card gets its steps once its run has opened.
    if (playground.querySelector(".pg-wait")) return void requestAnimationFrame(() => showGoal(card));

    const hidden = card.querySelector(".experiment-way").getBoundingClientRect().bottom + 16 - playground.getBoundingClientRect().top;
    const spare = card.querySelector(".experiment-goal").getBoundingClientRect().top - innerHeight / 5;
    const behavior = matchMedia("(prefers-reduced-motion)").matches ? "instant" : "smooth";
    scrollBy({ top: Math.max(0, Math.min(hidden, spare)), behavior });
  };
  document.addEventListener("click", ({ target }) => {
    const card = target.closest?.(".bet .choice")?.closest(".experiment");
    if (!card || playground.dataset.dock !== "bar" || !isSeen(dockOpener())) return;
    // The card's settings would scroll too, and end this halfway.
    isReading = true;
    requestAnimationFrame(() => showGoal(card));
  }, true);

  // The browser centers a menu that opens below the window's edge, which would scroll its node away.
  document.addEventListener("focusin", ({ target }) => {
    const menu = target.closest(".sandbox .menu");
    const picture = menu?.closest(".pg-picture");
    if (!picture) return;
    requestAnimationFrame(() => {
      const hidden = -picture.getBoundingClientRect().top;
      const spare = innerHeight - menu.getBoundingClientRect().bottom;
      scrollBy({ top: -Math.max(0, Math.min(hidden, spare)), behavior: "instant" });
    });
  });

  // What is typed into a field replaces what was suggested there. A click would put the caret into it instead.
  const SUGGESTED = ".menu-field .field, input[inputmode=numeric], .setting .field";
  let entered;
  document.addEventListener("focusin", ({ target }) => {
    entered = target.matches(SUGGESTED) ? target : undefined;
    entered?.select();
  });
  document.addEventListener("click", ({ target }) => {
    if (target === entered && target.selectionStart === target.selectionEnd) target.select();
    entered = undefined;
  });

  document.addEventListener("keydown", (event) => {
    const isOurs = event.key === "Escape" && !event.defaultPrevented && !event.isComposing && playground.contains(event.target);
    // An open tool or list closes first.
    if (isOurs && place() && !playground.querySelector("#close-tab, :popover-open")) goBack();
  });
})();
