// Keeps the reader's work across Reload and Back, and their run in the address. This file only
// hands the events of the browser and the program to the state machine in keeping/visits.js.
// The program's side is src/ui/browser/keeping.rs.

import { offerReloadWithoutRun } from "./keeping/panic.js";
import { connectSheet } from "./keeping/sheet.js";
import { loadPlaces, loadWork, savePlaces } from "./keeping/storage.js";
import { Store } from "./keeping/store.js";
import { throttle } from "./keeping/throttle.js";
import * as visits from "./keeping/visits.js";

(() => {
  /** Safari allows 100 changes of the history in 30 s. */
  const WRITE_EVERY_MS = 500;

  const playground = document.getElementById("playground");
  const panic = document.getElementById("panic");
  if (!playground || !panic) return;

  const newVisit = () => Math.random().toString(36).slice(2);
  /** @type {(state: any) => visits.Entry | undefined} */
  const asEntry = (state) => (state?.visit ? state : undefined);

  const known = asEntry(history.state);
  const store = new Store(visits.loaded(known ?? { visit: newVisit() }, location.hash));
  const sheet = connectSheet(playground, store, known ? "returned" : "idle");
  offerReloadWithoutRun(panic, store);
  // The page has drawn another run than the reader's.
  if (loadWork(store.state.entry.visit).isOpen) document.documentElement.dataset.linked = "";

  /** Asks the program for the work, and makes this transition if it answers. */
  const withWork = (/** @type {typeof visits.workSaved} */ transition) => {
    if (!store.state.shownVisit || !panic.hidden) return;

    const question = /** @type {Event & visits.Work & { places?: string }} */ (new Event("faultline:keep"));
    dispatchEvent(question);
    const { text, isOpen, fragment, places } = question;
    if (places !== undefined) savePlaces(places);
    if (text !== undefined) store.apply(transition(store.state, { text, isOpen, fragment }));
  };
  const save = () => withWork(visits.workSaved);
  const updateAddressSoon = throttle(WRITE_EVERY_MS, () => {
    store.readHash();
    // While the sheet closes, the present entry is about to go.
    withWork(sheet.isClosing() ? visits.workSaved : visits.workChanged);
  });

  addEventListener("faultline:changed", updateAddressSoon);
  // The program can't answer while it handles a frame.
  addEventListener("faultline:played", () => setTimeout(save));
  addEventListener("faultline:forget", () => store.apply(visits.workDropped(store.state)));
  addEventListener("faultline:places", (event) => Object.assign(event, { text: loadPlaces() }));
  addEventListener("faultline:arrive", (event) => {
    const arrival = visits.programArrived(store.state, loadWork(store.state.entry.visit));
    store.apply(arrival);
    Object.assign(event, arrival.answer);
  });
  addEventListener("faultline:push", (event) => {
    const hash = /** @type {CustomEvent<string>} */ (event).detail;
    store.apply(visits.runChosen(store.state, hash, newVisit()));
    sheet.syncSoon();
  });

  addEventListener("popstate", (event) => {
    save();
    const before = store.state;
    const found = asEntry(event.state);
    const { hash } = location;
    if (found) store.apply(visits.traversed(before, found, hash, sheet.isBelow()));
    else store.apply(visits.linkFollowed(before, hash, newVisit()));

    sheet.followPopState(before.entry, found, hash === before.hash);
    updateAddressSoon();
  });
  addEventListener("hashchange", (event) => {
    if (event.newURL) store.apply(visits.hashChangeBegan(store.state, new URL(event.newURL).hash));
    if (store.state.hashChange === "sheet") event.stopImmediatePropagation();
    setTimeout(() => store.apply(visits.hashChangeEnded(store.state)));
  }, true);

  // The reader may be on their way to the address bar.
  addEventListener("blur", updateAddressSoon);
  // Choosing another algorithm ends the visit, and a phone may drop a hidden page without a word.
  for (const type of ["change", "visibilitychange", "pagehide"]) addEventListener(type, save, true);

  addEventListener("beforeunload", () => store.apply(visits.unloading(store.state, true)));
  // The reader may have stopped the loading, or have come back.
  for (const type of ["pointerdown", "keydown", "pageshow"]) {
    addEventListener(type, () => store.apply(visits.unloading(store.state, false)), true);
  }
})();
