// Adds the reader's section and run to the issue that "Report a mistake" prepares.
// Only a site that knows its repository has that link (crates/site/src/pages/report.rs).
(() => {
  /** GitHub refuses about 8,000 characters, and signing in encodes the address once more. */
  const ADDRESS_LENGTH_MAX = 6000;
  /** The way down to the footer passes every later section, but doesn't stay there this long. */
  const STAY_MS = 2000;
  /** The reader is in the last section that begins above this share of the window's height. */
  const READING_LINE = 0.4;
  const SECTIONS = ".prose :is(h2, h3, .fold-body, .experiment, .pseudocode)[id]";
  /** Other fragments may hold a reader's own files, which must not leave the page. */
  const OPENS_RUN = /^#(?:[asv]=|play=|watch=|tour$|story(?:=|$))/;
  const TOO_LONG = "Its link is too long for this form. Please paste it here, from Share.";

  const link = document.getElementById("report");
  if (!(link instanceof HTMLAnchorElement)) return;
  const prepared = link.href;

  /** @type {string | undefined} The id of the section in which the reader last stayed. */
  let section;
  let isStaying = true;
  /** @type {string | undefined} The run that they had when they left it. */
  let runLeft;

  /** @returns {string | undefined} The fragment of a run that the reader changed or opened. */
  const runFragment = () => {
    // The address may lag behind the run, so this asks the program, as assets/keeping.js does.
    const work = /** @type {Event & { fragment?: string }} */ (new Event("faultline:keep"));
    dispatchEvent(work);
    return work.fragment ?? (OPENS_RUN.test(location.hash) ? location.hash : undefined);
  };

  const noteSection = () => {
    const isAtFooter = link.getBoundingClientRect().top < innerHeight;
    if (isAtFooter) return;

    const hasBegun = (/** @type {Element} */ start) =>
      !start.closest("details:not([open])") &&
      start.getBoundingClientRect().top < innerHeight * READING_LINE;
    section = [...document.querySelectorAll(SECTIONS)].findLast(hasBegun)?.id;
    isStaying = true;
  };
  let timer = 0;
  addEventListener("scroll", () => {
    // The playground is about to follow the text to another run.
    if (isStaying) runLeft = runFragment();
    isStaying = false;

    clearTimeout(timer);
    timer = window.setTimeout(noteSection, STAY_MS);
  }, { passive: true });

  /** The issue's address, with these lines in place of its first. @param {string[]} lines */
  const issueWith = (lines) => {
    const issue = new URL(prepared);
    const rest = issue.searchParams.get("body")?.split("\n").slice(1) ?? [];
    issue.searchParams.set("body", [...lines, ...rest].join("\n"));
    return issue.href;
  };

  const update = () => {
    const page = location.origin + location.pathname;
    const place = section ? `Section: ${page}#${section}` : `Page: ${page}`;
    const run = runFragment() ?? runLeft;
    const whole = issueWith(run ? [place, `Run: ${page}${run}`] : [place]);
    link.href = whole.length <= ADDRESS_LENGTH_MAX ? whole : issueWith([place, `Run: ${TOO_LONG}`]);
  };
  // The middle button and the link's menu follow it without a click.
  for (const type of ["pointerdown", "focus", "click"]) link.addEventListener(type, update);
})();
