// @module-tag slow
import { describe, expect, it } from 'vitest';
import { useAdvisorStore } from '../../src/renderer/state/advisor/advisorStore';
import { draftOf } from '../../src/renderer/state/experiments/draft';
import { useDraftStore } from '../../src/renderer/state/experiments/draftStore';
import { SWEEP_PRESETS } from '../../src/renderer/state/experiments/sweepPresets';
import { useTuningStore } from '../../src/renderer/state/tuning/tuningStore';
import { FIRST_SETTINGS, type ClusterSettings } from '../../src/shared/cluster/settings';
import { preferencesSchema, type Preferences } from '../../src/shared/contract/preferences';
import { durabilityOf, withFast } from '../../src/shared/experiment/chargedWrites';
import { migratedPreferences, storedPreferencesSchema } from '../../src/shared/migrations/settings';
import { DEFAULT_GOAL } from '../../src/shared/predict/adviceRequest';
import { inputsOf } from '../../src/shared/predict/statedEnvironment';
import { parseExperiment } from '../../src/shared/sweep/experimentFile';
import { cellExperiments } from '../../src/shared/sweep/grid';
import { FIRST_FORM } from '../shared/migrations/firstForm';
import { useSmallSamples } from '../tools/advisor/smallSamples';
import { memoryStorage } from '../service/memoryStorage';
import { click, oneWindow, settle, type } from './support';

const { start, opened, lastCall } = oneWindow();
const fixed = (ms: number) => ({ kind: 'fixed', ms }) as const;
const LAN = { nodes: 3, latency: fixed(0.3) };

async function withLive(change: Partial<ClusterSettings> = {}, stored: Preferences = {}) {
  const settings = { ...FIRST_SETTINGS, ...change };
  const open = await start({ screen: 'runs', settings, storage: memoryStorage(stored) });
  await open.pass(300);
  return { ...open, settings, advisor: useAdvisorStore(), form: useDraftStore() };
}

async function retune(change): Promise<void> {
  await useTuningStore().change(change);
  await opened().pass(300);
}

/** Closes the window, and opens another on what it stored. */
async function restart(change: Partial<ClusterSettings>) {
  await settle();
  const stored = preferencesSchema.parse(JSON.parse(JSON.stringify(await opened().lab.preferences())));
  opened().window.unmount();
  return withLive(change, stored);
}

const followSwitch = (): HTMLElement =>
  document.getElementById(
    [...document.querySelectorAll('label')].find(({ textContent }) => textContent.startsWith('Follow'))!
      .htmlFor,
  )!;

describe('the Advisor', () => {
  const assumed = inputsOf({});

  async function forEtcd(change: Partial<ClusterSettings> = LAN) {
    useSmallSamples();
    const open = await withLive(change);
    open.advisor.system = 'etcd';
    await click(open.button('Advisor'));
    return open;
  }

  it('asks about Live’s environment, and again after a change on Live', async () => {
    const { button } = await forEtcd();
    expect(lastCall('advise')).toMatchObject({ environment: LAN });
    expect(followSwitch().getAttribute('aria-checked')).toBe('true');
    await click(button('Runs'));
    await retune({ loss: 0.01 });
    await click(button('Advisor'));
    expect(lastCall('advise')).toMatchObject({ environment: { ...LAN, loss: 0.01 } });
  });

  it('keeps the other values at the first edit, and then ignores Live, also after a restart', async () => {
    const latency = { kind: 'uniform', minMs: 4, maxMs: 6 } as const;
    const { field } = await forEtcd({ latency });
    await type(field('Loss'), '2');
    expect(followSwitch().getAttribute('aria-checked')).toBe('false');
    const { advisor } = await restart(LAN);
    expect(advisor.request.environment).toMatchObject({ nodes: 5, latency, loss: 0.02 });
  });

  it('goes on following after a goal is set, and after a restart', async () => {
    const { field } = await forEtcd();
    await type(field('Downtime goal'), '900');
    const { advisor } = await restart({ nodes: 7 });
    expect(advisor.request).toMatchObject({ environment: { nodes: 7 }, statedGoals: ['p99DowntimeMs'] });
  });

  it('follows again when the switch is turned on, and can undo that', async () => {
    const { advisor, button } = await forEtcd();
    advisor.environment = { nodes: 7 };
    await settle();
    await click(followSwitch());
    expect(advisor.environment).toEqual(LAN);
    await click(button('Undo'));
    expect(advisor.environment).toEqual({ nodes: 7 });
  });

  it.each([
    [{ nodes: 2 }, 'Live has 2 nodes, too few to survive a crash. The advice is for 3.'],
    [{ loss: 0.6 }, 'Live loses 60% of messages, which no timeout compensates for. The advice is for 50%.'],
  ])('says what it cannot take of %j', async (change, remark) => {
    const { advisor } = await withLive(change);
    expect(advisor.liveRemarks).toEqual([remark]);
  });

  it.each([
    [{ preVote: true, clientLoadPerSecond: 50 }, {}, {}],
    [{ nodes: 3 }, { nodes: 3 }, { nodes: 'entered' }],
    [
      { latency: fixed(4), loss: 0.02 },
      { latency: fixed(4), loss: 0.02 },
      { latency: 'entered', loss: 'entered' },
    ],
    // What "Try it live" leaves on Live.
    [{ latency: assumed.environment.latency, loss: assumed.environment.loss }, {}, {}],
  ])('takes from %j only the nodes and network that were changed', async (change, taken, sources) => {
    const { advisor } = await withLive(change);
    advisor.system = 'etcd';
    expect(advisor.request.environment).toEqual({
      ...assumed.environment,
      preVote: true,
      checkQuorum: true,
      ...taken,
    });
    expect(advisor.request.evidence!.sources).toEqual({ ...assumed.evidence.sources, ...sources });
  });
});

