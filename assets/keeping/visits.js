// A state machine for the page's address and its entries in the browser's history. It is pure: each
// transition takes a state, and returns the next one with the effects that store.js performs.
//
// A visit begins with an address that opens a run, and goes on through every jump within the text.
// Its entries carry its id, under which session storage has the work. A copied address has no id,
// so it opens as a run that was sent.

/**
 * An entry's `history.state`. A tab may outlive a release, so these names stay.
 * @typedef {object} Entry
 * @property {string} visit
 * @property {string} [cameBy] The entry's own hash, while the run's link stands in its place.
 * @property {boolean} [isDock] Whether opening the phone's sheet has added it.
 */

/**
 * The reader's work, as `Work` in src/ui/browser/keeping.rs describes it.
 * @typedef {{ text?: string, isOpen?: boolean, fragment?: string }} Work
 */

/**
 * @typedef {object} State
 * @property {Entry} entry The present entry. By `popstate`, the browser has forgotten it.
 * @property {string} hash Its hash, for the same reason.
 * @property {string} [shownVisit] The visit whose run the program shows, once it has started.
 * @property {Work} work What the program has last handed over.
 * @property {"run" | "text" | "sheet"} hashChange What the coming `hashchange` is about.
 * @property {boolean} isUnloading Whether another page, or this one again, is on its way.
 */

/**
 * A change of the history. The browser may refuse it, so only `written` puts it into the state.
 * @typedef {object} Write
 * @property {"pushState" | "replaceState"} type
 * @property {Entry} entry
 * @property {string} hash
 * @property {boolean} [isShown] Whether the program already shows the entry's run.
 */

/**
 * `reopen` stands in for a `hashchange` that the browser won't send.
 * @typedef {Write
 *   | { type: "save", visit: string, work: Work }
 *   | { type: "delete", visit: string }
 *   | { type: "reopen" }} Effect
 */

/** @typedef {{ state: State, effects: Effect[] }} Transition */

const OPENS_RUN = /^#(?:[asv]=|play=|watch=|tour$|story(?:=|$))/;

/** @type {(state: State, ...effects: Effect[]) => Transition} */
const to = (state, ...effects) => ({ state, effects });

/** @type {(entry: Entry, hash: string) => Write} */
const replace = (entry, hash) => ({ type: "replaceState", entry, hash });

/**
 * The page has loaded at this entry.
 * @type {(entry: Entry, hash: string) => Transition}
 */
export const loaded = (entry, hash) =>
  to({ entry, hash, work: {}, hashChange: "run", isUnloading: false }, replace(entry, hash));

/**
 * The browser has accepted a write.
 * @type {(state: State, write: Write) => Transition}
 */
export const written = (state, { entry, isShown }) =>
  to({ ...state, entry, shownVisit: isShown ? entry.visit : state.shownVisit });

/**
 * The address has this hash now. Other scripts replace it too, and no event tells of that.
 * @type {(state: State, hash: string) => Transition}
 */
export const hashRead = (state, hash) => to({ ...state, hash });

/**
 * The browser tells of a change to this hash. It does so in a later task, so the run's link may
 * stand in its place by now, and the program must not take that for a link that was sent.
 * @type {(state: State, hash: string) => Transition}
 */
export function hashChangeBegan(state, hash) {
  const isOvertaken = state.hashChange === "run" && hash === state.entry.cameBy;
  return to(isOvertaken ? { ...state, hashChange: "text" } : state);
}

/** @type {(state: State) => Transition} */
export const hashChangeEnded = (state) => to({ ...state, hashChange: "run" });

/** @type {(state: State, isUnloading: boolean) => Transition} */
export const unloading = (state, isUnloading) => to({ ...state, isUnloading });

/**
 * Saves the work for a reload, and leaves the address alone.
 * @type {(state: State, work: Work) => Transition}
 */
export function workSaved(state, work) {
  const visit = state.shownVisit;
  if (!visit) return to(state);

  // Even no work is worth a record while the address still has the run from before a Reset.
  const isNeeded = Boolean(work.text) || state.entry.cameBy !== undefined;
  const next = { ...state, work };
  return isNeeded ? to(next, { type: "save", visit, work }) : to(next, { type: "delete", visit });
}

/**
 * Saves the work, and puts the link of a changed run into the address. For an unchanged run, the
 * entry gets its own hash back.
 * @type {(state: State, work: Work) => Transition}
 */
