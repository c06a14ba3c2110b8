// The home page, as any reader first meets it.
import { playFrames, realFrames, withFramesHeld } from './frames.mjs';
import { PHONE, eventually, eventuallyIs, readerTest, shoot } from './harness.mjs';
import { choose, idOf, leaders } from './lesson.mjs';

import assert from 'node:assert/strict';

const clock = (page) => page.locator('#demo-live .demo-time b');

readerTest('the cluster on the home page moves by itself', async (page) => {
  await page.goto('');
  assert.match(await page.title(), /Faultline/);
  await shoot(page, 'home', { fullPage: true });
  await eventually('time passes', async () => parseFloat(await clock(page).textContent()) > 0);
});

const button = (page, name) => page.locator('#demo-live').getByRole('button', { name, exact: true });
const hint = (page) => page.getByText('Try crashing the leader');

async function openAtRest(page) {
  await page.goto('');
  await hint(page).waitFor();
}

readerTest.slow('the cluster rests once it has a leader, and nothing on a phone moves for that', { viewport: PHONE }, async (page) => {
  let arrive;
  const held = new Promise((resolve) => (arrive = resolve));
  await page.route('**/*.wasm', (route) => held.then(() => route.continue()));
  await page.goto('');
  await page.evaluate(() => document.fonts.ready);
  const places = () => Promise.all(['#demo-live', '.demo-open'].map((part) => page.locator(part).boundingBox()));
  const before = await places();
  arrive();
  await hint(page).waitFor();
  assert.equal(await leaders(page).count(), 1);
  assert.ok(await button(page, 'Play').isVisible());
  const atRest = await clock(page).textContent();
  await realFrames(page, 90);
  assert.equal(await clock(page).textContent(), atRest);
  assert.deepEqual(await places(), before);
});

for (const [how, touch] of [
  ['Play', (page) => button(page, 'Play').press('Enter')],
  ['a click on the stage', (page) => page.locator('#demo-live svg.stage').click({ position: { x: 4, y: 150 } })],
]) {
  readerTest.slow(`after ${how}, the cluster goes on and does not rest again`, async (page) => {
    await openAtRest(page);
    await withFramesHeld(page, async () => {
      await touch(page);
      await button(page, 'Pause').waitFor();
      assert.equal(await playFrames(page, 100), 100);
    });
    assert.equal(await hint(page).count(), 0);
  });
}

for (const [how, crash] of [
  ['its button', (page) => button(page, 'Crash the leader').click()],
  ['the verb', (page) => button(page, 'Crash').click().then(() => leaders(page).click())],
  ['its menu', (page) => choose(page, leaders(page), 'Crash')],
]) {
  readerTest.slow(`when the resting leader is crashed by ${how}, another is elected`, async (page) => {
    await openAtRest(page);
    const first = await idOf(leaders(page));
    await withFramesHeld(page, async () => {
      await crash(page);
      await button(page, 'Pause').waitFor();
      await playFrames(page, 100);
    });
    assert.notEqual(await idOf(leaders(page)), first);
  });
}

readerTest.slow('with reduced motion the cluster on the home page waits for Play', { reducedMotion: 'reduce' }, async (page) => {
  await page.goto('');
  const play = page.locator('#demo-live[data-live]').getByRole('button', { name: 'Play', exact: true });
  await play.waitFor();
  assert.equal(await clock(page).textContent(), '0.0 s');
  await play.click();
  await eventually('time passes', async () => parseFloat(await clock(page).textContent()) > 0);
});

readerTest.slow('the home page reads without any script', { javaScriptEnabled: false }, async (page) => {
  await page.goto('');
  assert.ok(await page.getByRole('heading', { level: 1 }).isVisible());
});

readerTest.slow('the map says why a topic hangs together with others, by pointer, by keys and by search', async (page) => {
  await page.goto('');
  const says = page.locator('.map-says');
  const topic = (number) => page.locator(`.map-topic[data-topic="${number}"]`);
  await page.getByText('Point at a topic').waitFor();
  const explains = (name) => eventuallyIs(`it explains ${name}`, () => says.locator('> :first-child').textContent(), name);
  await topic(9).hover();
  await explains(/locking/i);
  assert.equal(await page.locator('.map-edge[data-lit]').count(), await says.locator('li').count());
  await topic(10).focus();
  await page.keyboard.press('ArrowRight');
  await eventually('the next topic', async () => (await page.evaluate(() => document.activeElement.dataset.topic)) === '11');
  await explains(/vector clocks/i);
  await page.getByLabel('Find a topic').fill('bloom');
  await explains(/bloom/i);
  assert.equal(await page.locator('.map-topic[data-dim]').count(), 20);
  await page.getByText('The map as a list').click();
  assert.equal(await page.locator('.map-list > ul > li').count(), 21);
});

readerTest.slow('a tap on a topic shows only its connections, and the explanation covers none of them', { hasTouch: true }, async (page) => {
  await page.goto('#map');
  for (const topic of await page.locator('.map-topic').all()) {
    await topic.tap();
    assert.equal(await page.locator('.map-edge:visible').count(), await page.locator('.map-says li').count());
    const covered = await page.evaluate(() => {
      const says = document.querySelector('.map-says').getBoundingClientRect();
      const overlaps = (box) => box.left < says.right && says.left < box.right && box.top < says.bottom && says.top < box.bottom;
      return [...document.querySelectorAll('.map-topic[data-lit]')].filter((one) => overlaps(one.getBoundingClientRect())).map((one) => one.textContent);
    });
    assert.deepEqual(covered, []);
  }
  await page.locator('.map-topic').last().tap();
  await page.waitForURL(/21-queueing-theory/);
});

readerTest.slow('the map keeps its arrows unless the mouse is moved onto a topic', async (page) => {
  await page.goto('');
  const arrows = () => page.locator('.map-edge:visible').count();
  const all = await arrows();
  const topic = page.locator('.map-topic[data-topic="9"]');
  const { x, width } = await topic.boundingBox();
  await page.mouse.move(x + width / 2, 450);
  const scrollUnderMouse = async (offset) => {
    await topic.evaluate((one, by) => {
      const { top, height } = one.getBoundingClientRect();
      scrollBy({ top: top + height / 2 - 450 + by, behavior: 'instant' });
    }, offset);
    await eventuallyIs('the browser knows what is under the mouse', () => topic.evaluate((one) => one.matches(':hover')), offset === 0);
  };
  await scrollUnderMouse(0);
  assert.equal(await arrows(), all, 'a topic has scrolled under the mouse');

  await page.mouse.move(x + width / 2 + 2, 450);
  assert.ok((await arrows()) < all, 'the mouse has moved on it');
  await scrollUnderMouse(60);
  assert.equal(await arrows(), all, 'it has scrolled away');

  await topic.hover();
  await page.locator('.map-chart').hover({ position: { x: 3, y: 3 } });
  assert.equal(await arrows(), all, 'the mouse is between the topics');
  assert.equal(await page.locator('.map-chart[data-on]').count(), 0);
});

readerTest.slow('a phone has Start on its first screen, and "Load a file" opens the chooser', async (page) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('');
  const { y, height } = await page.locator('a[data-way=start]').boundingBox();
  assert.ok(y + height <= 664, `it ends at ${y + height}`);

  await page.keyboard.press('Shift');
  await Promise.all([page.waitForEvent('filechooser'), page.getByRole('button', { name: 'Load a file' }).click()]);
});
