// @module-tag slow
import { describe, expect, it } from 'vitest';
import { useTuningStore } from '../../../src/renderer/state/tuning/tuningStore';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { click, oneWindow, settle, showMoreSettings, type } from '../support';

const { start, lastCall } = oneWindow();

async function live(options = {}) {
  const open = await start({ settings: FIRST_SETTINGS, ...options });
  await open.pass(1500);
  return open;
}

async function typeAndLeave(field: HTMLInputElement, text: string): Promise<void> {
  field.focus();
  field.value = text;
  field.dispatchEvent(new Event('input'));
  field.blur();
  await settle();
}

describe('the range on Live', () => {
  it('refuses a maximum below the minimum, and keeps the minimum when that is corrected', async () => {
    const { field, text, lab, pass } = await live();
    await typeAndLeave(field('to'), '30');
    expect(text()).toContain(
      'is not valid for “Maximum timeout”. The maximum cannot be below the minimum of 150 ms.',
    );
    expect(lastCall('retune')).toBeUndefined();
    await typeAndLeave(field('to'), '310');
    await pass(100);
    expect(lab.cluster?.settings).toMatchObject({ electionTimeoutMinMs: 150, electionTimeoutMaxMs: 310 });
  });

  it('takes a refused maximum as soon as the minimum is below it', async () => {
    const { field, lab, pass } = await live();
    await typeAndLeave(field('to'), '140');
    await typeAndLeave(field('Minimum timeout'), '100');
    await pass(100);
    expect(lab.cluster?.settings).toMatchObject({ electionTimeoutMinMs: 100, electionTimeoutMaxMs: 140 });
  });

  it('says that a raised minimum has moved the maximum', async () => {
    const { field, text } = await live();
    await type(field('Minimum timeout'), '400');
    expect(text()).toContain('The maximum moved with the minimum, from 300 to 800 ms.');
  });
});

describe('an invalid value', () => {
  it('prevents a measurement until it is corrected, and stays in view with its reason', async () => {
    const { field, button, text } = await live();
    await typeAndLeave(field('Disk write'), '5..');
    await click(button(/^Measure ?M$/));
    expect([lastCall('measure'), field('Disk write').value]).toEqual([undefined, '5..']);
    expect(text()).toContain('“5..” is not valid for “Disk write”.');
    await typeAndLeave(field('Disk write'), '5');
    await click(button(/^Measure ?M$/));
    expect(lastCall('measure')).toBeDefined();
  });

  it('keeps its popover open, so that it prevents a measurement too', async () => {
    const { field, button } = await live();
    await showMoreSettings();
    // A popover listens for clicks outside from the next task on.
    await new Promise((resolve) => setTimeout(resolve));
    await typeAndLeave(field('Loss'), '200');
    await click(button(/^Measure ?M$/));
    expect([lastCall('measure'), field('Loss').value]).toEqual([undefined, '200']);
  });
});

it('a setting that is entered during a measurement applies at its end, also after a reload', async () => {
  const before = await live();
  await before.lab.measure({ trials: 1000, crash: 'kill', seed: 1 });
  await before.pass(200);
  await type(before.field('Disk write'), '7');
  before.window.unmount();

  const { lab, field, pass } = await live({ lab: before.lab });
  expect([field('Disk write').value, lastCall('retune')]).toEqual(['7', undefined]);
  await lab.stopMeasure();
  await pass(200);
  expect(lab.cluster?.settings.persist).toEqual({ kind: 'fixed', ms: 7 });
  expect((await lab.preferences()).waitingEdits).toBeNull();
});

it.each([
  ['durability', () => useTuningStore().edit({ durability: 'os' }), { durability: 'os' }],
  [
    'system',
    () => {
      useTuningStore().planSystem('etcd');
    },
    { system: 'etcd' },
  ],
])('settings that wait for a change of %s still wait after a reload', async (_, plan, planned) => {
  const before = await live();
  await plan();
  await useTuningStore().edit({ nodes: 7, loss: 0.01 });
  await before.pass(200);
  before.window.unmount();

  const { button, pass } = await live({ lab: before.lab });
  expect(lastCall('startCluster')).toBeUndefined();
  await click(button(/^Start 7 /));
  await pass(1500);
  expect(lastCall('startCluster')).toMatchObject({ ...planned, nodes: 7, loss: 0.01 });
  expect(sessionStorage).toHaveLength(0);
});

it('a browser asks before it closes a tab in which a change of system waits', async () => {
  const { pass } = await live();
  const asks = () => !window.dispatchEvent(new Event('beforeunload', { cancelable: true }));
  expect(asks()).toBe(false);
  useTuningStore().planSystem('etcd');
  await pass(200);
  expect(asks()).toBe(true);
});

it('a change of system that another window’s measurement ends is discarded with a message', async () => {
  const { lab, pass, text } = await live();
  useTuningStore().planSystem('etcd');
  await lab.measure({ trials: 1000, crash: 'kill', seed: 1 });
  await pass(200);
  expect(text()).toContain('A measurement has started, so your change of system is discarded.');
});
