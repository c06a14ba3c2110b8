// Runs the program of a page off its thread. The page says which files that has, and what is to be done; the program finds both in `given`
// and tells by messages how far it is. A text instead of those is what went wrong.
addEventListener("message", async ({ data }) => {
  // Chromium shares a module among the workers that load the same bytes, and then each runs a third slower. So the workers of a pool
  // append an empty custom section, named after their lane.
  const ownCopy = (module) => (data.lane === undefined ? module : new Blob([module, Uint8Array.of(0, 2, 1, 65 + data.lane)]).arrayBuffer());
  try {
    self.given = { ...data, ownCopy };
    const loading = [import(new URL(data.module, data.base)), fetch(new URL(data.wasm, data.base)).then((answer) => (answer.ok ? answer.arrayBuffer() : Promise.reject(answer)))];
    const [{ default: start }, core] = await Promise.all(loading).catch(() => {
      throw new Error("its program could not be loaded. Check the connection, or reload the page if a new version is there");
    });
    await start({ module_or_path: await ownCopy(core) });
  } catch (error) {
    postMessage(String(error.message ?? error));
  }
}, { once: true });
