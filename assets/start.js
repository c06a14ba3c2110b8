// Starts the site's program, whose files are named on <body>. The text and the playground are prerendered, so the
// program loads once the page is painted and idle, or at the first input if that comes sooner. With Save-Data, it waits
// for a press or a key. This script also reports a program that stops or doesn't load.
(() => {
  const { module, wasm, marks, editor } = document.body.dataset;
  const data = document.getElementById("page-data");
  // The home page also has a small program that shows saved progress.
  const programs = [module && [module, wasm], marks?.split(" ")].filter(Boolean);
  const root = document.documentElement;
  const absolute = (address) => new URL(address, document.baseURI).href;
  const playground = document.getElementById("playground");
  const judge = document.getElementById("judge");

  /** @param {string} name what each copy of the site stores for itself (copies.js) */
  const keyOf = (name) => `${root.dataset.keyPrefix ?? ""}faultline.${name}`;

  const reload = document.getElementById("panic-reload");
  const broke = (error) => {
    const banner = document.getElementById("panic");
    // Show only the first error; later ones are its consequences.
    if (!(error instanceof WebAssembly.RuntimeError) || !banner.hidden) return;
    document.getElementById("panic-cause").textContent = `Its program stopped (${error.message}).`;
    banner.hidden = false;
  };
  addEventListener("error", ({ error }) => broke(error));
  addEventListener("unhandledrejection", ({ reason }) => broke(reason));
  reload.addEventListener("click", () => location.reload());
  // The home page brings it back (src/ui/browser/memory.rs).
  const setAside = (key) => {
    const value = localStorage.getItem(key);
    const place = (number) => key.replace(keyOf("progress"), () => keyOf(`aside.${number}`));
    let number = 0;
    while (localStorage.getItem(place(number)) !== null) number += 1;

    // Full storage has no room for both.
    localStorage.removeItem(key);
    try {
      localStorage.setItem(place(number), value);
    } catch {
      localStorage.setItem(key, value);
    }
  };
  document.getElementById("panic-aside").addEventListener("click", () => {
    try {
      Object.keys(localStorage).filter((key) => key.startsWith(keyOf("progress."))).forEach(setAside);
      localStorage.removeItem(keyOf("lab"));
    } catch { /* this browser stores nothing, so there is nothing to set aside */ }
    // A run in the address may be what broke it.
    dispatchEvent(new Event("faultline:forget"));
    location.hash = "";
    location.reload();
  });
  const failed = (error) => (error instanceof WebAssembly.RuntimeError ? broke(error) : dispatchEvent(new Event("faultline:stranded")));
  const loadData = async () => {
    const response = await fetch(data.dataset.file);
    if (!response.ok) throw new Error("its data did not arrive");
    data.textContent = await response.text();
  };
  // When another student takes over this browser, a page must not store what it still holds (src/ui/browser/students.rs).
  const turn = () => {
    try { return localStorage.getItem(keyOf("turn")); } catch { return null; }
  };
  const turnAtStart = turn();
  const reloadForNextStudent = () => {
    if ("checklist" in document.body.dataset && turn() !== turnAtStart) location.reload();
  };
  for (const type of ["storage", "pageshow"]) addEventListener(type, reloadForNextStudent);

  let started = false;
  const start = () => {
    if (started) return;
    started = true;
    const prepared = editor ? import(absolute(editor)) : data && loadData();
    for (const [module, wasm] of programs) {
      Promise.all([import(absolute(module)), fetch(wasm), prepared]).then(([program, code]) => program.default({ module_or_path: code })).catch(failed);
    }
  };

  if (programs.length === 0) return;
  // Screen readers and voice control can click and move focus without pointer or key events.
  const INPUT = ["pointerdown", "keydown", "hashchange", "focusin", "click", "change", "dragenter"];
  // Reading causes these too, and a browser may report a move of a pointer that rests.
  const READING = ["pointermove", "scroll", "wheel"];
  const savesData = navigator.connection?.saveData;
  for (const type of savesData ? INPUT : [...INPUT, ...READING]) addEventListener(type, start, { once: true, passive: true });
  // The reader came for the playground if it is embedded, in presentation mode, or linked to by the URL. Likewise for an exercise.
  if ((playground ?? judge) && ["embed", "present", "linked"].some((name) => name in root.dataset)) start();
  if (/^#(?:practice|x|item|answers|t)=/.test(location.hash)) start();
  // These two pages are nothing without their program.
  if (["teach", "assignment"].some((name) => name in document.body.dataset)) start();
  // Safari has no idle callback. A timer set in a frame fires after that frame's paint.
  const startWhenIdle = () => (window.requestIdleCallback ? requestIdleCallback(start, { timeout: 2000 }) : setTimeout(start));
  if (!savesData) addEventListener("load", () => requestAnimationFrame(startWhenIdle));

  // The program opens an exercise that was asked for before it came (src/ui/pages/exercises/invitation.rs).
  addEventListener("click", ({ target }) => {
    target.closest?.(".invitation button")?.closest("[data-exercise]")?.setAttribute("data-waiting", "");
  }, { capture: true });

  // A link to the run, story, or exercise that the address already names opens it again.
  addEventListener("click", ({ target }) => {
    const link = target.closest?.("a[href^='#s=']:not(.picture-sheet), a[href^='#e='], a[href^='#play='], a[href^='#practice='], a[href^='#watch='], a[href='#story']");
    if (link?.hash === location.hash) dispatchEvent(new Event("hashchange"));
  });
})();
