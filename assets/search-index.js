// Lists the results of search-ranking.js in the dialog of search.js.

import { WORD, createRanking, normalize } from "./search-ranking.js";

const RESULTS_MAX = 30;
/** How many results are shown that only share a word with the query. */
const GUESSES_MAX = 3;
/** The length of an excerpt, and how much of it may come before the match, in characters. */
const EXCERPT = { length: 190, lead: 60 };

function element(name, ...children) {
  const made = document.createElement(name);
  made.append(...children);
  return made;
}

const highlight = (text, terms) => text.split(WORD).map((word) => (terms.includes(normalize(word)) ? element("mark", word) : word));

/** The passage of a text that has the most of these terms. */
function excerpt(text, terms) {
  const hits = [...text.matchAll(WORD)].filter(([word]) => terms.includes(normalize(word)));
  const count = (from) => {
    const near = hits.filter(({ index }) => index >= from && index < from + EXCERPT.length - EXCERPT.lead);
    return new Set(near.map(([word]) => normalize(word))).size;
  };
  const best = hits.reduce((at, { index }) => (count(index) > count(at) ? index : at), 0);
  const paragraph = text.lastIndexOf("\n", best) + 1;
  const start = text.length <= EXCERPT.length ? 0 : Math.max(paragraph, text.lastIndexOf(" ", best - EXCERPT.lead) + 1);
  const end = text.indexOf(" ", start + EXCERPT.length);
  return (start > paragraph ? "…" : "") + (end < 0 ? text.slice(start) : `${text.slice(start, end)}…`);
}

function item({ kind, lesson, title, address, text }, terms) {
  const link = element(
    "a",
    element("b", ...highlight(title, terms)),
    element("small", kind === "Lesson" ? kind : `${kind} · ${lesson}`),
    element("span", ...highlight(excerpt(text, terms), terms)),
  );
  link.href = new URL(address, import.meta.url);
  return element("li", link);
}

/** Resolves to a function that shows the results for the field's text. */
export async function createSearch(records, { field, status, list }) {
  const rank = await createRanking(records);

  let shown;
  return () => {
    const query = field.value.trim();
    if (query === shown) return;
    shown = query;
    const { hits: found, isAnswered } = rank(query);
    list.replaceChildren(...found.slice(0, isAnswered ? RESULTS_MAX : GUESSES_MAX).map(({ id, terms }) => item(records[id], terms)));
    list.scrollTop = 0;
    const count = found.length > RESULTS_MAX ? `The best ${RESULTS_MAX} of ${found.length} results` : `${found.length} result${found.length === 1 ? "" : "s"}`;
    status.textContent =
      query === "" ? ""
      : found.length === 0 ? `No results for “${query}”. Try other words.`
      : !isAnswered ? `Nothing here seems to be about “${query}”. These come closest.`
      : `${count}.`;
  };
}
