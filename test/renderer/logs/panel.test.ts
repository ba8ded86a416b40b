// @module-tag slow
import { describe, expect, it } from 'vitest';
import { nodeLetter } from '../../../src/shared/basics/ids';
import { useLabStore } from '../../../src/renderer/state/cluster/labStore';
import { useMomentStore } from '../../../src/renderer/state/cluster/momentStore';
import { cellAt } from '../../../src/renderer/state/logs/logWindow';
import { useClientStore } from '../../../src/renderer/state/logs/clientStore';
import { useLogsStore } from '../../../src/renderer/state/logs/logsStore';
import { click, oneWindow, settle, type OpenWindow } from '../support';
import { eventually } from '../../eventually';

const { start, lastCall } = oneWindow();

/** A cluster that has a leader, with its logs open. */
async function openLogs(clientLoadPerSecond = 0): Promise<OpenWindow> {
  const open = await start({ settings: { clientLoadPerSecond } });
  await open.pass(1500);
  await open.press('l');
  await open.pass(66);
  return open;
}

async function fill(field: HTMLInputElement, value: string): Promise<void> {
  field.value = value;
  field.dispatchEvent(new Event('input'));
  await settle();
}

/** Sets a key, as a person does: the fields, then Enter. */
async function set({ field, pass }: OpenWindow, key: string, value: string): Promise<void> {
  await fill(field('Key'), key);
  await fill(field('to the value'), value);
  document
    .querySelector('form[aria-label="Client"]')!
    .dispatchEvent(new Event('submit', { cancelable: true }));
  await settle();
  await pass(200);
}

const answer = () =>
  document.querySelector('.client [role="status"]')!.textContent.replace(/\s+/g, ' ').trim();
const entries = () => document.querySelector<HTMLElement>('[aria-label="Entries of all logs"]')!;

async function pressThere(key: string): Promise<void> {
  entries().dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
  await settle();
}

describe('the L key', () => {
  it('toggles between the logs and the charts', async () => {
    const { press, text } = await openLogs();
    expect(location.hash).toBe('#/live/logs');
    expect(document.querySelector('section[aria-label="Logs"]')).not.toBeNull();
    expect(text()).not.toContain('Committed');
    expect(lastCall('watchLogs')).toMatchObject({ fromIndex: null });
    await press('l');
    expect(document.querySelector('section[aria-label="Logs"]')).toBeNull();
    expect(lastCall('watchLogs')).toBeNull();
  });

  it('sets a choice that the next window remembers', async () => {
    const { window } = await openLogs();
    window.unmount();
    history.replaceState(null, '', '/');
    await start();
    expect(document.querySelector('section[aria-label="Logs"]')).not.toBeNull();
  });
});

describe('a log row', () => {
  it('describes in text what its entries show in colour', async () => {
    const open = await openLogs();
    await set(open, 'x', '5');
    await eventually(() => {
      const rows = [...document.querySelectorAll('.logs tbody tr')].map((row) => row.textContent);
      expect(rows).toHaveLength(5);
      for (const row of rows) expect(row).toMatch(/ends with entry 2; commit index 2.*x=5/);
      expect(rows.filter((row) => row.includes('nextIndex'))).toHaveLength(4);
    });
  });

  it('lists the user’s values before those of the steady load', async () => {
    const open = await openLogs();
    await set(open, 'x', '5');
    await set(open, 'load a', '45');
    await eventually(() => {
      const values = [...document.querySelectorAll('.logs .values')].map((cell) => cell.textContent.trim());
      expect(values).toEqual(Array.from({ length: 5 }, () => 'x=5 load a=45'));
    });
  });
});

describe('the client panel', () => {
  it('shows the index at which a command was committed, and which nodes had it', async () => {
    const open = await openLogs();
    await set(open, 'x', '5');
    expect(lastCall('command')).toEqual({ operation: { type: 'set', key: 'x', value: '5' }, through: null });
    expect(answer()).toMatch(/^committed as entry 2 · [A-E] answered in .+ms · [3-5] of 5 had it on disk$/);
  });

  it('shows why a command was refused', async () => {
    const open = await openLogs();
    open.lab.cluster!.act({ type: 'crashLeader' });
    await set(open, 'x', '5');
    expect(answer()).toBe('refused Nobody leads.');
  });

  it('keeps its command’s entry in view, however many entries follow', async () => {
    const open = await openLogs(20);
    const logs = useLogsStore();
    logs.columns = 10;
    await set(open, 'x', '5');
    const entry = Number(/as entry (\d+)/.exec(answer())![1]);
    await open.pass(10_000);
    expect(logs.logs!.lastIndex).toBeGreaterThan(entry + 100);
    expect(logs.inView(entry)).toBe(true);
  });

  it('clears the previous cluster’s results when a new cluster starts', async () => {
    const open = await openLogs();
    await set(open, 'x', '5');
    const { settings } = open.lab.cluster!;
    await open.lab.stopCluster();
    await open.pass(66);
    await open.lab.startCluster(settings);
    await open.pass(1500);
    expect(answer()).toBe('');
    expect(open.button('Earlier commands').hasAttribute('disabled')).toBe(true);
  });

  it('falls back to the leader if the previously chosen node is gone', async () => {
    const open = await openLogs();
    const { draft } = useClientStore();
    draft.through = 5;
    await set(open, 'x', '5');
    const { settings } = open.lab.cluster!;
    await open.lab.stopCluster();
    await open.pass(66);
    await open.lab.startCluster({ ...settings, nodes: 3 });
    await open.pass(1500);
    open.field('Key').dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowUp', bubbles: true }));
    expect(draft).toEqual({ type: 'set', key: 'x', value: '5', through: null });
  });

  it('asks for a key, and sends nothing without one', async () => {
    const open = await openLogs();
    await set(open, '', '5');
    expect(lastCall('command')).toBeUndefined();
    expect(open.button('Send').getAttribute('aria-disabled')).toBe('true');
  });
});

