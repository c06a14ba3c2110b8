// A lesson without a pointer: experiments reached by one's own hand, a question answered, and a run sent. Once with the keyboard alone, and
// once by the names and roles of the accessibility tree alone. tests/controller follows the page's guidance through every experiment.
import assert from 'node:assert/strict';
import { playFramesUntil, withFramesHeld } from './frames.mjs';
import { ears, keyboard, names } from './hands.mjs';
import { eventuallyIs, readerTest } from './harness.mjs';
import { isThere, key, live, menu, openLesson, opened, playUntil } from './lesson.mjs';
import { experiment, option, progress, question, scenario, setUp, tryButton } from './text.mjs';

/** Keys that an experiment may take, from its card to its goal. */
const KEYS_MAX = 120;

const byRole = (page, role, name) => page.locator('#playground').getByRole(role, { name, exact: true });

/** What a reader does in the experiment of a card, with either hand. */
function deeds(page, hand, card) {
  const said = () => page.locator('.task-words').textContent();
  const deeds = {
    async setUp() {
      await hand.beginAt(card);
      const bets = card.getByRole('group', { name: /^Your bet/ }).getByRole('button');
      await hand.press((await isThere(bets)) ? bets.first() : tryButton(card));
      await card.and(page.locator('[data-on-stage]')).waitFor();
      await opened(page);
    },
    over: () => hand.toPlayground(card),
    async menuOf(name, entry) {
      await hand.press(byRole(page, 'button', name).first());
      await hand.choose(entry);
      await hand.settled(`after ${entry}`);
    },
    on: (id, entry) => deeds.menuOf(new RegExp(`^Node ${id},`), entry),
    async write(id) {
      await deeds.on(id, /^Write/);
      await hand.type(menu(page).getByRole('textbox').first(), '5');
      await menu(page).waitFor({ state: 'detached' });
      await hand.settled('after a write');
    },
    /** Lets time pass until the task says these words. The run may pause on the way: then it is played on. */
    async playUntil(words) {
      const speed = byRole(page, 'combobox', 'Speed');
      if ((await speed.evaluate((one) => one.selectedOptions[0].text)) !== 'real time') await hand.select(speed, 'real time');
      await withFramesHeld(page, async () => {
        await playFramesUntil(page, `${words}`, async () => {
          if (words.test(await said())) return true;
          if (await isThere(key(page, 'Play'))) await hand.press(byRole(page, 'button', 'Play'));
          return false;
        });
        if (await isThere(key(page, 'Pause'))) await hand.press(byRole(page, 'button', 'Pause'));
      });
    },
    playToGoal: () => deeds.playUntil(/^Goal reached/),
  };
  return deeds;
}

/** Experiments that between them use every kind of control. */
const EXPERIMENTS = {
  async 'lose-votes'({ over, menuOf, playToGoal }) {
    await over();
    for (const to of [2, 3]) await menuOf(new RegExp(`^Message from 1 to ${to}: `), 'Drop it');
    await playToGoal();
  },
  async 'split-vote'({ over, playUntil, playToGoal }, { hand, card }) {
    await over();
    await playUntil(/Your move/);
    await hand.toText();
    await hand.raise(card.getByRole('slider', { name: 'Max election timeout', exact: true }));
    await over();
    await playToGoal();
  },
  async 'two-leaders'({ over, playToGoal }, { page, hand }) {
    await over();
    await hand.press(byRole(page, 'button', 'Partition'));
    await hand.press(byRole(page, 'button', 'Choose groups…'));
    for (const id of [2, 3, 4]) await hand.check(byRole(page, 'radio', `Node ${id} in group B`));
    await hand.press(byRole(page, 'button', 'Cut'));
    await menu(page).waitFor({ state: 'detached' });
    await playToGoal();
  },
  async 'two-writes'({ over, write, playUntil, playToGoal }, { page, hand }) {
    await over();
    await write(0);
    await write(2);
    await playUntil(/Your move/);
    await hand.press(byRole(page, 'button', 'Heal'));
    await playToGoal();
  },
  async 'forget-vote'({ over, on, playToGoal }, { hand, card }) {
    await hand.flip(card.getByRole('switch', { name: 'Votes are on disk', exact: true }));
    await over();
    await on(3, 'Crash');
    await on(3, 'Restart');
    await playToGoal();
  },
  async 'search-double-vote'({ over }, { page, hand, card }) {
    await over();
    await hand.press(byRole(page, 'button', 'Start the search'));
    await page.locator('#explore-open').waitFor();
    assert.equal(await progress(card), 'underway');
    await hand.press(byRole(page, 'button', 'Play this run'));
    const steps = Number((await page.locator('.tour-at').textContent()).split(' of ')[1]);
    for (let step = 0; step < steps && (await progress(card)) !== 'reached'; step += 1) await hand.press(page.locator('#tour-next'));
  },
};

/** Does the experiments, and calls `each` at every goal. */
async function experiments(page, hand, each) {
  for (const [id, does] of Object.entries(EXPERIMENTS)) {
    const card = await experiment(page, id);
    const all = deeds(page, hand, card);
    await all.setUp();
    await does(all, { page, hand, card });
    assert.equal(await progress(card), 'reached', id);
    await each(id);
  }
}

/** Answers wrongly, opens the run that shows why, and answers rightly. */
async function answer(page, hand, each) {
  const asked = await question(page, 'two-of-five');
  await hand.beginAt(asked);
  await hand.press(option(asked, 0));
  await each(false);
  await hand.press(asked.getByRole('button', { name: 'Open the run that shows why' }));
  await eventuallyIs('its run', () => page.locator('.pg-scenario').textContent(), scenario(page, 'two-down').title);
  await hand.press(option(asked, 1));
  await each(true);
}

/** Opens Share, and copies the link. */
async function share(page, hand) {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await hand.toPlayground(await experiment(page, 'two-leaders'));
  await hand.press(byRole(page, 'button', 'Share'));
  await hand.press(byRole(page, 'button', 'Copy link'));
  await page.locator('#panel').getByText('Copied.').waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), await page.locator('#share-link').inputValue());
}

const STILL = { reducedMotion: 'reduce' };

readerTest.slow('a lesson is done with the keyboard alone, from the home page to a link that is sent', STILL, async (page) => {
  const hand = keyboard(page);
  await page.goto('');
  await hand.follow(page.getByRole('link', { name: '21 lessons', exact: true }));
  await hand.follow(page.getByRole('link', { name: '8 · Leader election', exact: true }));
  await page.waitForURL(/08-leader-election/);
  await live(page);
  await hand.follow(page.locator('.skip').first());
  let pressed = hand.keys.pressed;
  await experiments(page, hand, async (id) => {
    assert.ok(hand.keys.pressed - pressed <= KEYS_MAX, `${id} takes ${hand.keys.pressed - pressed} keys`);
    pressed = hand.keys.pressed;
  });
  await hand.toText();
  await answer(page, hand, () => hand.settled('after an answer'));
  await share(page, hand);
});

readerTest.slow('a lesson is done by names and roles alone, and what happens is read out', STILL, async (page) => {
  const heard = await ears(page);
  const hand = names(page);
  await openLesson(page);
  await experiments(page, hand, async (id) => {
    await heard.hear(/Goal reached/);
    if (!id.startsWith('search')) await heard.hear((await page.locator('.task-words b').textContent()).trim());
    await heard.forget();
  });
  await answer(page, hand, (right) => heard.hear(right ? /^That is right/ : /^Not quite/));
  await share(page, hand);
});
