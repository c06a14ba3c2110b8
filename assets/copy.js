// Gives each block of code and each listing a Copy button, in the room that the style sheets have kept for it. A block of `text` is a diagram, and has none.
(() => {
  const SAID_MS = 2000;

  /** @param {Element} code @param {string} text @returns {Promise<string>} what the button says afterward */
  const copy = async (code, text) => {
    try {
      // With its last line break, a command would run as soon as it is pasted.
      await navigator.clipboard.writeText(text.trimEnd());
      return "Copied";
    } catch {
      // A page without HTTPS has no clipboard, and a frame may be denied it.
      for (const fold of code.querySelectorAll("details")) fold.open = true;
      getSelection()?.selectAllChildren(code);
      return "Selected: copy it yourself";
    }
  };

  /** @param {string} label @param {() => Promise<string>} press */
  const copyButton = (label, press) => {
    const button = Object.assign(document.createElement("button"), { type: "button", className: "btn btn-quiet code-copy", textContent: label });
    button.setAttribute("aria-live", "polite");

    let timer = 0;
    button.addEventListener("click", async () => {
      button.textContent = await press();
      clearTimeout(timer);
      timer = window.setTimeout(() => { button.textContent = label; }, SAID_MS);
    });
    return button;
  };

  /** A whole listing, with its headings and prose as comments. @param {Element} listing */
  const textOf = (listing) => {
    const pieces = listing.querySelectorAll("figcaption > b, .pseudocode-gist, summary, dt, dd > p, pre");
    const texts = [...pieces].map((piece) => {
      if (piece.matches("pre")) return piece.textContent;
      return `${piece.matches("summary, dt") ? "\n" : ""}# ${piece.textContent}\n`;
    });
    return texts.join("");
  };

  for (const code of document.querySelectorAll('.prose pre[data-language]:not([data-language="text"]) > code')) {
    code.before(copyButton("Copy", () => copy(code, code.textContent ?? "")));
  }
  for (const listing of document.querySelectorAll(".pseudocode")) {
    listing.querySelector("figcaption")?.after(copyButton("Copy all", () => copy(listing, textOf(listing))));
  }
})();
