// The closing design: the reader chooses, watches the run, gets its verdict, and ends on the design that they chose.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { assertCardAccessible, button, enter, feedbackIs } from './exercise.mjs';
import { playFrames, playFramesUntil, withFramesHeld } from './frames.mjs';
import { assertAccessible, eventually, eventuallyIs, readerTest } from './harness.mjs';

const PAGE = 'key-value-store/';
const SMALL_PHONE = { viewport: { width: 390, height: 664 } };
/** Frames of 100 ms. */
const TEN_SECONDS = 100;

const demo = (page, id) => page.locator(`#demo-${id}`);
const verdicts = (page, id) => page.locator(`#options-${id} p:visible`);
const discussion = (page, id) => page.locator(`.tradeoff:has(#demo-${id}) + details`);
const step = (page, id) => page.locator(`.choices-made [data-step=${id}]`);
const choose = (page, id, name) => page.locator(`#options-${id}`).getByText(name, { exact: true }).click();
const marked = (page, picture, mark) => page.locator(`${picture} g[data-mark=${mark}]`).evaluateAll((parts) => parts.map((part) => part.dataset.part));
const isInView = (element) =>
  element.evaluate((own) => own.getBoundingClientRect().top >= 0 && own.getBoundingClientRect().bottom <= innerHeight);

const playToVerdict = (page, id) => playFramesUntil(page, `the verdict of ${id}`, () => verdicts(page, id).isVisible(), 50);

readerTest('our estimate waits for the reader’s, and nothing else on the page states it', async (page) => {
  const results = /\b(10|24|30|ten|thirty) machines|\b(0\.5|5|15) TB|\b(160|180|480),000/i;
  const shown = () => page.locator('.capstone').innerText();
  let arrive = () => {};
  const held = new Promise((resolve) => (arrive = resolve));
  await page.route('**/program-*.wasm', (route) => held.then(() => route.continue()));
  await page.goto(PAGE);
  assert.doesNotMatch(await shown(), results);

  // The press counts although the program comes after it.
  await page.getByRole('button', { name: 'Work it out' }).click();
  arrive();
  await enter(page, { texts: ['5 TB', '8', '500k', '25'], picks: [] });
  await button(page, 'Check').click();
  await page.locator('.ex-feedback').getByText('a single copy').waitFor();
  assert.equal(await page.getByText('The larger count wins').isVisible(), false);

  await enter(page, { texts: ['15 TB'], picks: [] });
  await button(page, 'Check').click();
  await feedbackIs(page, 'right');
  await page.getByText('The larger count wins').waitFor();
  assert.match(await shown(), /30 machines/);
  await assertCardAccessible(page);

  await page.reload();
  await feedbackIs(page, 'right');
  await page.getByText('The larger count wins').waitFor();
  assert.equal(await page.evaluate(() => localStorage.getItem('faultline.progress.practice')), null);
});

