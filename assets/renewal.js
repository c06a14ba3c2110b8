// Gets the site's new version: when the reader asks, and by itself, once, when the host no longer has a part of this page.
// Where that can't help, says why a part is missing. The program's side is src/ui/browser/renewal.rs.
(() => {
  /** How long a reload waits for the service worker. */
  const WAIT_MS_MAX = 5000;
  /** How hosts answer for a file that they lack. S3 says 403 to those who may not list its files. */
  const GONE = [403, 404, 410];
  const RENEWED = "faultline.renewed";
  const KEEP_ALL = "To keep the whole site, choose “Offline” in the menu while you are online.";

  const element = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
  const root = document.documentElement;
  const note = element("missing");
  const banner = element("panic");
  let isBusy = false;

  /** @type {(worker: ServiceWorker, wanted: ServiceWorkerState) => Promise<boolean>} */
  const reaches = (worker, wanted) =>
    new Promise((done) => {
      const look = () => {
        if (worker.state === wanted || worker.state === "redundant") done(worker.state === wanted);
      };
      worker.addEventListener("statechange", look);
      look();
    });

  const replaceWorker = async () => {
    const registration = await navigator.serviceWorker.getRegistration();
    if (!registration) return;

    // One that waits may be outdated itself. Without a connection, it is the best there is.
    const isOnline = await registration.update().then(Boolean, () => false);
    const next = registration.installing ?? registration.waiting;
    if (next && (await reaches(next, "installed"))) {
      next.postMessage("take over");
      await reaches(next, "activated");
    } else if (isOnline) {
      // No better worker is to be had, so the host decides.
      await registration.unregister();
    }
  };

  /** Lets this page come from the host, so that it need not wait until a new worker has fetched the whole site. */
  const bypassWorker = async () => {
    const registration = await navigator.serviceWorker.getRegistration();
    if (!registration?.active) return;

    const { active, waiting } = registration;
    const { port1, port2 } = new MessageChannel();
    const answer = new Promise((done) => (port1.onmessage = ({ data }) => done(data)));
    active.postMessage("outdated", [port2]);
    if (!(await answer)) {
      await registration.unregister();
    } else if (waiting) {
      waiting.postMessage("take over");
      await reaches(waiting, "activated");
    }
  };

  const renew = async (/** @type {() => Promise<void>} */ prepare) => {
    const timeout = new Promise((done) => setTimeout(done, WAIT_MS_MAX));
    // Where workers are blocked, a reload is all it takes.
    await Promise.race([prepare().catch(() => undefined), timeout]);
    // After a crash, the run may be what caused it.
    if (isBusy && banner.hidden) dispatchEvent(new Event("faultline:renewing"));
    location.reload();
  };

  /** Some hosts send a page in place of any file that they lack. */
  const isGone = (/** @type {Response | undefined} */ answer) =>
    answer?.ok ? answer.headers.get("Content-Type")?.startsWith("text/html") : GONE.includes(answer?.status ?? 0);

  /** Asks for each of the page's files. Their names change with their content, so one that is gone means a new version. */
  const askHost = async () => {
    const named = [...Object.values(document.body.dataset), document.getElementById("page-data")?.dataset.file];
    const words = new Set(named.join(" ").split(" "));
    const files = [...words].filter((word) => /\.(js|json|wasm)$/.test(word));
    const ask = (/** @type {string} */ file) => fetch(file, { method: "HEAD", cache: "no-store" }).catch(() => undefined);
    const answers = await Promise.all(files.map(ask));
    const gone = files.find((_, index) => isGone(answers[index]));
    return { gone, isOffline: !answers.some(Boolean) };
  };

  /** Notes a renewal for want of this file. False if there was one already, or if a second could not be told from the first. */
  const claimRenewal = (/** @type {string} */ file) => {
    const key = `${RENEWED} ${location.pathname} ${file}`;
    try {
      if (sessionStorage.getItem(key)) return false;
      sessionStorage.setItem(key, "once");
      sessionStorage.setItem(RENEWED, "just now");
      return true;
    } catch {
      return false;
    }
  };

  /** Whether the menu offers to keep the site. Browsers throw where a page may store nothing. */
  const canKeepAll = () => {
    try {
      return Boolean(navigator.serviceWorker.controller) && !("embed" in root.dataset);
    } catch {
      return false;
    }
  };

  const showNote = (/** @type {string} */ sentence, advice = "") => {
    element("missing-says").textContent = `${sentence} ${advice}`.trim();
    element("fresh").hidden = true;
    note.hidden = false;
  };

  /** For a page without its program. Its text can still be read, so this covers as little as it can. */
  const showLine = (/** @type {string} */ sentence, { canReload = true } = {}) => {
    element("stranded-says").textContent = sentence;
    element("stranded-reload").hidden = !canReload;
    note.hidden = true;
    element("stranded").hidden = false;
  };

  const recover = async () => {
    if (isBusy) return;
    isBusy = true;
    const { gone, isOffline } = await askHost();
    const isStranded = "stranded" in root.dataset;
    const say = isStranded ? showLine : showNote;

    if (isOffline && isStranded) {
      showLine("You are offline, so this page has only its text.", { canReload: false });
      addEventListener("online", () => showLine("You are online again."), { once: true });
    } else if (isOffline) {
      const advice = canKeepAll() ? KEEP_ALL : "";
      showNote("This part could not be loaded: it was not saved on this device. Check the connection.", advice);
    } else if (!gone) {
      // A page that runs has said so in the part's place.
      if (isStranded) say("This page’s program could not be loaded. Check the connection.");
    } else if ("unstored" in root.dataset) {
      say("This part needs the new version of the site. Your latest work is not stored, so save it to a file before you reload.");
    } else if (claimRenewal(gone)) {
      showNote("Getting the new version of the site…");
      return renew(bypassWorker);
    } else {
      say("A new version of the site is available. Reload the page to get it.");
    }
    isBusy = false;
  };

  // Under `file:`, browsers refuse modules and `fetch`, so no reload can help.
  if (location.protocol === "file:") {
    element("panic-title").textContent = "This site needs a web server.";
    element("panic-advice").textContent = "A browser can’t run it from a folder. Run this command "
      + "(or scripts/serve, if you have the source), and open the address that it prints:";
    element("panic-cause").textContent = "faultline-site";
    element("panic-reload").parentElement?.setAttribute("hidden", "");
    banner.hidden = false;
    return;
  }

  addEventListener("faultline:missing", recover);
  addEventListener("faultline:stranded", () => {
    root.dataset.stranded = "";
    // The lab would cover the text.
    delete root.dataset.lab;
    recover();
  });
  document.addEventListener("click", ({ target }) => {
    if (!(target instanceof Element)) return;
    if (target.closest("[data-renew]")) renew(replaceWorker);
    target.closest("[data-later]")?.parentElement?.setAttribute("hidden", "");
  });

  try {
    const takesFiles = "teach" in document.body.dataset || document.getElementById("judge");
    if (takesFiles && sessionStorage.getItem(RENEWED)) showNote("The site has been updated. If you had opened files here, open them again.");
    sessionStorage.removeItem(RENEWED);
  } catch {
    // Without storage, no page renews itself.
  }
})();
