// Keeps a page working while the browser translates it.
//
// A translator takes text nodes out of the page and puts its own nodes in their place. The program still holds the old ones, so its
// changes would not show, and inserting next to one would throw. This script remembers what replaced what. When the program touches a
// node that was replaced, the node is put back first, and the translator then translates it again.
//
// It also marks what must not be translated.
(() => {
  /** Code, values, and clocks. */
  const VERBATIM = [
    "code, kbd, samp, pre:not(.rule-says), code-editor, .history-line",
    "td.n, td.cell, .demo-figures tbody td, .fields dd, .demo-node dd, .log-who, .stretch, .history-names, .history-node",
    ".num:not(button), .log-time",
  ].join();

  /**
   * Neighbors that were replaced together. `next` is the node after them that stayed.
   * @typedef {{ originals: Node[], standIns: Node[], next: Node | null }} Swap
   */
  /**
   * For each node that was replaced, all the swaps that were made in its parent at that time: a sentence is translated as a whole.
   * @type {WeakMap<Node, { parent: Node, swaps: Swap[] }>}
   */
  const replaced = new WeakMap();
  const { insertBefore, removeChild } = Node.prototype;
  /** @param {Node} node Chrome and Edge wrap their translations in `<font>`. */
  const isText = (node) => node instanceof Text || node.nodeName === "FONT";

  /**
   * The swaps that these changes of one parent add up to.
   * @param {Node} parent
   * @param {MutationRecord[]} changes
   * @returns {Swap[]}
   */
  const swapsOf = (parent, changes) => {
    /** @type {Node[]} */
    const after = [...parent.childNodes];
    let before = after;
    for (const { addedNodes, removedNodes, previousSibling } of changes.toReversed()) {
      const added = new Set(addedNodes);
      before = before.filter((node) => !added.has(node));
      before.splice(previousSibling ? before.indexOf(previousSibling) + 1 : 0, 0, ...removedNodes);
    }
    const moved = new Set(changes.flatMap(({ addedNodes, removedNodes }) => [...addedNodes, ...removedNodes]));
    /** @type {(nodes: Node[], next: Node | null) => Node[]} */
    const takeUpTo = (nodes, next) => nodes.splice(0, next ? nodes.indexOf(next) + 1 : Infinity).filter((node) => node !== next);
    const stayed = after.filter((node) => !moved.has(node));
    const gaps = [...stayed, null].map((next) => ({ originals: takeUpTo(before, next), standIns: takeUpTo(after, next), next }));
    return gaps.filter(({ originals, standIns }) => originals.length + standIns.length > 0);
  };

  /**
   * Undoes the swaps that took a node out of its parent, if there are any. The program never touches a node that it has removed itself,
   * so those swaps were a translator's.
   * @param {Node} node
   */
  const putBack = (node) => {
    const { parent, swaps } = replaced.get(node) ?? {};
    if (!parent || !swaps || node.parentNode === parent) return;
    for (const original of swaps.flatMap(({ originals }) => originals)) replaced.delete(original);
    // A translation may have been replaced in turn, by one into another language.
    swaps.flatMap(({ standIns }) => standIns).filter(isText).forEach(putBack);
    /** @param {Node | null} child */
    const isThere = (child) => child?.parentNode === parent;
    for (const { originals, standIns, next } of swaps) {
      const place = new Text();
      insertBefore.call(parent, place, [...standIns, next].find(isThere) ?? null);
      // An element that the translator only moved may have been removed by the program since.
      const wanted = originals.filter((original) => isThere(original) || !standIns.includes(original));
      for (const standIn of standIns.filter(isThere)) removeChild.call(parent, standIn);
      place.replaceWith(...wanted);
    }
  };

  /** Watches the texts that are out of the page. */
  const edits = new MutationObserver((changes) => touch(changes.map(({ target }) => target)));

  /** @param {MutationRecord[]} changes */
  const remember = (changes) => {
    const parents = new Set(changes.filter(({ removedNodes }) => [...removedNodes].some(isText)).map(({ target }) => target));
    for (const parent of parents) {
      const swaps = swapsOf(parent, changes.filter(({ target, type }) => target === parent && type === "childList"));
      for (const original of swaps.flatMap(({ originals }) => originals)) {
        if (original.parentNode === parent) continue;
        replaced.set(original, { parent, swaps });
        if (original instanceof Text) edits.observe(original, { characterData: true });
      }
    }
  };

  /** @type {WeakSet<Element>} */
  const marked = new WeakSet();
  /**
   * Marks what is verbatim in an element. The program reuses elements, so a mark may also have to go.
   * @param {Node} root
   */
  const mark = (root) => {
    if (!(root instanceof HTMLElement)) return;
    for (const element of [root, ...root.querySelectorAll(`${VERBATIM}, [translate]`)]) {
      if (element.matches(VERBATIM)) {
        marked.add(element);
        element.setAttribute("translate", "no");
      } else if (marked.delete(element)) {
        element.removeAttribute("translate");
      }
    }
  };

  /** @param {MutationRecord[]} changes */
  const notice = (changes) => {
    remember(changes);
    for (const { type, target, addedNodes } of changes) (type === "attributes" ? [target] : [...addedNodes]).forEach(mark);
  };
  const page = new MutationObserver(notice);

  /** @param {Node[]} nodes */
  const touch = (nodes) => {
    notice(page.takeRecords());
    nodes.forEach(putBack);
    // These changes are no swaps.
    page.takeRecords();
  };

  /**
   * @template {Node} T
   * @this {Node}
   * @param {T} node
   * @param {Node | null} next
   */
  Node.prototype.insertBefore = function (node, next) {
    if (next && next.parentNode !== this) touch([next]);
    // The program moves a text by inserting it again.
    if (node instanceof Text && replaced.has(node)) touch([node]);
    return /** @type {T} */ (insertBefore.call(this, node, next));
  };
  /**
   * @template {Node} T
   * @this {Node}
   * @param {T} node
   */
  Node.prototype.removeChild = function (node) {
    if (node.parentNode !== this) touch([node]);
    return /** @type {T} */ (removeChild.call(this, node));
  };

  mark(document.body);
  page.observe(document.body, { childList: true, subtree: true, attributeFilter: ["class"] });
})();