readerTest('the stage shows its cast, and the verdict waits for the untouched run', async (page) => {
  const asked = [];
  page.on('request', (request) => asked.push(request.url()));
  await page.goto(PAGE);

  await demo(page, 'replicate').scrollIntoViewIfNeeded();
  await demo(page, 'replicate').locator('.stage').getByText('Zone B').first().waitFor();
  assert.ok(!asked.some((url) => url.includes('/topic-21-')));

  await withFramesHeld(page, async () => {
    await choose(page, 'replicate', 'W = 1, R = 1');
    await page.locator('[data-run=playing]').waitFor();
    assert.equal(await verdicts(page, 'replicate').count(), 0);
    assert.equal(await discussion(page, 'replicate').getAttribute('open'), null);

    await playToVerdict(page, 'replicate');
    assert.match(await verdicts(page, 'replicate').textContent(), /^“W = 1, R = 1” falls short/);
    assert.equal(await discussion(page, 'replicate').getAttribute('open'), '');
    assert.match(await demo(page, 'replicate').locator('.demo-open').getAttribute('href'), /sandbox\/04-replication\/#s=/);

    await choose(page, 'replicate', 'W = 2, R = 2');
    await page.locator('[data-run=playing]').waitFor();
    await playToVerdict(page, 'replicate');
    assert.match(await verdicts(page, 'replicate').textContent(), /^“W = 2, R = 2” meets the requirements/);
  });

  await demo(page, 'replicate').getByRole('button', { name: 'Crash', exact: true }).click();
  await demo(page, 'replicate').locator('.node').nth(1).click();
  await eventuallyIs('the verdict', () => verdicts(page, 'replicate').textContent(), /^You have changed this run/);
  await assertAccessible(page, '.capstone');
});

readerTest.slow('on a phone, every verdict comes within ten seconds, in view with its picture', SMALL_PHONE, async (page) => {
  await page.goto(PAGE);
  for (const place of await page.locator('.tradeoff').all()) {
    for (const option of await place.locator('fieldset label').all()) {
      const name = await option.textContent();
      await withFramesHeld(page, async () => {
        await option.click();
        await place.and(page.locator('[data-run=playing]')).waitFor();
        await place.locator('.demo-stage').evaluate((stage) => new Promise((seen) => new IntersectionObserver(([entry]) => entry.isIntersecting && setTimeout(seen)).observe(stage)));
        await playFrames(page, TEN_SECONDS);
        assert.equal(await place.getAttribute('data-run'), 'over', name);
      });
      await eventually(`the verdict of ${name} is in view`, () => isInView(place.locator('fieldset p:visible')));
      assert.ok(await isInView(place.locator('.demo-stage')), name);
    }
  }
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
});

readerTest('the finished design has the last choices, also after a reload and from a file', async (page) => {
  await page.goto(PAGE);
  await choose(page, 'shard', 'Its hash, modulo the machines');
  await choose(page, 'replicate', 'W = 1, R = 1');
  await choose(page, 'replicate', 'W = 2, R = 2');
  await choose(page, 'seat', 'Try W = 3, R = 3');
  await choose(page, 'members', 'Two, in two zones');

  const check = async () => {
    assert.equal(await page.locator('.choices-made [role=status]').textContent(), 'You made 3 of the 5 choices. 2 of them miss a requirement.');
    assert.deepEqual(await marked(page, '.finished', 'misses'), ['placement', 'seats-a', 'seats-b', 'seats-c']);
    assert.deepEqual(await marked(page, '.finished', 'meets'), ['quorum']);
    assert.match(await page.locator('.finished [data-part=placement]').textContent(), /modulo/);
    assert.match(await step(page, 'shard').innerText(), /Misses growth/);
    assert.match(await step(page, 'reconcile').innerText(), /Both, for the app to merge/);
  };
  await check();
  await page.reload();
  await check();

  await page.goto('./');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save it to a file' }).click();
  const buffer = await readFile(await (await download).path());
  assert.deepEqual(JSON.parse(buffer).lessons['key-value-store'].answers, { members: 0, replicate: 1, shard: 0 });
  await page.evaluate(() => localStorage.clear());
  await page.locator('input[type=file]').setInputFiles({ name: 'progress.json', mimeType: 'application/json', buffer });
  await page.getByText('Loaded: 3 design choices.').waitFor();
  await page.goto(PAGE);
  await check();

  await step(page, 'shard').getByRole('link').click();
  await eventually('the step is in view', () => isInView(page.locator('#options-shard legend')));
});

readerTest('on a phone, the finished design leads back to a step', SMALL_PHONE, async (page) => {
  await page.goto(PAGE);
  await step(page, 'replicate').getByRole('link').click();
  await eventually('the step is in view', () => isInView(page.locator('#options-replicate legend')));
});

readerTest('a failure marks our design, beside its row on a phone, and leads to its run', SMALL_PHONE, async (page) => {
  await page.goto(PAGE);
  await page.getByRole('button', { name: 'The region is lost' }).click();
  await page.getByRole('button', { name: 'A message is lost' }).click();
  assert.deepEqual(await marked(page, '.failures', 'failed'), ['replica-c']);
  assert.deepEqual(await marked(page, '.failures', 'carries-on'), ['quorum', 'replica-a', 'replica-b', 'repair']);
  await eventually('the picture is in view', () => isInView(page.locator('.failures svg')));

  await page.getByRole('row', { name: 'Two buyers' }).getByRole('link').click();
  await page.waitForURL(/sandbox\/raft-store/);
  await page.locator('.stage').getByText('Zone B').first().waitFor();
  await page.locator('.caption').getByText('so Bob is refused').waitFor();
  assert.doesNotMatch(await page.locator('#playground').innerText(), /sent to you/);
});

readerTest.slow('without scripts a choice gets its verdict, and the discussion is open', { javaScriptEnabled: false }, async (page) => {
  await page.goto(PAGE);
  await page.getByText('Rendezvous hashing', { exact: true }).first().click();
  assert.equal(await verdicts(page, 'shard').count(), 1);
  assert.ok(await page.locator('#architecture-seats svg').isVisible());
});

readerTest.slow('print has every verdict and every discussion', async (page) => {
  await page.goto(PAGE);
  assert.ok(!(await page.locator('#architecture-seats svg').isVisible()));
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await page.emulateMedia({ media: 'print' });
  assert.equal(await verdicts(page, 'shard').count(), 3);
  assert.ok(await page.locator('#architecture-seats svg').isVisible());
});
