// @module-tag slow
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { useTableStore } from '../../../src/renderer/state/subject/tableStore';
import { useTuningStore } from '../../../src/renderer/state/tuning/tuningStore';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { delayWithTail } from '../../../src/shared/delays/delayTail';
import { eventually } from '../../eventually';
import { storedRun } from '../subject/storedRun';
import { choose, click, oneWindow, settle, showMoreSettings, type } from '../support';

const { start, opened, lastCall } = oneWindow();
const fixed = (ms) => ({ kind: 'fixed', ms });
const SLOW = delayWithTail(12, 77);
const fixture = (path) => readFileSync(`test/fixtures/${path}`, 'utf8');

async function live(change = {}, runs = []) {
  const open = await start({ settings: { ...FIRST_SETTINGS, ...change }, runs });
  await open.pass(1500);
  return open;
}

const running = () => opened().lab.cluster!.settings;
const shown = () => ['Disk write', 'Disk write, p99'].map((label) => opened().field(label).value);
const note = () => opened().field('Disk write').labels![0]!.textContent;

async function enter(label, text) {
  await type(opened().field(label), text);
  await opened().pass(300);
}

async function load(label, text, says) {
  const chooser = opened().field(label).parentElement!.querySelector('input[type="file"]')!;
  Object.defineProperty(chooser, 'files', { value: [new File([text], 'given.txt')], configurable: true });
  chooser.dispatchEvent(new Event('change'));
  await eventually(async () => {
    await opened().pass(100);
    says();
  });
}

const says = (words) => () => {
  expect(opened().text()).toMatch(words);
};

describe('the field Disk write', () => {
  it('is empty and marked as assumed until a time is entered, and again once it is cleared', async () => {
    const { field } = await live();
    expect([note(), ...shown(), field('Disk write').placeholder]).toEqual(['Disk writeassumed', '', '', '1']);
    await enter('Disk write', '5');
    expect([note(), running().persist]).toEqual(['Disk writemedian', fixed(5)]);
    await enter('Disk write', '');
    expect([note(), running().persist]).toEqual(['Disk writeassumed', null]);
  });

  it.each([
    [
      ['Disk write', '12'],
      ['Disk write, p99', '77'],
    ],
    [
      ['Disk write, p99', '77'],
      ['Disk write', '12'],
    ],
  ])('takes %j and then %j, and Undo reverts each', async (first, second) => {
    const { button, pass } = await live();
    await enter(...first);
    const between = running().persist;
    await enter(...second);
    expect([running().persist, shown()]).toEqual([SLOW, ['12', '77']]);
    expect(lastCall('predict').settings.persist).toEqual(SLOW);
    for (const persist of [between, null]) {
      await click(button('Undo settings change'));
      await pass(300);
      expect(running().persist).toEqual(persist);
    }
  });

  it.each([
    ['Disk write', '-1', 'Enter a number from 0 to 10000 ms.'],
    ['Disk write', '10001', 'Enter a number from 0 to 10000 ms.'],
    ['Disk write, p99', '11', 'The p99 cannot be below the median of 12 ms.'],
  ])('%s refuses %s and changes nothing', async (label, text, problem) => {
    const { field } = await live({ persist: SLOW });
    field(label).focus();
    field(label).value = text;
    field(label).dispatchEvent(new Event('input'));
    await settle();
    expect(field(label).getAttribute('aria-description')).toBe(problem);
    await enter(label, text);
    expect(running().persist).toEqual(SLOW);
  });

  it('shows a p99 of four digits as it was typed', async () => {
    await live({ persist: SLOW });
    await enter('Disk write, p99', '1234');
    expect(shown()).toEqual(['12', '1234']);
  });

  it('says that a median above the p99 removes the p99', async () => {
    const { text } = await live({ persist: SLOW });
    await enter('Disk write', '100');
    expect(running().persist).toEqual(fixed(100));
    expect(text()).toContain('The p99 of 77 ms is removed');
  });

  it('loads the output of fio, offers its other job, and says when a typed time replaces the file', async () => {
    const { button, pass, text } = await live();
    await load('Disk write', fixture('advise/disk/two-disks.txt'), says(/given\.txt: .*sync/));
    await pass(300);
    const first = running().persist;
    expect([note(), first.kind]).toEqual(['Disk writefrom a file', 'histogram']);
    await click(button('Choose another'));
    await click([...document.querySelectorAll('.hosts button')].at(-1)!);
    await pass(300);
    expect(running().persist).not.toEqual(first);
    await enter('Disk write', '0.1');
    expect(running().persist).toMatchObject({ kind: 'lognormal', medianMs: 0.1 });
    expect(text()).toContain('The file is replaced');
  });

  it('takes the write rate of a metrics page, and says that the rate stays when the file is replaced', async () => {
    const { text } = await live();
    await load(
      'Disk write',
      fixture('advise/disk/etcd-slow-disk.metrics'),
      says(/The write rate is now 5\.43 per second/),
    );
    expect(running().writesPerSecond).toBeCloseTo(5.43, 2);
    await enter('Disk write', '');
    expect(text()).toContain('The file is replaced. The write rate stays at 5.43 per second');
  });

  it('refuses a file without write times and changes nothing', async () => {
    await live({ persist: SLOW });
    await load('Disk write', 'no numbers here', says(/given\.txt: /));
    expect(running().persist).toEqual(SLOW);
  });

  it('names the disk if a vote cannot outlast its writes', async () => {
    const { text } = await live({ persist: fixed(10_000) });
    expect(text()).toContain('a vote takes at least 20000 ms, with two disk writes of 10000 ms');
  });

  it('stays with etcd, and is left out with a message for a system whose disk cannot be slowed', async () => {
    const { text, field } = await live({ persist: SLOW });
    await showMoreSettings();
    await choose('System', 'etcd');
    expect(shown()).toEqual(['12', '77']);
    await choose('System', 'NATS');
    expect([field('Disk write').disabled, ...shown()]).toEqual([true, '', '']);
    expect(text()).toContain('The disk write time is left out.');
  });
});

