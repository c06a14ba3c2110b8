// A reader who does only what the page says: asks for the move, and then presses where its pointer points. Knows the task's sentences and the
// kinds of control, and no experiment.
import assert from 'node:assert/strict';
import { playFrames, realFrames, withFramesHeld } from './frames.mjs';
import { TO_TEXT_END, chooseOption } from './keys.mjs';
import { isThere, menu } from './lesson.mjs';
import { pointerOf } from './pointer.mjs';
import { assertWithinReach, laidOut } from './windows.mjs';

/** Presses and looks that an experiment may take. */
const TURNS_MAX = 300;
/** Frames between two looks at a run that plays. */
const GLANCE = 10;

/** Runs in the page: the task, whether the run plays, and the tip of the guide's pointer with the kind of control that it belongs to. */
function look(id) {
  const KINDS = {
    open: '#open-card',
    setting: '.experiment-setting',
    slider: '.knob-track',
    typed: '.knob',
    text: '.document-text',
    partition: '.stage-tools [aria-pressed]',
    button: '.btn, .bin:has(> .cue)',
    thing: '.node, .msg, .link',
  };
  // The card in the text may lie behind the playground.
  const pointers = ['#playground', '.prose'].flatMap((part) => [...document.querySelectorAll(`${part} .cue-pointer`)]);
  const pointer = pointers.find((one) => one.checkVisibility() && one.getBoundingClientRect().width > 0);
  const task = document.querySelector('.task');
  const seen = {
    isReached: document.getElementById(`experiment-${id}`).dataset.progress === 'reached',
    isBusy: document.querySelector('.pg-wait, #playground .loading') !== null,
    isPlaying: document.getElementById('play')?.ariaLabel === 'Pause',
    state: task?.dataset.state,
    words: task?.querySelector('.task-words').textContent ?? '',
    buttons: [...(task?.querySelectorAll('.btn') ?? [])].map((one) => one.textContent.trim()),
  };
  if (!pointer) return seen;

  const { x, y } = new DOMPoint(0, 0).matrixTransform(pointer.getScreenCTM());
  const [kind, selector] = Object.entries(KINDS).find(([, one]) => pointer.closest(one));
  const isOnIt = pointer.closest(selector).contains(document.elementFromPoint(x, y)) || kind === 'thing';
  return { ...seen, cue: { kind, tip: { x, y }, isOnIt } };
}

/** What the task asks a setting to become: "Set “Timeout” to 200 ms.", or "Under “Limiter”, choose “sliding log”." */
function wantedValue(words) {
  const value = /Under “.+”, choose “(.+)”/.exec(words)?.[1] ?? /(?:Set “.+”|under the picture) to (.+?)\.(?: |$)/.exec(words)?.[1];
  assert.ok(value, `the task names no value: ${words}`);
  return value;
}

const numberIn = (words) => /-?[\d.]+/.exec(words.replaceAll(',', ''))[0];

/** A closed line that goes around each of these boxes, and around nothing else. */
function loopAround(boxes) {
  const corners = ({ left, top, right, bottom }) => [[left, top], [right, top], [right, bottom], [left, bottom]].map(([x, y]) => ({ x, y }));
  // A finger that comes down at a corner may be taken for a press of a button nearby.
  const start = ({ left, top, bottom }) => ({ x: left, y: (top + bottom) / 2 });
  const loops = boxes.map((box) => [start(box), ...corners(box), start(box)]);
  return [...loops.flat(), ...loops.map(([first]) => first).reverse()];
}

