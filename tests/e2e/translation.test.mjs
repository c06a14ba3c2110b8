// A page that the browser translates says what it would say in English, at every moment.
import { playFrames, withFramesHeld } from './frames.mjs';
import { eventuallyIs, readerTest } from './harness.mjs';
import { LESSON, live, node, now, openLesson, steps } from './lesson.mjs';
import { answers, experiment, option, playSolution, question } from './text.mjs';
import { check, openTask, shipped, write } from './workbench.mjs';

import assert from 'node:assert/strict';

/**
 * Runs in the page, and imitates a translator into a language that reads like English. It takes each text out of the page, and keeps doing
 * so. In the `style` of Chrome, two nested <font> elements replace a text. In the `merging` style, one new text replaces all neighboring ones.
 */
function translate(style) {
  const done = new WeakSet();
  const isDue = (text) => text instanceof Text && !done.has(text);
  const pass = () => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const found = [];
    while (walker.nextNode()) found.push(walker.currentNode);
    for (const text of found) {
      if (!isDue(text) || !text.isConnected || !/\p{L}/u.test(text.data) || text.parentElement.closest('svg, script, textarea, [translate=no]')) continue;
      const translation = new Text(text.data);
      done.add(translation);
      if (style === 'merging') {
        for (let next = text.nextSibling; isDue(next); next = text.nextSibling) translation.appendData(next.parentNode.removeChild(next).data);
        text.replaceWith(translation);
      } else {
        const outer = document.createElement('font');
        outer.appendChild(document.createElement('font')).append(translation);
        text.parentNode.insertBefore(outer, text);
        text.parentNode.removeChild(text);
      }
    }
    window.isTranslated = (element) => [...element.childNodes].some((child) => child.nodeName === 'FONT' || done.has(child));
  };
  pass();
  new MutationObserver(pass).observe(document.body, { childList: true, subtree: true });
}

/** Plays `act` on a page as it is and on translated ones. Whenever it calls `look`, the parts that `selector` finds must read the same. */
function sameTest(name, { open, selector, styles = ['Chrome'], ...settings }, act) {
  readerTest.slow(`${name} reads the same when it is translated`, settings, async (page) => {
    const read = () => page.locator(selector).allTextContents();
    const plain = [];
    for (const style of [undefined, ...styles]) {
      await page.goto('robots.txt');
      await page.evaluate(() => localStorage.clear());
      await open(page);
      if (style) await page.evaluate(translate, style);
      const wanted = plain.values();
      await act(page, async () => (style ? assert.deepEqual(await read(), wanted.next().value, style) : plain.push(await read())));
    }
    assert.ok(new Set(plain.map(String)).size > 1, 'the text changes');
  });
}

const BOTH = ['Chrome', 'merging'];

for (const lesson of ['lessons/01-cap-theorem/', LESSON]) {
  sameTest(lesson, { open: (page) => openLesson(page, '', lesson), selector: '#playground, .experiment', styles: BOTH }, async (page, look) => {
    await look();
    for (const card of (await page.locator('.experiment').all()).slice(0, 2)) {
      await playSolution(page, await card.getAttribute('data-experiment'));
      await look();
    }
  });
}

sameTest('the sandbox', { open: (page) => openLesson(page, '', 'sandbox/08-leader-election/'), selector: '#playground', styles: BOTH }, async (page, look) => {
  await node(page, 1).press('Enter');
  await look();
  await page.keyboard.press('Escape');
  for (const [group, name] of [['Inspect', 'inspector'], ['This run', 'log'], ['Pseudocode', 'invariants']]) {
    await page.locator('.tool-groups .tool', { hasText: new RegExp(`^${group}`, 'i') }).click();
    await page.locator(`#tab-${name}`).click();
    await page.locator('#playground .loading').waitFor({ state: 'detached' });
    await steps(page, 8);
    await look();
  }
  await page.locator('#reset').click();
  await look();
});