describe('log entries', () => {
  it('can be selected, described and opened by keyboard', async () => {
    const open = await openLogs();
    await set(open, 'x', '5');
    await pressThere('End');
    expect(open.text()).toContain('Entry 2 on A: set x to 5, term 1, committed');
    await pressThere('ArrowDown');
    await pressThere('ArrowLeft');
    expect(open.text()).toContain('Entry 1 on B: the no-op that a new leader appends first (§8), term 1');
    await pressThere('Enter');
    await eventually(() => {
      const card = document.querySelector('[role="dialog"][aria-label="Entry 1"]')!.textContent;
      expect(card.match(/on disk since \d\d:\d\d:\d\d/g)).toHaveLength(5);
    });
  });

  it('of a log that lags far behind are reached from the place where they are missing', async () => {
    const open = await openLogs();
    const old = open.lab.cluster!.leader!.id;
    open.lab.cluster!.act({ type: 'partitionLeader' });
    await open.pass(1500);
    for (let i = 0; i < 60; i++)
      void open.lab.command({ operation: { type: 'get', key: 'x' }, through: null });
    await open.pass(300);
    await pressThere('End');
    for (let row = 1; row < old; row++) await pressThere('ArrowDown');
    await pressThere('Enter');
    await open.pass(300);
    expect(open.text()).toContain(`Entry 1 on ${nodeLetter(old)}: the no-op`);
    expect(document.querySelector('[role="dialog"]')).toBeNull();
  });

  it('can be found by index', async () => {
    const open = await openLogs();
    for (let i = 0; i < 60; i++)
      void open.lab.command({ operation: { type: 'get', key: 'x' }, through: null });
    await open.pass(300);
    const field = open.field('Go to entry');
    await fill(field, '30');
    field.form!.dispatchEvent(new Event('submit', { cancelable: true }));
    await open.pass(66);
    expect(open.text()).toMatch(/Entry 30 on [A-E]: get x/);
    expect(open.button('Follow newest').getAttribute('aria-pressed')).toBe('false');
    await click(open.button('Follow newest'));
    expect(lastCall('watchLogs')).toMatchObject({ fromIndex: null });
  });
});

describe('without entries', () => {
  it('the window shows what it is waiting for', async () => {
    const { lab, pass, text } = await openLogs();
    await lab.stopCluster();
    await pass(66);
    expect(text()).toContain('Logs appear when a cluster is running.');
  });
});

describe('a past moment under load', () => {
  /** Shows the moment so long before the lab's present, and answers where the logs end then. */
  async function stepBack({ lab, pass }: OpenWindow, ms: number): Promise<number> {
    useMomentStore().goTo(lab.nowMs - ms);
    await pass(200);
    return Math.max(...useLabStore().view.latest!.nodes.map(({ lastLogIndex }) => lastLogIndex));
  }

  function expectNewestAt(lastIndex: number): void {
    const store = useLogsStore();
    const logs = store.logs!;
    expect(logs.lastIndex).toBe(lastIndex);
    expect(store.first()).toBe(lastIndex - store.columns + 1);
    expect(cellAt(logs, logs.nodes[0]!, store.first())).toMatchObject({ state: 'committed' });
  }

  it('has the logs that were recorded then', async () => {
    const open = await openLogs(50);
    await open.pass(4000);
    await open.press(' ');
    expectNewestAt(await stepBack(open, 2000));
    expect(useLogsStore().logs?.reconstructed).toBeUndefined();
  });

  it('shows its own logs, not the last ones seen, even if the log panel was closed then', async () => {
    const open = await openLogs(50);
    await open.press('l');
    await open.pass(5000);
    await open.press(' ');
    await open.press('l');
    const later = await stepBack(open, 1000);
    expectNewestAt(later);
    const earlier = await stepBack(open, 3000);
    expect(earlier).toBeLessThan(later - 50);
    expectNewestAt(earlier);
    expect(useLogsStore().logs?.reconstructed).toBe(true);
  });

  it('follows the newest entries on request, although others were in view then', async () => {
    const open = await openLogs(50);
    await click(open.button('Follow newest'));
    expect(open.button('Follow newest').getAttribute('aria-pressed')).toBe('false');
    const pinned = useLogsStore().first();
    await open.pass(5000);
    await open.press(' ');
    const lastIndex = await stepBack(open, 1000);
    expect(useLogsStore().first()).toBe(pinned);
    await click(open.button('Follow newest'));
    await open.pass(200);
    expectNewestAt(lastIndex);
  });

  it('takes no entries from a cluster that was started later', async () => {
    const open = await start({ settings: { clientLoadPerSecond: 50 } });
    await open.pass(3000);
    await open.press(' ');
    const { settings } = useLabStore().running!;
    await open.lab.stopCluster();
    await open.pass(66);
    await open.lab.startCluster(settings);
    await open.pass(6000);
    await open.press('l');
    await open.pass(200);
    const { logs } = useLogsStore();
    expect(logs?.lastIndex).toBeGreaterThan(50);
    expect(logs?.nodes.flatMap((log) => log.entries)).toEqual([]);
  });
});
