// What the page says to each kind of link that it cannot open, and to one that does not end as it did. Whatever it says, it
// goes on working.
import { eventually, eventuallyIs, home, readerTest } from './harness.mjs';
import { LESSON, follow, key, linkOf, live, notice, now, openLesson, picture, stepCount, steps } from './lesson.mjs';
import { checksum, crash, linkText, seal, unseal } from './links.mjs';
import { lessonTest } from './tests.mjs';

import assert from 'node:assert/strict';

const AGAIN = 'Ask for it again, and copy all of it.';
const GOOD = linkText({ deeds: [[400_000, crash(0)], [900_000, crash(1)]], atUs: 1_000_000 });
const changed = (at, to) => GOOD.slice(0, at) + to + GOOD.slice(at + 1);
const another = (letter) => (letter === 'A' ? 'B' : 'A');

/** Kind of link, the text after `#s=`, and what the page says. */
const BROKEN = [
  ['with nothing in it', '', 'This link holds no run. Ask for it again, or start from the lesson.'],
  ['of endless length', 'A'.repeat(65_537), 'This link is longer than 65536 characters, so it was not made by this page.'],
  ['with a letter that no link has', changed(4, '*'), `This link is damaged: character 5 does not belong there. ${AGAIN}`],
  ['whose end is missing', GOOD.slice(0, 16), `This link was cut short: its end is missing. ${AGAIN}`],
  ['of which one letter is left', 'A', `This link was cut short: its end is missing. ${AGAIN}`],
  ['with one letter changed', changed(20, another(GOOD[20])), `This link is damaged: some of its characters were changed. ${AGAIN}`],
  ['of a later version', seal([0], 10), 'This link was made by a newer version of the page (format 10). Reload the page to get that version.'],
  ['that goes on after its end', seal([...unseal(GOOD).body, 7, 7]), 'This link has extra characters at its end. Ask for it again.'],
  ['of a lesson that is not here', linkText({ topic: 99 }), "This link cannot be played here. It belongs to lesson 99. Open that lesson's page and try it there."],
  ['of an unknown algorithm', linkText({ algorithm: 77 }), 'This link cannot be played here. It names algorithm number 77, which this lesson does not have.'],
  ['that wants too many nodes', linkText({ nodes: 5_000 }), /^This link cannot be played here\. It asks for 5000 nodes; this algorithm runs with \d+ to \d+\.$/],
  ['that sets what is not there', linkText({ params: [[999, 1]] }), 'This link cannot be played here. It sets param number 999, which this algorithm does not have.'],
  ['that crashes a node that is not there', linkText({ deeds: [[1_000, crash(9)]] }), 'This link cannot be played here. Action 1 of its run makes no sense: There is no node 9 in this cluster.'],
  ['that lasts forever', linkText({ deeds: [[10 ** 15, crash(0)]] }), /^This link cannot be played here\. Action 1 of its run makes no sense: a run is at most \d+ s long\.$/],
];

const said = async (page) => (await notice(page).locator('p').textContent()).trim();

lessonTest.slow('broken links that come one after another leave the run on the page alone', async (page) => {
  await steps(page, 9);
  const before = await picture(page);
  for (const [kind, text, sentence] of BROKEN) {
    await page.evaluate((hash) => { location.hash = hash; }, `#s=${text}`);
    await eventuallyIs(`a sentence about a link ${kind}`, () => said(page), sentence);
    assert.deepEqual(await picture(page), before);
  }
  await page.evaluate((hash) => { location.hash = hash; }, `#s=${GOOD}`);
  await eventually('a good link opens', async () => (await now(page)) === 1_000_000);
  assert.equal(await notice(page).count(), 0);
});

lessonTest.slow('a link whose events differ says so, and shows the run', async (page) => {
  const { body } = unseal(linkText({ atUs: 300_000, fingerprint: [0, 12345] }));
  // Format 5: no repeats, and no extras.
  await follow(page, `#s=${seal([...body, 0, 0], 5)}`);
  await eventually('a verdict', async () => /^This run does not end as it did when it was shared/.test(await said(page)));
  assert.ok((await stepCount(page)) > 0);
});

lessonTest.slow('a link of format 1 has no notice for a state that is merely stored differently', async (page) => {
  await follow(page, `#s=${linkText({ atUs: 300_000, fingerprint: [60_000, 12345] })}`);
  await eventually('its moment', async () => (await now(page)) === 300_000);
  assert.equal(await notice(page).count(), 0);
});

readerTest.slow('a page that is opened at a broken link says so, and works', async (page) => {
  const [, text, sentence] = BROKEN.find(([kind]) => kind === 'that crashes a node that is not there');
  await openLesson(page, `#s=${text}`);
  await eventuallyIs('the sentence', () => said(page), sentence);
  await key(page, 'Play').click();
  await eventually('time passes', async () => (await now(page)) > 20_000);
  await key(page, 'Pause').click();
  assert.equal(await notice(page).count(), 0, 'it has left with the next action');
});

readerTest.release('a link opens at its moment, with what was done, and gives the same link back', async (page) => {
  await openLesson(page, `#s=${GOOD}`);
  await eventually('its moment', async () => (await now(page)) === 1_000_000);
  assert.equal(await page.locator('.node[data-state=down]').count(), 2);
  const link = (await linkOf(page)).split('#s=')[1];
  const [mine, theirs] = [unseal(GOOD).body, unseal(link).body];
  // All but the last field: mine names no fingerprint.
  assert.deepEqual(theirs.slice(0, mine.length - 1), mine.slice(0, -1));
  assert.deepEqual(unseal(link).sum, checksum(theirs));
});

// The host first answers with its 404 page, which may not know where its own files are.
readerTest.slow('a link that mail has damaged leads where it was meant to', { expected: [/404/, /MIME type/] }, async (page) => {
  const run = `${LESSON}#s=${GOOD}`;
  for (const [damaged, meant] of [
    [').', ''],
    ['glossary).', 'glossary/'],
    ['glossary/#quorum&utm_source=news', 'glossary/#quorum'],
    [`${LESSON}).`, LESSON],
    [`${LESSON}?present).`, `${LESSON}?present`],
    [`${LESSON}?present?utm_source=news`, `${LESSON}?present&utm_source=news`],
    [`${LESSON}?embed%23tour`, `${LESSON}?embed#tour`],
    [`${run}?utm_source=news`, run],
    [`${LESSON}%23s%3D${GOOD}).?utm_source=news`, run],
  ]) {
    await page.goto('robots.txt');
    await page.evaluate((address) => location.assign(address), home() + damaged);
    await eventuallyIs(damaged, () => page.url(), home() + meant);
    await page.waitForLoadState();
  }
  await live(page);
  await eventually('its moment', async () => (await now(page)) === 1_000_000);
});