it('forms that were stored without the choice to follow Live keep their values', async () => {
  const sweepForm = draftOf(SWEEP_PRESETS[0]!.sweep);
  const { advisor, form } = await withLive(LAN, {
    ...migratedPreferences(
      storedPreferencesSchema.parse({
        advisor: { system: 'etcd', goal: DEFAULT_GOAL, form: FIRST_FORM, presentKeys: {} },
      }),
    ),
    sweepForm,
  });
  expect(advisor.request.environment).toMatchObject(inputsOf({}).environment);
  expect(form.draft).toEqual(sweepForm);
});

it('a migration’s notice is shown once, and not after a restart', async () => {
  const { text } = await withLive(LAN, { notice: 'It has moved.' });
  expect(text()).toContain('It has moved.');
  expect((await restart(LAN)).text()).not.toContain('It has moved.');
});

describe('the heartbeat of the sweep form', () => {
  const nodeTimeouts = [{ node: 1, range: { minMs: 100, maxMs: 120 } }];
  const heartbeatsOf = (form) => [
    ...new Set(cellExperiments(form.reading.sweep).map((cell) => cell!.cluster.heartbeatMs)),
  ];

  it('is the one that runs on Live, also after another edit', async () => {
    const { form } = await withLive({ nodeTimeouts, heartbeatMs: 75 });
    expect(heartbeatsOf(form)).toEqual([75]);
    form.editCluster({ loss: 0.01 });
    expect(heartbeatsOf(form)).toEqual([75]);
  });

  it('follows the ranges per node that are entered in the form', async () => {
    const { form } = await withLive();
    const { conditions } = form.draft.base;
    form.editBase({ conditions: { ...conditions, nodeTimeouts } });
    expect(heartbeatsOf(form)).toEqual([50]);
    form.editBase({ conditions });
    expect(heartbeatsOf(form)).toEqual([75]);
  });

  it.each([
    [{}, 50],
    [{ heartbeatMs: 75 }, 75],
  ])('of a file with ranges per node and the cluster %j is %i ms', async (cluster, ms) => {
    const { form } = await withLive();
    const axes = [{ parameter: 'latency', values: [1, 2] }];
    await form.load(JSON.stringify({ base: { cluster, conditions: { nodeTimeouts } }, axes }), 'sweep.json');
    expect(heartbeatsOf(form)).toEqual([ms]);
  });

  it('of a stored sweep is the one with which that ran', async () => {
    const { form } = await withLive();
    const axes = [{ parameter: 'nodeTimeouts', values: ['none', '1:100-120'] }];
    form.write({ base: { engine: 'simulation' }, axes, heartbeat: 'proportional' });
    expect(heartbeatsOf(form)).toEqual([75]);
  });
});

