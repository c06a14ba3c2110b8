// Undoes what mail and chat do to the page's address: an escaped #, the punctuation of the sentence around it, and an appended query.
// It runs before anything reads the address, also on the page that a host shows for a missing one.
(() => {
  /** As typed, and as a browser escapes spaces, quotes, brackets, and the punctuation of other scripts. */
  const PUNCTUATION = /(?:[.,;:!?*'")\]}>]|%(?:2[0-279CE]|3[ABE]|[57]D|60|C2%(?:A0|BB)|(?:E2%80|E3%80|EF%BC)%\w\w))+$/i;
  const trimmed = (/** @type {string} */ part) => part.replace(PUNCTUATION, "");

  // The folders above may have any name.
  const folder = location.origin + location.pathname.replace(/[^/]*$/, "");
  const given = location.pathname.replace(/.*\//, "") + location.search + location.hash;

  // With a fragment there already, an escaped # is part of somebody's query.
  const whole = location.hash ? given : given.replace(/%(?:25)?23/, "#");
  const [, name, query, fragment] = /^(.*?)((?:[?&]|%3F)[^#]*)?(#.*)?$/i.exec(whole) ?? [];
  const keys = (query ?? "").replace(/^%3F/i, "").split(/[?&]/).map(trimmed).filter(Boolean);
  const [own] = (fragment ?? "").replace(/%(?:25)?3D/gi, "=").split(/\?|%3F/i);
  // A fragment with keys is left to the program, which knows them (submissions::clean_link).
  const link = own.replace(/^([^=&]*)&.*/, "$1");

  const mended = trimmed(name) + (keys.length > 0 ? `?${keys.join("&")}` : "") + trimmed(link);
  if (mended !== given) location.replace(folder + mended);
})();
