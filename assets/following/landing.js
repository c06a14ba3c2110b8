// What links call the parts of a lesson's text, and which part a name means once the text has been edited.
// TextPart::name (crates/presenter/src/controller/flows/following.rs) names the passages. Links store both kinds, so they never change.

/** So many characters of a paragraph make its name. An edit further on leaves that as it is. */
const NAMED_CHARS = 48;

/**
 * A passage or a paragraph.
 * @typedef {object} Named
 * @property {string} name
 * @property {string} heading The id of the heading above it.
 */

/** The FNV-1a hash of a paragraph's first words. @type {(words: string) => string} */
export function paragraphName(words) {
  let hash = 0x811c9dc5;
  for (const letter of words.replace(/\s+/g, "").slice(0, NAMED_CHARS)) hash = Math.imul(hash ^ letter.charCodeAt(0), 0x01000193);
  return `p=${(hash >>> 0).toString(36)}`;
}

/** The passages of one scenario are numbered, and an edit may shift their numbers. @type {(name: string) => string} */
const unnumbered = (name) => name.replace(/\.\d+$/, "");

/**
 * The part that has this name, or had it. Of several, one under this heading comes first.
 * @type {<Part extends Named>(parts: Part[], name: string, heading?: string) => Part | undefined}
 */
export function findNamed(parts, name, heading) {
  const alike = parts.filter((part) => unnumbered(part.name) === unnumbered(name));
  const near = alike.filter((part) => part.heading === heading);
  const candidates = near.length > 0 ? near : alike;
  return candidates.find((part) => part.name === name) ?? candidates[0];
}
