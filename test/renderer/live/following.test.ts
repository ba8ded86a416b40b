// @module-tag slow
import { expect, it } from 'vitest';
import { useLabStore } from '../../../src/renderer/state/cluster/labStore';
import { useMeasurementStore } from '../../../src/renderer/state/measurement/measurementStore';
import { useTuningStore } from '../../../src/renderer/state/tuning/tuningStore';
import { useViewStore } from '../../../src/renderer/state/view/viewStore';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { FakeCluster } from '../fakeCluster';
import { oneWindow, settle } from '../support';

const { start } = oneWindow();

/** A window on five live nodes. `follow` sends frames of a measured cluster of three, of which A is down. */
async function open() {
  const window = await start({ settings: FIRST_SETTINGS });
  await window.pass(1500);
  const store = useLabStore();
  const measured = new FakeCluster({ ...FIRST_SETTINGS, nodes: 3 }, 2, 0);
  measured.advanceTo(1000);
  const snapshot = measured.snapshot();
  const follow = async (serial: number, term: number): Promise<void> => {
    const nodes = snapshot.nodes.map((node) => ({
      ...node,
      currentTerm: term,
      ...(node.id === 1 && { process: 'crashed' as const }),
    }));
    window.lab.advance(125);
    const frame = {
      ...window.lab.frame(),
      facts: [],
      followed: { serial, faults: [], cluster: { ...snapshot, nodes, term } },
    };
    store.receive(frame, performance.now());
    await settle();
  };
  const termsOfB = (): number[] => {
    const { term } = store.buffers.sections.at(-1)!.nodes.get(2)!;
    return [...new Set(Array.from({ length: term.length }, (_, i) => term.value(i)))];
  };
  return { ...window, store, follow, termsOfB };
}

it('the window shows the followed cluster under its own name, and then the live cluster again', async () => {
  const { follow, pass, text } = await open();
  await follow(1, 40);
  for (const words of ['Three nodes', 'One of the measured clusters', 'term 40', 'dropped'])
    expect(text()).toContain(words);
  expect(text()).not.toMatch(/on loopback|SIGKILL/);
  await pass(100);
  expect(text()).toContain('5 processes on loopback UDP');
  expect(text()).not.toContain('One of the measured clusters');
});

it('the settings, the faults and the logs stay those of the live cluster', async () => {
  const { follow, store, text } = await open();
  const [{ setup }, { own }] = [useTuningStore(), useMeasurementStore()];
  useViewStore().lowerRow = 'logs';
  await follow(1, 40);
  expect(useTuningStore().setup).toBe(setup);
  expect(useMeasurementStore().own).toBe(own);
  expect(store.running?.nodes).toHaveLength(5);
  expect(text()).toContain('The live cluster’s logs return after the measurement.');
});

it('neither the charts nor the history mix data from two clusters', async () => {
  const { follow, pass, store, termsOfB } = await open();
  const liveTerm = store.running!.term;
  expect(store.history.hasElection).toBe(true);
  await follow(1, 40);
  await follow(1, 41);
  expect([termsOfB(), store.history.hasElection]).toEqual([[40, 41], false]);
  await follow(2, 7);
  expect(termsOfB()).toEqual([7]);
  await pass(100);
  expect(termsOfB()).toEqual([liveTerm]);
  expect(store.history.copy()?.frames.every(({ view }) => view.latest?.nodes.length === 5)).toBe(true);
});

it('the live cluster’s faults are not marked on the followed cluster’s terms', async () => {
  const { follow, pass, press, store } = await open();
  await press('k');
  await pass(100);
  const marks = () => JSON.stringify(store.buffers.sections.at(-1)!.marks);
  expect(marks()).toContain('crash');
  await follow(1, 40);
  expect(marks()).not.toContain('crash');
});

it('a view that was paused on a followed cluster keeps its label', async () => {
  const { follow, pass, store, text } = await open();
  await follow(1, 40);
  store.pauseView();
  await pass(100);
  expect(text()).toContain('One of the measured clusters');
});