/** How each kind of control is used, given the pointer's tip and the task's words. */
function uses(page, hand) {
  const at = ({ x, y }) => page.evaluateHandle((place) => document.elementFromPoint(...place), [x, y]);

  return {
    open: hand.tap,
    button: hand.tap,

    async thing(tip, words) {
      await hand.tap(tip);
      if (/Press “.+” beside/.test(words)) return assert.equal(await menu(page).count(), 0, 'a press that delivers opens a menu');

      // Where the stage has no room for text boxes, a node's menu takes the text.
      const unnamed = words.includes('Type ') ? ['Insert text'] : [];
      const labels = /Select .+, and choose “(.+?)”(?:, then “(.+?)”)?/.exec(words)?.slice(1).filter(Boolean) ?? unnamed;
      assert.ok(labels.length > 0, `the task names nothing to choose: ${words}`);
      assert.ok(await isThere(menu(page)), 'the press opens no menu');

      for (const label of labels) {
        const entry = menu(page).locator('.menu-item', { hasText: label }).first();
        if (!(await isThere(entry))) await hand.press(menu(page).locator('.menu-item', { hasText: 'More' }));
        assert.ok(await isThere(entry), `the menu has no “${label}”: ${await menu(page).innerText()}`);
        await hand.press(entry);
      }

      const send = menu(page).locator('[type=submit]');
      if (await isThere(send)) await hand.press(send);
      assert.equal(await menu(page).count(), 0, 'the menu is still open');
    },

    async typed(tip, words) {
      await hand.fill(await hand.find(page.locator('.knob .field')), /Type “(.+)” under the picture/.exec(words)[1]);
      await hand.tap(tip);
    },

    async text(tip) {
      await hand.tap(tip);
      await page.keyboard.press(TO_TEXT_END);
      await page.keyboard.insertText('tea');
    },

    async slider(tip, words) {
      const wanted = Number(numberIn(wantedValue(words)));
      const offBy = async () => Number(await page.locator('.knob-track .range').inputValue()) - wanted;
      const { x, y, width, height } = await page.locator('.knob-track .range').boundingBox();
      const share = await page.locator('.knob-track .range').evaluate(({ min, max, value }) => (value - min) / (max - min));

      await hand.down({ x: x + 7 + share * (width - 14), y: y + height / 2 });
      await hand.move(tip);
      // A step of a short slider is less than a pixel.
      for (let nudges = 1; nudges <= 8 && (await offBy()) !== 0; nudges += 1) {
        tip.x -= Math.sign(await offBy()) / 2;
        await hand.move(tip);
      }
      await hand.up();
    },

    async setting(tip, words) {
      const control = await at(tip);
      const kind = await control.evaluate((one) => one.closest('label').querySelector('.field, select, [role=switch]').type);
      if (kind === 'checkbox') return hand.tap(tip);
      if (kind === 'text') {
        const field = page.locator('.experiment-setting:has(.cue) .field').locator('visible=true').last();
        await hand.fill(await hand.find(field), numberIn(wantedValue(words)));
        return page.keyboard.press('Enter');
      }

      return chooseOption(control, wantedValue(words), { press: (key) => page.keyboard.press(key), open: () => hand.tap(tip) });
    },

    async partition(tip, words) {
      await hand.tap(tip);
      if (words.includes('either node')) return hand.press(page.locator('.layer-nodes .node .node-disc').first());
      await assertWithinReach(page, 'while a line is drawn');
      const named = /Partition, and cut off (.+?)\.(?: |$)/.exec(words)?.[1].split(' and ') ?? /divide the nodes: (.+?) \|/.exec(words)[1].split(' ');
      const boxes = await page.locator('.layer-nodes .node').evaluateAll((nodes, names) => {
        const isCalled = (node, name) => ` ${node.ariaLabel.split(',')[0]}`.toLowerCase().endsWith(` ${name.replace(/^the /, '').toLowerCase()}`);
        return names.map((name) => nodes.find((node) => isCalled(node, name)).querySelector('.node-disc').getBoundingClientRect().toJSON());
      }, named);
      await hand.drag(loopAround(boxes));
      assert.equal(await page.locator('.stage[data-tool]').count(), 0, 'the line cuts nothing');
    },
  };
}

/** A history has no guide. Its task says to drag an operation, so each is tried in turn. */
async function dragOperations(page, hand, isReached) {
  const lanes = await page.locator('.picture-body .history-scroll').boundingBox();
  for (const bar of await page.locator('.picture-body .call-bar').all()) {
    const from = await hand.find(bar);
    const way = [0.1, 0.5, 1].map((share) => ({ x: from.x + share * (lanes.x + lanes.width * 0.8 - from.x), y: from.y }));
    await hand.drag([from, ...way]);
    if (await isReached()) return;
    await hand.press(page.locator('.picture-body button', { hasText: 'Back to the run' }).first());
  }
  assert.fail('no drag reaches the goal');
}

/** Presses an experiment's card, and follows the page to its goal. */
export async function followShowMe(page, id) {
  const hand = await pointerOf(page);
  const use = uses(page, hand);
  const see = () => laidOut(page).then(() => page.evaluate(look, id));
  const button = (words) => page.locator('.task .btn', { hasText: words });

  /** Does the one thing that the page asks for now. */
  async function turn({ state, words, buttons, cue, isPlaying }) {
    const offered = ['Start the search', 'Watch it', 'Hint', 'Show the move', 'Go on', 'Back to my run'].find((one) => buttons.includes(one));
    assert.ok(!['missed', 'short'].includes(state), `the guide has led astray: ${words}`);

    if (offered) return hand.press(button(offered));
    if (cue) {
      assert.ok(cue.isOnIt, `something else lies where the guide points: ${words}`);
      return use[cue.kind](cue.tip, words);
    }
    if (words.includes('Drag an operation')) return dragOperations(page, hand, async () => (await see()).isReached);
    if (await isThere(page.locator('#tour-next'))) return hand.press(page.locator('#tour-next'));
    if (await isThere(page.locator('.picture-body .explore'))) return button('Watch it').waitFor();
    if (!isPlaying) await hand.press(page.locator('#play'));
    return playFrames(page, GLANCE);
  }

  await hand.press(page.locator(`#experiment-${id} h3`));
  await page.locator('.task').waitFor();
  await page.locator('#playground .loading').first().waitFor({ state: 'detached' });
  await realFrames(page, 2);

  await withFramesHeld(page, async () => {
    let checked;
    for (let turns = 0; ; turns += 1) {
      const seen = await see();
      assert.ok(turns < TURNS_MAX, `the guide ends at: ${seen.words}`);
      if (seen.isBusy) {
        await playFrames(page, 1);
        continue;
      }

      // A long list of settings covers the task on a phone, until one is changed.
      if (seen.words !== checked && !(await isThere(page.locator('#panel')))) await assertWithinReach(page, seen.words);
      checked = seen.words;
      if (seen.isReached) return;
      await turn(seen);
    }
  });
}
