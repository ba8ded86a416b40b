import { createPinia, setActivePinia } from 'pinia';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { menuTemplate } from '../../../src/main/electron/menuTemplate';
import { menuActions } from '../../../src/shared/contract/bridge';
import { keyCap } from '../../../src/renderer/actions/action';
import { useActions } from '../../../src/renderer/actions/useActions';
import {
  count,
  duration,
  interval,
  megabytes,
  ordinal,
  percent,
  percentTick,
  plural,
  rate,
} from '../../../src/renderer/basics/format';
import { matching } from '../../../src/renderer/shell/matching';
import { meaningOf, pressOf, type KeyPress } from '../../../src/renderer/actions/shortcuts';
import { wilson } from '../../../src/shared/basics/proportion';

describe('number formatting', () => {
  it.each([
    [0, '0'],
    [2037, '2037'],
    [18_204, '18\u202f204'],
    [1_234_567, '1\u202f234\u202f567'],
  ])('formats the count %d', (n, words) => {
    expect(count(n)).toBe(words);
  });

  it.each([
    [null, 'n/a'],
    [0.1234, '0.12 ms'],
    [7.44, '7.4 ms'],
    [178.4, '178 ms'],
    [12_400, '12.4 s'],
  ])('formats a duration of %s ms', (ms, words) => {
    expect(duration(ms)).toBe(words);
  });

  it.each([
    [null, 'n/a'],
    [0, '0%'],
    [0.0000005, '<0.0001%'],
    [0.000004, '0.0004%'],
    [0.00063, '0.063%'],
    [0.0052, '0.52%'],
    [0.052, '5.2%'],
    [0.105, '10.5%'],
    [1, '100%'],
  ])('formats the fraction %s', (share, words) => {
    expect(percent(share)).toBe(words);
  });

  it('never shows a rate without its confidence interval', () => {
    expect(rate(wilson(0, 100))).toBe('0% (at most 3.7%)');
    expect(rate(wilson(5, 100))).toBe('5.0% (2.2–11.2%)');
    expect(rate(wilson(0, 0))).toBe('n/a');
    expect(interval(wilson(0, 0))).toBe('n/a');
  });

  it('has a short form for narrow spaces', () => {
    expect([0.2, 0.025].map(percentTick)).toEqual(['20%', '2.5%']);
    expect([1, 2, 3, 11, 14, 22].map(ordinal)).toEqual(['1st', '2nd', '3rd', '11th', '14th', '22nd']);
    expect([plural(1, 'row'), plural(100, 'row'), plural(2, 'crash', 'crashes')]).toEqual([
      '1 row',
      '100 rows',
      '2 crashes',
    ]);
    expect([megabytes(46_400_000), megabytes(null)]).toEqual(['46 MB', 'n/a']);
  });
});

