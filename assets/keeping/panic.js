// A run that has stopped the program may do so after every reload. So the banner of a stopped
// program offers "Reload without this run".

import { savePlaces } from "./storage.js";
import { workDropped } from "./visits.js";

/**
 * @param {HTMLElement} banner
 * @param {import("./store.js").Store} store
 */
export function offerReloadWithoutRun(banner, store) {
  const button = /** @type {HTMLElement} */ (document.getElementById("panic-afresh"));
  const offer = () => { button.hidden = !store.state.work.text && !location.hash.includes("s="); };
  new MutationObserver(offer).observe(banner, { attributeFilter: ["hidden"] });

  button.addEventListener("click", () => {
    store.apply(workDropped(store.state));
    savePlaces("");
    location.reload();
  });
}
