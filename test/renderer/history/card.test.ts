// @module-tag slow
import { expect, it } from 'vitest';
import { useLabStore } from '../../../src/renderer/state/cluster/labStore';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { click, oneWindow, settle } from '../support';

const { start } = oneWindow();

const CARD = '[aria-label="Terms and commits"]';
const plot = () => document.querySelector(`${CARD} .history svg`)!;
const elections = () => [...document.querySelectorAll<HTMLElement>(`${CARD} [aria-label^="Election"]`)];

async function crashed() {
  const window = await start({ settings: FIRST_SETTINGS });
  await window.pass(1500);
  await window.press('k');
  for (let i = 0; i < 6; i++) await window.pass(200);
  return window;
}

it('a crash is labelled, and a click opens its election', async () => {
  const { button } = await crashed();
  expect(plot().textContent).toMatch(/crash [A-E] · (.* · )?\d+ ms/);
  await click(button(/^Election: crash/));
  const dialog = document.querySelector('[role="dialog"]')!;
  expect(dialog.textContent).toMatch(/Election · crash [A-E].*leads term \d+ after \d+ ms without a leader/);
  expect(dialog.querySelector('.arrow.request')).not.toBeNull();
  await click(button('Close'));
  expect(document.querySelector('[role="dialog"]')).toBeNull();
});

it('the elections share one tab stop, and the arrow keys move between them', async () => {
  const { press, pass } = await crashed();
  await press('k');
  for (let i = 0; i < 6; i++) await pass(200);
  const [before, last] = elections().slice(-2);
  expect(elections().filter(({ tabIndex }) => tabIndex === 0)).toEqual([last]);
  last!.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowLeft', bubbles: true }));
  await settle();
  expect(document.activeElement).toBe(before);
  expect(elections().filter(({ tabIndex }) => tabIndex === 0)).toEqual([before]);
});

it('the menu switches the lanes to lines of term', async () => {
  const { button } = await crashed();
  expect(plot().textContent).toContain('leader');
  await click(button('Options for Terms and commits'));
  await click(button('lines of term'));
  expect(plot().textContent).not.toContain('leader');
  expect(plot().textContent).toMatch(/crash [A-E]/);
});

it('a paused plot stands still, and marks the moment that the ring shows', async () => {
  const { press, pass } = await crashed();
  await press(' ');
  const before = plot().innerHTML;
  await pass(2000);
  expect(document.querySelector('.playhead')).toBeNull();
  await press(',');
  expect(document.querySelector('.playhead')).not.toBeNull();
  expect(plot().innerHTML).toBe(before);
  await press(' ');
  expect(plot().innerHTML).not.toBe(before);
});

it('a plot that only scrolls is drawn about once a second, and a crash without that delay', async () => {
  const { pass, press } = await start({ settings: FIRST_SETTINGS });
  await pass(1500);
  const stepsUntilRedraw = async () => {
    const before = plot().innerHTML;
    let steps = 0;
    for (; steps < 20 && plot().innerHTML === before; steps++) await pass(99);
    return steps;
  };
  await stepsUntilRedraw();
  expect(await stepsUntilRedraw()).toBeOneOf([9, 10]);
  await press('k');
  expect(await stepsUntilRedraw()).toBeLessThanOrEqual(2);
});

it('a fast measurement is drawn at most twice a second, and stays beside the crash before it', async () => {
  const { lab, pass } = await crashed();
  const pictures = new Set<string>();
  for (let i = 0; i < 20; i++) {
    lab.advance(200);
    const frame = lab.frame();
    useLabStore().receive({ ...frame, followed: { serial: 1, cluster: frame.cluster!, faults: [] } }, 0);
    await settle();
    pictures.add(plot().innerHTML);
  }
  expect(pictures.size).toSatisfy((redraws) => redraws >= 4 && redraws <= 8);
  await pass(1000);
  expect(plot().textContent).toContain('measured cluster');
  expect(plot().textContent).toMatch(/crash [A-E]/);
});