describe('key handling', () => {
  beforeEach(() => {
    setActivePinia(createPinia());
  });
  const meaning = (press: Partial<KeyPress>) => {
    const found = meaningOf(
      { key: '', mod: false, otherMod: false, focus: 'elsewhere', covered: false, ...press },
      Object.values(useActions()),
    );
    return found?.kind === 'action' ? { kind: 'action', id: found.action.id } : found;
  };
  const action = (id: string) => ({ kind: 'action', id });

  it.each([
    [' ', 'pauseView'],
    ['k', 'crashLeader'],
    ['K', 'crashLeader'],
    ['r', 'restartAll'],
    ['n', 'addNode'],
    ['p', 'partitionLeader'],
    ['g', 'partition'],
    ['h', 'heal'],
    ['a', 'alignTimers'],
    ['s', 'spreadTimers'],
    ['m', 'measure'],
    ['e', 'export'],
    ['?', 'showKeys'],
  ])('maps %s to %s', (key, id) => {
    expect(meaning({ key })).toEqual(action(id));
  });

  it('maps ⌘/Ctrl with K, E and Z to the palette, export and undo', () => {
    expect(meaning({ key: 'k', mod: true })).toEqual(action('commandPalette'));
    expect(meaning({ key: 'e', mod: true })).toEqual(action('export'));
    expect(meaning({ key: 'z', mod: true })).toEqual(action('undo'));
    expect(meaning({ key: 'z', mod: true, focus: 'select' })).toEqual(action('undo'));
    expect(meaning({ key: 'Z', mod: true, shift: true })).toBeNull();
    expect(meaning({ key: 'm', mod: true })).toBeNull();
  });

  it('selects a node with 1 to 9, and deselects it with Escape', () => {
    expect(meaning({ key: '7' })).toEqual({ kind: 'selectNode', node: 7 });
    expect(meaning({ key: '0' })).toBeNull();
    expect(meaning({ key: 'Escape' })).toEqual({ kind: 'letGo' });
  });

  it('leaves letters and undo to a focused text field, but not ⌘/Ctrl+K', () => {
    expect(meaning({ key: 'm', focus: 'text' })).toBeNull();
    expect(meaning({ key: 'z', mod: true, focus: 'text' })).toBeNull();
    expect(meaning({ key: 'k', mod: true, focus: 'text' })).toEqual(action('commandPalette'));
  });

  it('leaves Space to a focused button, and all keys to an open menu', () => {
    expect(meaning({ key: ' ', focus: 'button' })).toBeNull();
    expect(meaning({ key: 'k', focus: 'button' })).toEqual(action('crashLeader'));
    expect(meaning({ key: 'k', covered: true })).toBeNull();
    expect(meaning({ key: 'k', otherMod: true })).toBeNull();
  });

  it.each([
    ['<input type="checkbox">', 'button'],
    ['<input type="search">', 'text'],
    ['<select><option>A</option></select>', 'select'],
    ['<button type="button" role="switch"></button>', 'button'],
    ['<svg tabindex="-1"></svg>', 'elsewhere'],
    ['<input type="range">', 'elsewhere'],
    ['<button type="button" class="segment" data-state="on"></button>', 'elsewhere'],
    ['<button type="button" class="segment" data-state="off"></button>', 'button'],
  ])('classifies the focus on %s as "%s"', (markup, focus) => {
    document.body.innerHTML = markup;
    let press: KeyPress | null = null;
    document.body.addEventListener('keydown', (event) => (press = pressOf(event)), { once: true });
    document.body.firstElementChild?.dispatchEvent(new KeyboardEvent('keydown', { key: ' ', bubbles: true }));
    expect(press).toMatchObject({ key: ' ', focus });
    document.body.innerHTML = '';
  });

  it.each(['Enter', ' '])('ignores "%s" once an element, such as a menu item, has handled it', (key) => {
    const item = document.body.appendChild(document.createElement('div'));
    item.addEventListener('keydown', (event) => {
      event.preventDefault();
      item.remove();
    });
    const meanings: unknown[] = [];
    const actions = Object.values(useActions());
    document.body.addEventListener('keydown', (event) => meanings.push(meaningOf(pressOf(event), actions)), {
      once: true,
    });
    item.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
    expect(meanings).toEqual([null]);
  });

  it.each([
    ['Macintosh', 'metaKey', 'ctrlKey'],
    ['Windows NT', 'ctrlKey', 'metaKey'],
  ])('on %s, takes %s for shortcuts and leaves %s to the system', (system, own, other) => {
    const userAgent = vi.spyOn(navigator, 'userAgent', 'get').mockReturnValue(`Mozilla/5.0 (${system})`);
    onTestFinished(() => {
      userAgent.mockRestore();
    });
    const meanings = (held: KeyboardEventInit) =>
      ['e', 'k', 'o'].map((key) => meaning(pressOf(new KeyboardEvent('keydown', { key, ...held }))));
    expect(meanings({ [own]: true })).toEqual(['export', 'commandPalette', 'openTrials'].map(action));
    expect(meanings({ [other]: true })).toEqual([null, null, null]);
    expect(meanings({ [own]: true, [other]: true })).toEqual([null, null, null]);
  });

  it('binds no key to two actions', () => {
    const keys = Object.values(useActions()).flatMap((one) => one.keys);
    expect(new Set(keys).size).toBe(keys.length);
  });

  it('labels keys as they appear on the platform’s keyboard', () => {
    expect(['k', 'mod+k', 'space'].map((key) => keyCap(key, true))).toEqual(['K', '⌘K', 'Space']);
    expect(keyCap('mod+e', false)).toBe('Ctrl E');
  });
});

describe('actions', () => {
  beforeEach(() => {
    setActivePinia(createPinia());
  });

  it('are in the application menu with one of their own keys, which the menu leaves to the page', () => {
    const actions = useActions();
    const flat = (items) => items.flatMap((item) => [item, ...flat(item.submenu ?? [])]);
    const items = flat(menuTemplate({ otherRunsFolders: [] }, false));
    for (const id of menuActions) {
      const { accelerator, registerAccelerator } = items.find((item) => item.id === id);
      expect(accelerator?.replace('CmdOrCtrl', 'mod').toLowerCase()).toBe(actions[id].keys.at(-1));
      expect(registerAccelerator).toBe(false);
    }
  });

  it('have the ID under which they are registered', () => {
    for (const [id, action] of Object.entries(useActions())) expect(action.id).toBe(id);
  });

  it('explain in a sentence why they are unavailable', () => {
    for (const action of Object.values(useActions())) {
      expect(action.blocked() ?? 'Can be done.').toMatch(/^[A-Z].*\.$/);
      expect(action.about).toMatch(/^[A-Z].*\.$/);
    }
  });

  it('are found by any part of their name, prefixes first, or else by their description', () => {
    const names = (query: string) => matching(query, Object.values(useActions())).map((one) => one.title);
    expect(names('rest')).toEqual(['Restart crashed']);
    expect(names('timers al')).toEqual(['Align timers']);
    expect(names('crash')).toEqual(['Crash leader', 'Restart crashed']);
    expect(names('“crash leader”?')).toEqual(['Crash leader']);
    expect(names('sigkill')).toEqual(['Crash leader']);
    expect(names('nothing such')).toEqual([]);
    expect(names('').length).toBe(Object.keys(useActions()).length);
  });
});
