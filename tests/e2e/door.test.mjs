// The ways into the site: the header, the lessons' pictures, a route, a question, and a link's preview.
import { LAPTOP, assertAccessible, eventually, eventuallyIs, readerTest } from './harness.mjs';

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { DIST, pages } from '../../scripts/dist.mjs';
import { leaders, live } from './lesson.mjs';
import { plainTest } from './tiers.mjs';

const routeBar = (page) => page.locator('.route-bar:visible');
const next = (page) => page.locator('.done').getByRole('link', { name: /^Next/ });

readerTest.slow('the home page has one main button, a way to the lessons on its first screen, and a picture for each', { viewport: LAPTOP }, async (page) => {
  await page.goto('');
  const entries = await page.locator('.site-nav a').allTextContents();
  assert.ok(entries.length <= 5 && entries[0] === 'Lessons', entries.join());
  assert.equal(await page.locator('.hero-acts a:visible').count(), 1);
  assert.ok((await page.locator('.hero a[href="#path"]').boundingBox()).y < LAPTOP.height);

  const pictures = await page.locator('.topic img').all();
  assert.ok(pictures.length >= 21);
  for (const picture of pictures) {
    await picture.scrollIntoViewIfNeeded();
    await eventually('the picture is drawn', () => picture.evaluate((image) => image.naturalWidth > 0));
  }
});

readerTest('a route shows its plan, and leads through its lessons and its practice to their review, until it is left', async (page) => {
  await page.goto('');
  await page.locator('.hero').getByRole('link', { name: 'I have an interview' }).click();
  const plan = page.locator('#route-interview:target');
  const titles = await plan.locator('ol a').allTextContents();
  const minutes = await plan.locator('.topic-note').last().textContent();
  const diveMinutes = await plan.locator('li', { hasText: titles[8] }).locator('.topic-note').textContent();
  assert.equal(await page.evaluate(() => localStorage.getItem('faultline.route')), null);

  await plan.getByRole('link', { name: 'Take this route' }).click();
  for (const [place, number] of ['01', '04', '05', '08', '12', '18', '25', '21'].entries()) {
    await page.waitForURL(new RegExp(`lessons/${number}-`));
    assert.match(await routeBar(page).textContent(), new RegExp(`lesson ${place + 1} of 8`));
    // The estimate is a deep dive of the last lesson, above its foot.
    const foot = await page.locator('.turn:visible a').last().textContent();
    assert.equal(foot, `Next${titles[place + (number === '21' ? 2 : 1)]}`);
    await next(page).click();
  }

  const dive = page.locator('.fold[open]', { has: page.locator('#exercise-estimate') });
  assert.equal(await dive.locator('h2').textContent(), titles[8]);
  assert.ok((await dive.locator('.fold-note').textContent()).startsWith(diveMinutes));
  await dive.getByRole('link', { name: `Next: ${titles[9]}` }).click();
  await page.waitForURL(/design-pay-once/);
  assert.equal(await page.locator('h1').textContent(), titles[9]);
  assert.match(await routeBar(page).textContent(), /practice 2 of 3/);

  await page.locator('.turn').getByRole('link', { name: titles[10] }).click();
  await page.waitForURL(/key-value-store/);
  assert.ok((await page.locator('.lesson-facts span').first().textContent()).startsWith(minutes));
  await page.locator('.turn').getByRole('link', { name: 'Review your route' }).click();
  await page.waitForURL(/review/);
  assert.equal(await page.locator('.review-lesson:visible').count(), 8);
  await assertAccessible(page, '.route-bar');

  await page.getByRole('button', { name: 'Leave the route' }).click();
  assert.ok((await page.locator('.review-lesson:visible').count()) >= 21);
  await page.goto('lessons/01-cap-theorem/');
  assert.equal(await routeBar(page).count(), 0);
  assert.match(await next(page).getAttribute('href'), /lessons\/02-/);
});

readerTest.slow('the main button of the home page follows the route', async (page) => {
  await page.goto('');
  await page.locator('.hero').getByRole('link', { name: 'I run services' }).click();
  await page.locator('#route-services:target').getByRole('link', { name: 'Take this route' }).click();
  await page.waitForURL(/lessons\/12-/);
  await page.goto('');
  await eventuallyIs('the way on', () => page.locator('.hero-acts a:visible').getAttribute('href'), /lessons\/12-/);
});

readerTest.slow('the search takes questions, and says where the site has nothing', async (page) => {
  await page.goto('glossary/');
  await page.keyboard.press('Control+k');
  const dialog = page.getByRole('dialog');
  for (const [question, address] of [
    ['Design a rate limiter', '/18-'],
    ['how to avoid double payment', '/12-'],
    ['how do I shard a database', '/05-'],
    ['What happens when the leader fails?', '/08-'],
    ['interview', '#routes'],
    ['back of the envelope', '#back-of-the-envelope-estimates'],
    ['capacity estimation', '#capacity-estimation'],
  ]) {
    await dialog.getByRole('searchbox').fill(question);
    await dialog.locator(`li:nth-child(-n+3) a[href*="${address}"]`).first().waitFor();
  }
  await dialog.getByRole('searchbox').fill('how to center a div in css');
  await dialog.getByText('Nothing here seems to be about').waitFor();
});

readerTest('the sandbox opens on a cluster that plays', async (page) => {
  await page.goto('sandbox/');
  await live(page);
  await leaders(page).waitFor();
});

plainTest.release('each lesson, puzzle, and outage has a preview of its own', () => {
  const pictured = pages().filter((page) => /^(lessons|puzzles|outages)\/.+\//.test(page));
  const previews = pictured.map((page) => {
    const file = `${dirname(page)}/preview.png`;
    assert.match(readFileSync(join(DIST, page), 'utf8'), new RegExp(`"og:image" content="[^"]*${file}"`));

    const png = readFileSync(join(DIST, file));
    assert.deepEqual([png.readUInt32BE(16), png.readUInt32BE(20)], [1200, 630], file);
    return png.toString('base64');
  });
  assert.ok(pictured.length > 21);
  assert.equal(new Set(previews).size, pictured.length);
});
