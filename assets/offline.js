// The page's side of working offline: registers the worker when the page has started and is idle, says in the footer and the menu what is kept on this
// device, and quietly when a new version is there. The page works without it. Knows no lesson.
(() => {
  const NEWS_MS = 2000;
  /** A program that never starts must not keep the site from being cached. */
  const START_MS_MAX = 15_000;
  const [line, offer, note] = ["kept", "kept-offer", "fresh"].map((id) => document.getElementById(id));
  const entry = document.querySelector("[popovertarget=kept-offer]");
  // Browsers throw here where a page may store nothing.
  const workers = (() => { try { return navigator.serviceWorker; } catch { return undefined; } })();

  const megabytes = (bytes) => `${(bytes / 1e6).toFixed(1)}\u00a0MB`;
  let pulse;
  const show = ({ bytes, bytesOfAll, playgrounds, playgroundsKept, isBusy, hasFailed }) => {
    const isWhole = bytes === bytesOfAll;
    const some = `The text of every page works offline, and ${playgroundsKept} of ${playgrounds} playgrounds: each is kept when you open its page.`;
    const [text, act, ask] =
      isWhole ? [`The whole site is kept on this device (${megabytes(bytes)}) and works offline. Safari may delete it after seven days without a visit.`, "Give the space back", "drop programs"]
      : isBusy ? [`Keeping the whole site on this device: ${megabytes(bytes)} of ${megabytes(bytesOfAll)}.`, "Stop", "stop"]
      : hasFailed ? [`Not all of the site could be kept: connection or space ran out at ${megabytes(bytes)} of ${megabytes(bytesOfAll)}.`, "Try again", "keep all"]
      : [some, `Keep the whole site on this device (${megabytes(bytesOfAll)})`, "keep all"];
    for (const { children: [says, button] } of [line, offer]) {
      // Heard when it is over, not at every file.
      says.setAttribute("aria-busy", String(isBusy));
      if (says.textContent !== text) says.textContent = text;
      [button.textContent, button.dataset.ask] = [act, ask];
    }
    line.hidden = false;
    entry.hidden = false;
    clearTimeout(pulse);
    // A worker that its browser has ended tells no more: asked, it starts again and says how things are.
    if (isBusy) pulse = setTimeout(() => workers.controller?.postMessage("state"), NEWS_MS);
  };

  const begin = async () => {
    const site = new URL(".", document.querySelector("link[rel=manifest]").href);
    const registration = await workers.register(new URL("service-worker.js", site), { scope: site.pathname, updateViaCache: "none" });
    // A test's browser may register nothing and not say so.
    if (!registration) return;
    // The first worker takes a while, and the reader may have left this page by then.
    if (!registration.active) registration.installing?.postMessage("keep page");
    if (document.querySelector(".still")?.checkVisibility()) (registration.active ?? registration.installing)?.postMessage("keep stills");
    const look = () => { if (registration.waiting && registration.active && document.getElementById("missing").hidden) note.hidden = false; };
    registration.addEventListener("updatefound", () => {
      // Where it need not wait, it does so for a moment only.
      registration.installing?.addEventListener("statechange", () => setTimeout(look, NEWS_MS / 2));
    });
    look();
    workers.addEventListener("message", ({ data }) => show(data));
    const { active } = await workers.ready;
    for (const { lastElementChild: button } of [line, offer]) {
      button.addEventListener("click", () => {
        if (button.dataset.ask === "keep all") navigator.storage?.persist?.();
        registration.active.postMessage(button.dataset.ask);
      });
    }
    // The menu closes, and takes the focus with it.
    offer.addEventListener("toggle", ({ newState }) => newState === "open" && offer.lastElementChild.focus());
    active.postMessage("visit");
    // A page that has renewed itself is there before its worker.
    workers.addEventListener("controllerchange", () => workers.controller?.postMessage("keep page"));
  };

  const isForAnother = "embed" in document.documentElement.dataset;
  if (!workers || isForAnother || navigator.connection?.saveData) return;
  const whenIdle = window.requestIdleCallback ?? ((work) => setTimeout(work, 1000));
  // Where it fails (a private window, no room, a host that changes files) the page is a page as before.
  const register = () => whenIdle(() => begin().catch(() => undefined), { timeout: 5000 });
  // The first worker fetches every page, which would take the network and the processor from the program that Play waits for.
  const isProgramFirst = !workers.controller && "module" in document.body.dataset;
  const started = new Promise((done) => {
    addEventListener("faultline:started", done, { once: true });
    setTimeout(done, isProgramFirst ? START_MS_MAX : 0);
  });
  const start = () => started.then(register);
  if (document.readyState === "complete") start();
  else addEventListener("load", start, { once: true });
})();
