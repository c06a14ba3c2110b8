// Loads the parts of the program. Inlined into the program's module, where it replaces the imports of "./parts.js". A
// page lists each part's files on its <body>; a worker gets the same list in a message. Each file is a WebAssembly
// module that adds its data to the core's memory and its functions to the core's table.
const given = self.given ?? { ...document.body.dataset, base: document.baseURI };
const coming = new Map();
const modules = new Map();
// Failures are not cached, so that they can be retried.
const once = (known, key, get) => {
  if (!known.has(key)) {
    const got = get();
    got.catch(() => known.delete(key));
    known.set(key, got);
  }
  return known.get(key);
};
const fetched = (file) => once(coming, file, async () => {
  const answer = await fetch(new URL(file, given.base));
  if (!answer.ok) throw new Error(answer.status);
  return answer.arrayBuffer();
});
const instantiated = (file) => once(modules, file, async () => WebAssembly.instantiate(await fetched(file).then(given.ownCopy), { __wasm_split: wasm }));
const parts = new Proxy({}, {
  get: (_, name) => async (done, told) => {
    // A page lists its own topic without its number, and all its drawers together. Topics for exercises and grading keep their numbers.
    const part = name.replace("__wasm_split_load_", "");
    const files = given[part] ?? given[part.replace(/_\d+$/, "").replace(/^drawer_.*/, "drawers")];
    const isHere = await Promise.all(files.split(" ").map(instantiated)).then(() => true, () => false);
    // For assets/renewal.js. A worker tells its page by failing.
    if (!isHere) dispatchEvent(new Event("faultline:missing"));
    wasm.__indirect_function_table.get(done)(told, isHere);
  },
});
// Fetch what is needed at startup beside the main module, not after it. A failure is reported when the part is loaded.
const first = (self.given ? given.inWorker : given.atStart).split(" ");
if (self.document?.documentElement.hasAttribute("data-story")) first.push("story");
first.flatMap((part) => given[part]?.split(" ") ?? []).forEach(fetched);
