// The keys that work differently on macOS.
import assert from 'node:assert/strict';

const IS_MAC = process.platform === 'darwin';

// On macOS, Home and End scroll the page, and leave the caret where it is.
export const TO_TEXT_START = IS_MAC ? 'Meta+ArrowUp' : 'Control+Home';
export const TO_TEXT_END = IS_MAC ? 'Meta+ArrowDown' : 'Control+End';

/**
 * Chooses the option with this label in a <select>, with one `press` of an arrow for each step. The list must have the focus, unless
 * `open` opens it; Enter then closes it. On macOS the list is a native menu, which a test's keys don't reach, so the option is set directly.
 */
export async function chooseOption(list, label, { press, open }) {
  const { at, wanted } = await list.evaluate(
    (select, text) => ({ at: select.selectedIndex, wanted: [...select.options].findIndex((option) => option.text === text) }),
    label,
  );
  assert.ok(wanted >= 0, `no option ${label}`);
  if (IS_MAC) return list.selectOption({ index: wanted });

  await open?.();
  for (let step = 0; step < Math.abs(wanted - at); step += 1) await press(wanted > at ? 'ArrowDown' : 'ArrowUp');
  if (open) await press('Enter');
}
