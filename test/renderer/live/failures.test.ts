// @module-tag slow
import { expect, it } from 'vitest';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { click, oneWindow } from '../support';

const { start, opened } = oneWindow();
const textOf = (selector: string) =>
  document.querySelector(selector)!.textContent.replace(/\s+/g, ' ').trim();

async function play(title: string): Promise<void> {
  const { button, pass } = opened();
  await click(button('Faults'));
  await click(button(title));
  await pass(1500);
}

it('a deaf leader is named and explained in place of a warning about its crash, and one click undoes it', async () => {
  const { pass, button, text } = await start({ settings: { ...FIRST_SETTINGS, nodes: 3 } });
  await pass(1500);
  await play('Deaf leader');
  expect(textOf('.ring .faults p')).toMatch(/^Deaf leader: [A-C] sends but receives nothing\./);
  expect(textOf('.answer')).toMatch(/Nothing commits: .* CheckQuorum would end this\./);
  expect(textOf('.leadership')).toMatch(/^Stuck: leader [A-C] cannot commit$/);
  expect(textOf('.ring .notes')).toBe('nothing commits');
  expect(text()).not.toMatch(/survive a crash|crash would leave/);
  await click(button(/^Heal/));
  await pass(500);
  expect(text()).not.toMatch(/Deaf leader|othing commits|Stuck/);
});

it('one click repairs a stalled disk', async () => {
  const { pass, button, text } = await start();
  await pass(1500);
  await play('Stalled leader disk');
  await click(button('Repair'));
  await pass(500);
  expect(text()).not.toContain('Stalled leader disk');
});

it('the menu disables a failure that the cluster cannot have, with the reason', async () => {
  const { pass, button } = await start({ settings: { ...FIRST_SETTINGS, nodes: 3 } });
  await pass(1500);
  await click(button('Faults'));
  expect(button('One hub').getAttribute('aria-disabled')).toBe('true');
  expect(button('One hub').textContent).toContain('needs at least 4 running nodes');
});