it('each disk has its row, whatever the stalls', async () => {
  const withDisk = (run, persist) => ({
    ...run,
    experiment: { ...run.experiment, environment: { ...run.experiment.environment, persist } },
  });
  const { pass } = await live({}, [storedRun(300, 58, 1000), withDisk(storedRun(500, 90, 1000), SLOW)]);
  const measured = () =>
    useTableStore().rows.flatMap(({ measured, id, differences }) =>
      measured ? `${id}: ${differences.join()}` : [],
    );
  const both = ['run-500: disk 12 ms (p99 77)', 'run-300: disk 1 ms (assumed)'];
  expect(measured()).toEqual(both);
  const stalls = { perDay: 24, duration: fixed(400) };
  await useTuningStore().change({ persist: SLOW, stalls });
  await pass(1500);
  expect(measured()).toEqual(both);
  await click(document.querySelector('table.ranges tbody tr:not(.predicted) button')!);
  await pass(300);
  expect(running()).toMatchObject({ electionTimeoutMaxMs: 500, persist: SLOW, stalls });
});

it('stalls and the write rate reach the advice, and an empty field restores the assumption', async () => {
  const { pass } = await live();
  await showMoreSettings();
  await enter('Stall duration', '400');
  await enter('Stalls per node', '2');
  await enter('Write rate', '0');
  await pass(1500);
  expect(lastCall('predictCurve').settings).toMatchObject({
    stalls: { perDay: 2, duration: fixed(400) },
    writesPerSecond: 0,
  });
  for (const label of ['Stall duration', 'Stalls per node', 'Write rate']) await enter(label, '');
  expect(running()).toMatchObject({ stalls: null, writesPerSecond: null });
});

it('a log gives the stalls their duration and their rate in one step', async () => {
  const { button, pass } = await live();
  await showMoreSettings();
  await load('Stall duration', fixture('advise/logs/etcd-sync-grep-log.txt'), () => {
    expect(running().stalls).toMatchObject({
      perDay: expect.closeTo(2.5, 1),
      duration: { kind: 'empirical' },
    });
  });
  await click(button('Undo settings change'));
  await pass(300);
  expect(running().stalls).toBeNull();
});

it.each([
  { blockingWrites: null, isSaid: true },
  { blockingWrites: false, isSaid: false },
])(
  'a slow disk’s assumed write rate is named until blocking writes are ruled out',
  async ({ blockingWrites, isSaid }) => {
    const { text } = await live({ persist: { kind: 'lognormal', medianMs: 12, sigma: 0.8 }, blockingWrites });
    expect(text().includes('Assumes 10 writes per second.')).toBe(isSaid);
  },
);

it('with CheckQuorum and an entered disk, the settings say that the write rate is assumed until it is entered', async () => {
  const { text } = await live({ persist: SLOW, checkQuorum: true });
  expect(text()).toContain('Assumes 10 writes per second.');
  await showMoreSettings();
  await enter('Write rate', '2');
  expect(text()).not.toContain('Assumes 10 writes');
});
