// @module-tag slow
import { mount } from '@vue/test-utils';
import { describe, expect, it, vi } from 'vitest';
import { SCREENS } from '../../../src/renderer/shell/screens';
import { MANUAL_PAGES, SCREEN_NAMES } from '../../../src/renderer/state/view/viewStore';
import ManualPage from '../../../src/renderer/widgets/manual/ManualPage.vue';
import { GROUPS, PAGES, placeOf } from '../../../src/renderer/widgets/manual/pages';
import { search } from '../../../src/renderer/widgets/manual/search';
import { click, oneWindow, settle, type OpenWindow } from '../support';

const { start } = oneWindow();
const title = () => document.querySelector('[role="dialog"] article h3')?.textContent;

async function openManual(open: OpenWindow): Promise<void> {
  await click(open.button('Help'));
  await click(open.button('Manual'));
  await vi.dynamicImportSettled();
  await settle();
}

it.each(SCREEN_NAMES)('the screen %s opens its own manual page', async (screen) => {
  const open = await start();
  const { name, partOf } = SCREENS[screen];
  if (partOf !== undefined) await click(open.button(SCREENS[partOf].name));
  await click(open.button(new RegExp(`^${name}`)));
  await openManual(open);
  expect(PAGES.has(MANUAL_PAGES[screen])).toBe(true);
  expect(title()).toBe(PAGES.get(MANUAL_PAGES[screen])?.title);
});

it('the manual follows a link, goes back, and does not pass key presses to the cluster', async () => {
  const open = await start();
  await open.pass(1000);
  await openManual(open);
  const first = title();
  await click(document.querySelector('[role="dialog"] a[data-place]:not([data-place^="live"])')!);
  expect(title()).not.toBe(first);
  await click(open.button('Back'));
  expect(title()).toBe(first);
  await open.press('k');
  expect(open.lab.calls.filter(({ name }) => name === 'act')).toEqual([]);
});

it('the manual’s contents list every page', () => {
  expect(GROUPS.flatMap(({ pages }) => pages.map(({ name }) => name)).sort()).toEqual(
    [...PAGES.keys()].sort(),
  );
});

describe.each([...PAGES.values()])('the page $name', (page) => {
  it('has its images, links only to existing sections, and shows no raw markup', () => {
    const shown = mount(ManualPage, { props: { page } });
    const broken = shown
      .findAll('a[data-place]')
      .map((link) => link.attributes('data-place') ?? '')
      .filter((place) => {
        const [name = '', anchor] = place.split('#');
        return !PAGES.get(name)?.sections.some(
          (section) => anchor === undefined || section.anchor === anchor,
        );
      });
    expect(broken).toEqual([]);
    expect(shown.findAll('img:not([src])')).toEqual([]);
    for (const code of shown.findAll('code')) code.element.remove();
    expect(shown.text()).not.toMatch(/&\w+;|&#\d|\]\(|\*\*|<\/?[a-z]+>/);
  });
});

it.each([
  ['docs/live.md', 'README', 'live'],
  ['../README.md', 'live', 'README'],
  ['files.md#exit-codes', 'live', 'files#exit-codes'],
  ['#keys', 'live', 'live#keys'],
  ['../bench/README.md', 'live', null],
  ['CHANGELOG.md', 'README', null],
])('the link %s on %s leads to %s', (href, from, place) => {
  expect(placeOf(href, from)).toBe(place);
});

it('the manual’s search finds sections that contain all query words, ignoring case', () => {
  expect(search('STARTTIMERS heartbeat').map(({ place }) => place.split('#')[0])).toContain('scenarios');
  expect(search('startTimers zzzz')).toEqual([]);
});

it.each([
  ['"split vote"', 'split vote'],
  ['“split vote”', 'split vote'],
  ['‘split vote’', 'split vote'],
  ['What is PreVote?', 'what is prevote'],
  ['¿PreVote, CheckQuorum ?!', 'prevote checkquorum'],
  ['`--json`.', '--json'],
  ['Live’s table', "Live's table"],
  ['150-300', '150–300'],
])('the manual’s search reads %s as %s', (typed, plain) => {
  expect(search(plain)).not.toEqual([]);
  expect(search(typed)).toEqual(search(plain));
});

it('the manual’s search looks for punctuation that is the whole query, such as a key', () => {
  const excerpts = search('?').map(({ title, excerpt }) => title + excerpt);
  expect(new Set(excerpts.map((text) => text.includes('?')))).toEqual(new Set([true]));
});
