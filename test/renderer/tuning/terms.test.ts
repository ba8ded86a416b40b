// @module-tag slow
import { mount } from '@vue/test-utils';
import { TooltipProvider } from 'reka-ui';
import { expect, it } from 'vitest';
import { h } from 'vue';
import ExplainedText from '../../../src/renderer/widgets/ui/ExplainedText.vue';
import { TERMS } from '../../../src/renderer/widgets/ui/terms';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { oneWindow, settle } from '../support';

const { start } = oneWindow();

it('a sentence keeps its words, and each term in it can be focused for its explanation', () => {
  const text = 'Fragile: on a bad day, the bad-day p99 is not fragile.';
  const sentence = mount(TooltipProvider, { slots: { default: () => h('p', h(ExplainedText, { text })) } });
  expect(sentence.get('p').text()).toBe(text);
  expect(sentence.findAll('[tabindex="0"]').map((term) => term.attributes('aria-description'))).toEqual([
    TERMS.fragile,
    TERMS.badDay,
    TERMS.badDay,
    TERMS.fragile,
  ]);
});

it.each([
  ['the heading of its column', 'th.bad [tabindex]', TERMS.badDay],
  ['the legend of the curves', '.comparison li .term', TERMS.fragile],
  ['the tag of a row', '.ranges .tags[tabindex]', TERMS.fragile],
  ['the slider', '[aria-label="Longest election timeout"]', TERMS.fragile],
])('%s explains its term on focus', async (_, selector, about) => {
  const open = await start({ settings: { ...FIRST_SETTINGS, electionTimeoutMaxMs: 169 } });
  await open.pass(1500);
  document.querySelector(selector)!.dispatchEvent(new FocusEvent('focus'));
  await settle();
  expect(document.querySelector('[role="tooltip"]')?.textContent).toContain(about);
});
