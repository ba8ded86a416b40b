import { describe, expect, it, vi } from 'vitest';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { usedPartOf } from '../../../src/main/toolList';
import { settingsFile } from '../../../src/service/preferences/settingsFile';
import { StoredPreferences } from '../../../src/service/preferences/storedPreferences';
import { DEFAULT_SETTINGS, FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { delayWithTail } from '../../../src/shared/delays/delayTail';
import { DEFAULT_OPTIONS } from '../../../src/renderer/state/measurement/options';
import {
  migratedPreferences,
  storedPreferencesSchema,
  withFastMode,
} from '../../../src/shared/migrations/settings';
import { DEFAULT_GOAL } from '../../../src/shared/predict/adviceRequest';
import { inputsOf } from '../../../src/shared/predict/statedEnvironment';
import { folderForTest } from '../../folders';
import { FIRST_FORM } from './firstForm';

const FIRST = { goal: DEFAULT_GOAL, form: FIRST_FORM, presentKeys: {} };
const migrated = (stored) => migratedPreferences(storedPreferencesSchema.parse(stored));
const opened = (advisor) => migrated({ advisor: { ...FIRST, ...advisor } }).advisor!;
const inputsAfter = (change) => inputsOf(opened({ form: { ...FIRST_FORM, ...change } }).environment);
const fixed = (ms) => ({ kind: 'fixed', ms });

it('the Advisor’s first inputs gain the later ones, with nothing entered', () => {
  const { environment, ...others } = opened({});
  expect(inputsOf(environment)).toEqual(inputsOf({}));
  expect(others).toEqual({
    goal: DEFAULT_GOAL,
    presentKeys: {},
    system: null,
    statedGoals: [],
    observed: {},
    observedForMs: {},
    pausesMs: {},
    loggedPauses: {},
  });
  expect(opened({ followsLive: true }).environment).toBeNull();
});

it('a changed goal counts as stated, unless the stated goals are listed', () => {
  const goal = { ...DEFAULT_GOAL, splitVotes: 0.05 };
  expect(opened({ goal }).statedGoals).toEqual(['splitVotes']);
  expect(opened({ goal, statedGoals: [] }).statedGoals).toEqual([]);
});

const samples = { kind: 'empirical', samplesMs: [2, 9] };
const file = (facts) => ({ delay: samples, facts, readAs: 'a file' });

it.each([
  [{ nodes: 3 }, { nodes: 3 }, { nodes: 'entered' }],
  [
    { roundTripMs: 70, roundTripP99Ms: 110, lossPercent: 0.1 },
    { latency: delayWithTail(35, 55), loss: 0.001 },
    { latency: 'assumed', loss: 'assumed' },
  ],
  [
    {
      copiedLatency: fixed(4),
      copiedPersist: undefined,
      persistMs: 12,
      persistP99Ms: 77,
      lossPercent: 7,
      entered: ['latency', 'persist', 'loss'],
    },
    { latency: fixed(4), persist: delayWithTail(12, 77), loss: 0.07 },
    { latency: 'entered', persist: 'entered', loss: 'entered' },
  ],
  [
    { stallMs: 90, writesPerSecond: 70, entered: ['stalls', 'writeRate'] },
    { stalls: { perDay: 24, duration: { kind: 'exponential', meanMs: 90 } }, writesPerSecond: 70 },
    { stalls: 'entered', stallRate: 'assumed', writeRate: 'entered' },
  ],
  [
    {
      files: {
        latency: file({ loss: 0.02 }),
        write: file({ count: 500, spanMs: 10_000 }),
        stall: file({ count: 2, spanMs: 3_600_000 }),
      },
    },
    { latency: samples, loss: 0.02, persist: samples, writesPerSecond: 50, stalls: { perDay: 48 } },
    { latency: 'measured', loss: 'measured', writeRate: 'measured', stallRate: 'measured' },
  ],
])('the values of a form keep their sources: %j', (change, environment, sources) => {
  expect(inputsAfter(change)).toMatchObject({ environment, evidence: { sources } });
});

it('every released settings file keeps its system, and its environment or the size and the loaded files of its form', () => {
  const paths = globSync('test/fixtures/released/*/runs/settings.json');
  expect(paths.length).toBeGreaterThan(10);
  for (const path of paths) {
    const stored = JSON.parse(readFileSync(path, 'utf8'));
    const { system, form, environment } = stored.advisor;
    const { advisor, presets } = migrated(stored);
    expect(advisor.system, path).toBe(system === 'own' ? null : system);
    if (environment !== undefined) {
      expect(advisor.environment, path).toEqual(environment);
      continue;
    }
    expect(inputsOf(advisor.environment).environment.nodes, path).toBe(form.nodes);
    expect(advisor.environment.files, path).toMatchObject([
      ...Object.values(form.files ?? {}),
      ...(form.pairFiles ?? []),
    ]);
    if (system === 'own') expect(presets.at(-1).cluster.electionTimeoutMaxMs, path).toBe(form.current.maxMs);
  }
});

describe('My own implementation', () => {
  const NAME = 'My own implementation';
  const current = { minMs: 1000, maxMs: 2000, heartbeatMs: 100 };
  const own = (form, more = {}) => ({ ...FIRST, system: 'own', form: { ...FIRST_FORM, ...form }, ...more });
  const namesIn = ({ presets = [] }) => presets.map(({ name }) => name);

  it('becomes a preset with all its settings, under a name that is free', () => {
    const form = {
      current,
      nodes: 3,
      copiedLatency: fixed(4),
      copiedPersist: fixed(7),
      copiedStall: fixed(200),
      writesPerSecond: 70,
      entered: ['writeRate'],
      preVote: true,
      checkQuorum: true,
      leasesOnly: true,
      transport: 'tcp',
      clientLoadPerSecond: 40,
    };
    const { presets, notice } = migrated({
      advisor: own(form),
      presets: [{ name: NAME, cluster: FIRST_SETTINGS }],
    });
    expect(presets[1]).toEqual({
      name: `${NAME} 2`,
      cluster: {
        ...DEFAULT_SETTINGS,
        electionTimeoutMinMs: 1000,
        electionTimeoutMaxMs: 2000,
        heartbeatMs: 100,
        nodes: 3,
        latency: fixed(4),
        persist: fixed(7),
        stalls: { perDay: 24, duration: fixed(200) },
        writesPerSecond: 70,
        preVote: true,
        leaseReads: true,
        transport: 'tcp',
        clientLoadPerSecond: 40,
      },
    });
    expect(notice).toContain(`saved under Presets, as “${NAME} 2”`);
  });

  it.each([
    ['followed Live', own({ current }, { followsLive: true })],
    [
      'equals Live’s cluster',
      own({ copiedLatency: fixed(15), copiedPersist: fixed(1), clientLoadPerSecond: 2 }),
    ],
    ['came from Diagnose', own({ preVote: true, checkQuorum: true }, { system: 'etcd' })],
  ])('needs no preset and no notice if the form %s', (_, advisor) => {
    expect(Object.keys(migrated({ advisor }))).toEqual(['advisor']);
  });

  it.each([{ current }, { preVote: true }, { blockingWrites: false }, { clientLoadPerSecond: 5 }])(
    'is kept for %j, although another system was chosen last',
    (form) => {
      const stored = migrated({ advisor: own(form, { system: 'etcd', statedGoals: ['p99DowntimeMs'] }) });
      expect([namesIn(stored), stored.advisor.system, stored.goals]).toEqual([[NAME], 'etcd', undefined]);
    },
  );

  it('gives Live its goals, and its limit on split votes if Live can take that', () => {
    const withLimit = (splitVotes) =>
      own({}, { followsLive: true, goal: { ...DEFAULT_GOAL, p99DowntimeMs: 900, splitVotes } });
    expect(migrated({ advisor: withLimit(0.02) })).toMatchObject({
      goals: { p99DowntimeMs: 900, spuriousPerDay: 1, heartbeatsPerSecond: null },
      target: 0.02,
      notice: expect.stringMatching(/Its goals are now Live’s goals\.$/),
    });
    const notice = expect.stringContaining('split votes stays in the Advisor');
    expect(migrated({ advisor: withLimit(0.02), target: 0.1 })).toMatchObject({ target: 0.1, notice });
    expect(migrated({ advisor: withLimit(0.9) })).not.toHaveProperty('target');
  });

  it('moves once: neither a deleted preset nor a shown notice returns', async () => {
    const folder = folderForTest();
    writeFileSync(`${folder}/settings.json`, JSON.stringify({ format: 1, advisor: own({ current }) }));
    const alert = vi.fn();
    const restarted = () => new StoredPreferences(settingsFile(folder, usedPartOf), alert).calls;
    await restarted().remember({ theme: 'dark' });
    const first = await restarted().preferences();
    expect([namesIn(first), first.notice]).toEqual([[NAME], expect.stringContaining(NAME)]);
    await restarted().remember({ notice: null });
    await restarted().deletePreset(NAME);
    expect(await restarted().preferences()).toMatchObject({ presets: [], notice: null });
    expect(alert).not.toHaveBeenCalled();
  });
});

it('measurement options are kept, except the default seed of a version without fast mode', () => {
  const stored = { ...DEFAULT_OPTIONS, until: 'trials', trials: 250, fast: undefined } as const;
  expect(withFastMode({ ...stored, seed: 1 })).toEqual({ ...stored, fast: true, seed: null });
  expect(withFastMode({ ...stored, seed: 7 }).seed).toBe(7);
  expect(withFastMode({ ...stored, fast: false, seed: 1 })).toMatchObject({ fast: false, seed: 1 });
});
