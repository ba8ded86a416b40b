import { mount } from '@vue/test-utils';
import { TooltipProvider } from 'reka-ui';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { h, reactive } from 'vue';
import UiTip from '../../../src/renderer/widgets/ui/UiTip.vue';
import { settle } from '../support';

const DELAY_MS = 450;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Two buttons with tooltips. `props` are those of the first tooltip. */
async function buttons(given = {}) {
  const props = reactive({ text: 'First', held: false, ...given });
  const window = mount(TooltipProvider, {
    attachTo: document.body,
    props: { delayDuration: DELAY_MS },
    slots: { default: () => [props, { text: 'Second' }].map((own) => h(UiTip, own, () => h('button'))) },
  });
  onTestFinished(() => {
    window.unmount();
  });
  await settle();
  const [first, second] = document.querySelectorAll('button');
  return { props, first: first!, second };
}

async function send(target, ...types) {
  for (const type of types) target.dispatchEvent(new PointerEvent(type, { bubbles: true }));
  await settle();
}

async function shownAfter(ms) {
  await vi.advanceTimersByTimeAsync(ms);
  await settle();
  return [...document.querySelectorAll('[role="tooltip"]')].map(({ textContent }) => textContent.trim());
}

it('a tooltip opens after the delay despite pointer movement, and the next replaces it at once', async () => {
  const { first, second } = await buttons();
  await send(first, 'pointermove');
  expect(await shownAfter(DELAY_MS - 1)).toEqual([]);
  await send(first, 'pointermove');
  expect(await shownAfter(1)).toEqual(['First']);
  await send(second, 'pointermove');
  expect(await shownAfter(0)).toEqual(['Second']);
});

it('a tooltip stays closed if the pointer leaves early, and opens when it returns', async () => {
  const { first } = await buttons();
  await send(first, 'pointermove', 'pointerleave');
  expect(await shownAfter(DELAY_MS)).toEqual([]);
  await send(first, 'pointermove');
  expect(await shownAfter(DELAY_MS)).toEqual(['First']);
});

it.each(['blur', 'click', 'pointerdown'])('a tooltip describes a focused element until %s', async (type) => {
  const { first } = await buttons();
  await send(first, 'focus');
  expect(document.getElementById(first.getAttribute('aria-describedby')!)?.textContent).toContain('First');
  await send(first, type);
  expect(await shownAfter(0)).toEqual([]);
  expect(first.hasAttribute('aria-describedby')).toBe(false);
});

it('a tooltip ignores a touch and the focus from a press, but not a later focus', async () => {
  const { first } = await buttons();
  await send(first, 'pointerdown', 'pointerup', 'focus');
  first.dispatchEvent(new PointerEvent('pointermove', { pointerType: 'touch' }));
  expect(await shownAfter(DELAY_MS)).toEqual([]);
  await send(first, 'focus');
  expect(await shownAfter(0)).toEqual(['First']);
});

it('a tooltip without text is not shown', async () => {
  const { first } = await buttons({ text: '' });
  await send(first, 'pointermove', 'focus');
  expect(await shownAfter(DELAY_MS)).toEqual([]);
});

it('a tooltip stays open while it is held, and keeps its element', async () => {
  const { props, first } = await buttons();
  props.held = true;
  expect(await shownAfter(0)).toEqual(['First']);
  props.held = false;
  expect(await shownAfter(0)).toEqual([]);
  expect(first.isConnected).toBe(true);
});

it('an open tooltip closes when its text is taken away', async () => {
  const { props, first } = await buttons();
  await send(first, 'pointermove');
  expect(await shownAfter(DELAY_MS)).toEqual(['First']);
  props.text = '';
  expect(await shownAfter(DELAY_MS)).toEqual([]);
});