export function workChanged(state, work) {
  const { entry, hash } = state;
  const saved = workSaved(state, work);
  // Chromium drops an entry's state if its address changes during a reload.
  if (state.shownVisit !== entry.visit || state.isUnloading) return saved;

  // An exercise has the address until the reader returns to their run.
  const isOfExercise = hash.includes("=") && !OPENS_RUN.test(hash);
  if (isOfExercise && work.fragment === state.work.fragment) return saved;

  const ownHash = entry.cameBy ?? hash;
  const wanted = work.fragment ?? ownHash;
  if (wanted === hash) return saved;

  const cameBy = work.fragment ? ownHash : undefined;
  return to(saved.state, ...saved.effects, replace({ ...entry, cameBy }, wanted));
}

/**
 * Takes the run out of the address and out of storage.
 * @type {(state: State) => Transition}
 */
export function workDropped(state) {
  const { entry } = state;
  const cleared = replace({ ...entry, cameBy: undefined }, "");
  return to({ ...state, work: {} }, { type: "delete", visit: entry.visit }, cleared);
}

/**
 * A link within the page, or a typed hash, has made a new entry.
 * @type {(state: State, hash: string, newVisit: string) => Transition}
 */
export function linkFollowed(state, hash, newVisit) {
  const next = hashChangeEnded(state).state;
  const isSameHash = hash === state.hash;
  // The reader has entered the link of their own run again.
  if (isSameHash && state.entry.cameBy !== undefined) return to(next, replace(state.entry, hash));

  const visit = OPENS_RUN.test(hash) && !isSameHash ? newVisit : state.entry.visit;
  return to(next, replace({ visit }, hash));
}

/**
 * Back or Forward has led to an entry. `isBelowSheet` says that the sheet was opened from it.
 * @type {(state: State, entry: Entry, hash: string, isBelowSheet: boolean) => Transition}
 */
export function traversed(state, entry, hash, isBelowSheet) {
  const left = state.entry;
  const isSameHash = hash === state.hash;
  /** @type {State} */
  const next = { ...state, entry, hash, hashChange: "run" };

  if (entry.visit !== left.visit) return isSameHash ? to(next, { type: "reopen" }) : to(next);

  // Closing the sheet keeps the run, so the entry below takes over the sheet's address.
  if (left.isDock && isBelowSheet) {
    const takenOver = replace({ ...left, isDock: false }, state.hash);
    return to({ ...next, hashChange: isSameHash ? "run" : "sheet" }, takenOver);
  }

  const keepsRun = !isSameHash && (state.work.isOpen || entry.cameBy !== undefined);
  return to(keepsRun ? { ...next, hashChange: "text" } : next);
}

/**
 * The program asks what to open, at its start and after each `hashchange`. The `answer` is
 * `Arrival` in src/ui/browser/keeping.rs.
 * @param {State} state
 * @param {Work} stored What storage has for the present entry's visit.
 * @returns {Transition & { answer: { isSame?: boolean, text?: string } }}
 */
export function programArrived(state, stored) {
  const { entry } = state;
  if (state.shownVisit === entry.visit) {
    return { ...to(state), answer: { isSame: state.hashChange === "text" } };
  }

  const next = { ...state, shownVisit: entry.visit, work: stored };
  const answer = { text: stored.text || undefined };
  // The address may have the run of another student, or from just before a Reset.
  const isStale = stored.text !== undefined && !stored.fragment;
  if (!isStale || entry.cameBy === undefined) return { ...to(next), answer };

  return { ...to(next, replace({ ...entry, cameBy: undefined }, entry.cameBy)), answer };
}

/**
 * The program has opened another run, which begins a visit.
 * @type {(state: State, hash: string, visit: string) => Transition}
 */
export function runChosen(state, hash, visit) {
  // The sheet's entry has to stay the last one, so that Back still closes the sheet.
  const type = state.entry.isDock ? "replaceState" : "pushState";
  return to(state, { type, entry: { visit }, hash, isShown: true });
}

/**
 * The sheet has opened, and gets an entry of its own.
 * @type {(state: State) => Transition}
 */
export const sheetOpened = (state) =>
  to(state, { type: "pushState", entry: { ...state.entry, isDock: true }, hash: state.hash });