describe('the sweep form', () => {
  it('follows Live through edits of its axes and trials and a restart, until its cluster is edited', async () => {
    const first = await withLive(LAN);
    first.form.setStop({ trials: 77 });
    first.form.setSeed(9);
    first.form.addAxis();
    const { form } = await restart({ latency: fixed(4) });
    expect(form.reading.sweep).toMatchObject({
      base: { cluster: { latency: fixed(4) }, environment: { persist: fixed(1) }, seed: 9 },
      stop: { trials: 77 },
    });
    form.editCluster({ preVote: true });
    await retune({ latency: fixed(8) });
    expect(form.followsLive).toBe(false);
    expect(form.draft.base.cluster).toMatchObject({ latency: fixed(4), preVote: true });
  });

  it('has the write time of Live’s measurement on real nodes, and still follows', async () => {
    const { form } = await withLive(LAN);
    const disk = () => [durabilityOf(form.draft.base), form.draft.base.environment.persist];
    form.setEngine('processes');
    expect(disk()).toEqual(['os', fixed(1)]);
    form.edit({ base: withFast(form.draft.base, false) });
    expect(disk()).toEqual(['fsync', fixed(0)]);
    form.setEngine('simulation');
    expect(disk()).toEqual(['fsync', fixed(1)]);
    expect(form.followsLive).toBe(true);
  });

  it('runs a prepared question on Live’s cluster', async () => {
    const { button } = await withLive({ ...LAN, preVote: true });
    await click(button('Experiments'));
    await click(button('How wide must the range be?'));
    expect(lastCall('startSweep')).toMatchObject({
      base: { cluster: { nodes: 3, preVote: true }, environment: { persist: fixed(1) } },
    });
  });

  it('says why a prepared question does not suit Live’s cluster', async () => {
    const { button, text } = await withLive({ electionTimeoutMinMs: 59_900, electionTimeoutMaxMs: 60_000 });
    await click(button('Experiments'));
    await click(button('How wide must the range be?'));
    expect(text()).toMatch(/does not suit the cluster on Live\. .*Election timeout must be at most 60000 ms/);
    expect(lastCall('startSweep')).toBeUndefined();
  });

  it.each([
    '{ name: mine, engine: simulation, trials: 200, cluster: { nodes: 7, electionTimeout: 200-333.5 } }',
    '{ fast: true, stretch: 1, seed: 4, trials: 300, cluster: { latency: 5 } }',
    '{ kind: steady, seed: 4, observeMs: 2000, trials: 3, cluster: { heartbeatMs: 20 } }',
    '{ system: etcd, seed: 4, trials: 120 }',
    '{ engine: simulation, conditions: { down: [2], nodeTimeouts: [{ node: 1, range: 100-140 }] } }',
  ])('opens %s as that experiment alone', async (text) => {
    const { form } = await withLive(LAN);
    await form.load(text, 'one.yaml');
    await retune({ preVote: true });
    const experiment = parseExperiment(text, 'one.yaml');
    expect(form.reading).toMatchObject({ cells: 1, trials: experiment.trials });
    expect(cellExperiments(form.reading.sweep!)).toEqual([{ ...experiment, name: expect.any(String) }]);
  });

  it('shows the figures of an opened experiment without a click on its cell', async () => {
    const { form, button, pass, text } = await withLive(LAN);
    await form.load('{ engine: simulation, trials: 200 }', 'one.yaml');
    await click(button('Experiments'));
    document.querySelector('form[aria-label="Custom sweep"]')!.dispatchEvent(new Event('submit'));
    await settle();
    await pass(5000);
    expect(text()).toMatch(/200 trials, \d+ clean/);
  });

  it('stops an opened experiment at its precision, and can undo the opening', async () => {
    const { form, button } = await withLive(LAN);
    const before = form.draft;
    await form.load('{ engine: simulation, trials: 900, precision: { halfWidth: 0.02 } }', 'one.yaml');
    expect(form.reading.sweep!.stop).toEqual({ halfWidth: 0.02, minTrials: 100, maxTrials: 900 });
    await settle();
    await click(button('Undo'));
    expect(form.draft).toEqual(before);
  });
});