async function openHome(page) {
  await page.goto('');
  await page.locator('#demo-live[data-live]').waitFor();
}

sameTest('the home page', { open: openHome, selector: '#demo-live', reducedMotion: 'reduce' }, (page, look) =>
  withFramesHeld(page, async () => {
    for (const name of ['Play', 'Crash the leader', /^Restart/]) {
      await page.locator('#demo-live').getByRole('button', { name }).click();
      await playFrames(page, 160);
      await look();
    }
  }));

async function openJudge(page) {
  await page.goto('judge/');
  await page.locator('#judge[data-live]').waitFor();
}

sameTest('the judge', { open: openJudge, selector: '#judge', styles: BOTH }, async (page, look) => {
  const examples = page.getByLabel('Classic histories');
  for (const index of [2, 5, 9, 1]) {
    await examples.selectOption({ index });
    await look();
  }
});

sameTest('the workbench', { open: (page) => openTask(page, 'unique-ids'), selector: '#verdict [data-state]' }, async (page, look) => {
  assert.equal(await check(page), 'failed');
  await look();
  await write(page, await shipped('unique-ids/solution.py'));
  assert.equal(await check(page), 'passed');
  await look();
});

async function openReview(page) {
  await openLesson(page);
  await option(await question(page, 'two-of-five'), 0).click();
  await page.goto('review/');
}

sameTest('the review', { open: openReview, selector: 'li[data-question]' }, async (page, look) => {
  for (const answer of await answers(page.locator('li[data-question]')).all()) {
    await answer.click();
    await look();
  }
});

readerTest.slow('prose, cards, captions, and buttons are translated, and code, values, and clocks are not', async (page) => {
  await openLesson(page);
  await page.evaluate(translate, 'Chrome');
  const card = await experiment(page, 'crash');
  await steps(page, 25);
  for (const part of [page.locator('.prose > p').first(), card.locator('.bet .choice').first(), page.locator('.caption [data-fresh]'), page.locator('#tools')]) {
    assert.ok(await part.evaluate((one) => window.isTranslated(one)), String(part));
  }
  const assertVerbatim = async (selector) => {
    await page.locator(selector).first().waitFor({ state: 'attached' });
    assert.ok(await page.locator(selector).evaluateAll((all) => all.every((one) => !one.translate && !one.querySelector('font'))), selector);
  };
  for (const selector of ['.prose code', '.readout b']) await assertVerbatim(selector);
  await node(page, 1).press('Enter');
  await page.keyboard.press('Escape');
  await page.locator('#tools').click();
  await page.locator('.tools .tool', { hasText: 'Inspector' }).click();
  await assertVerbatim('.fields dd');
  await playSolution(page, 'two-writes');
  await page.locator('#tools').click();
  await page.locator('.tools .tool', { hasText: 'Logs' }).click();
  await assertVerbatim('td.cell');
});

readerTest.release('a translation that is replaced by another one still follows the run', async (page) => {
  await openLesson(page);
  const bar = page.locator('.dock-open .dock-words');
  const before = await bar.textContent();
  for (const language of ['erste', 'zweite']) {
    await bar.evaluate((words, text) => words.firstChild.replaceWith(Object.assign(document.createElement('font'), { textContent: text })), language);
  }
  await steps(page, 25);
  const caption = await page.locator('.caption [data-fresh]').textContent();
  assert.notEqual(caption, before);
  assert.equal(await bar.textContent(), caption);
});

readerTest.slow('Play counts if it was translated and pressed before the program came', async (page) => {
  let arrive;
  const held = new Promise((resolve) => (arrive = resolve));
  await page.route('**/*.wasm', (route) => held.then(() => route.continue()));
  await page.goto(LESSON);
  await page.evaluate(translate, 'Chrome');
  await page.locator('#play').evaluate((button) => button.setAttribute('aria-label', 'Abspielen'));
  await page.locator('#play').click();
  arrive();
  await live(page);
  await eventuallyIs('time passes', async () => (await now(page)) > 20_000, true);
});
