// The sandbox: every algorithm on a page of its own, with all that a lesson's playground can do and no lesson around it.
import { PHONE, TOUCH, eventually, eventuallyIs, openReader, readerTest, shoot } from './harness.mjs';
import { control, key, live, nodes, now, openTool, picture, steps } from './lesson.mjs';

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DIST, isSandbox, pages } from '../../scripts/dist.mjs';

const SANDBOX = 'sandbox/08-leader-election/';
const overflow = (page) => page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);

async function assertStageInView(page) {
  const { y, height } = await page.locator('.pg-picture svg.stage').first().boundingBox();
  assert.ok(y >= 0 && y + height <= PHONE.height, `the stage is at ${y}`);
}

readerTest.slow('the sandbox lists every algorithm, and those that no lesson has open, step, and fit a phone', { viewport: PHONE }, async (page) => {
  await page.goto('sandbox/');
  await shoot(page, 'sandbox', { fullPage: true });
  const links = await page.locator('.algorithm a').evaluateAll((all) => all.map((one) => [one.href, one.textContent]));
  assert.equal(new Set(links.map(([, name]) => name)).size, links.length, 'no two have the same name');
  for (const path of pages().filter(isSandbox)) {
    const options = /id="algorithm"[^]*?<\/select>/.exec(readFileSync(join(DIST, path), 'utf8'))[0].match(/<option/g);
    assert.equal(options.length, links.length, path);
  }
  // lessons.test.mjs steps through the algorithms of each lesson.
  for (const [address, name] of links.filter(([address]) => address.includes('/00-'))) {
    await page.goto(address);
    await live(page);
    await eventuallyIs('the algorithm', () => page.locator('#algorithm option:checked').textContent(), name);
    await steps(page, 10);
    assert.ok((await overflow(page)) <= 0, `${name} scrolls sideways`);
  }
});

readerTest.slow('any size of cluster and any fault, and the run is a link', async (page) => {
  await page.goto(`${SANDBOX}#a=raft`);
  await live(page);
  assert.deepEqual([await page.locator('#playground[data-mode=lab]').count(), await page.locator('#leave-lab').count()], [1, 0], 'it is the lab');
  await openTool(page, 'Settings');
  const size = page.getByRole('slider', { name: 'Nodes', exact: true });
  for (let more = (await nodes(page)).length; more < 7; more += 1) await size.press('ArrowRight');
  await eventually('seven nodes', async () => (await nodes(page)).length === 7);
  await steps(page, 12);
  await page.locator('.node').first().press('Enter');
  await page.locator('.menu').getByRole('button', { name: /^Crash/ }).click();
  await openTool(page, 'Share');
  const link = await page.locator('#share-link').inputValue();
  assert.match(link, /sandbox\/08-leader-election\/#s=/);
  const other = await openReader();
  await other.page.goto(link);
  await live(other.page);
  await eventuallyIs('the same picture', () => picture(other.page), await picture(page));
  await other.close();
  assert.equal(await page.evaluate(() => localStorage.getItem('faultline.last')), null, 'there is nothing to go on with');
});

readerTest.slow('on a phone the sandbox is no dock, and the transport stays in reach', TOUCH, async (page) => {
  await page.goto(SANDBOX);
  await live(page);
  const atRest = await now(page);
  await key(page, 'Play').tap();
  await eventually('time passes', async () => (await now(page)) > atRest);
  await shoot(page, 'sandbox on a phone');
});

readerTest.slow('on a phone a comparison that begins far down the sandbox brings its picture into view', TOUCH, async (page) => {
  await page.goto(SANDBOX);
  await live(page);
  await openTool(page, 'Compare');
  await control(page, 'Watch both').tap();
  await assertStageInView(page);
});

readerTest.slow('on a phone the sandbox opens on its picture, also above the list of algorithms', TOUCH, async (page) => {
  for (const address of [SANDBOX, 'sandbox/']) {
    await page.goto(address);
    await live(page);
    await assertStageInView(page);
  }
});
