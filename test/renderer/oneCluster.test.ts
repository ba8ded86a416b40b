// @module-tag slow
import { describe, expect, it } from 'vitest';
import { forecastFor } from '../../src/lab/predict/forecast';
import { recommendRange } from '../../src/lab/predict/choice/recommendRange';
import { shownFigures } from '../../src/lab/predict/shownFigures';
import { simulateTrials } from '../../src/lab/simulation/simulateTrials';
import { readDraft } from '../../src/renderer/state/experiments/draft';
import { NEW_SWEEP, withLive } from '../../src/renderer/state/experiments/liveDraft';
import { SWEEP_PRESETS, sweepFor } from '../../src/renderer/state/experiments/sweepPresets';
import { FIRST_SETTINGS, type ClusterSettings } from '../../src/shared/cluster/settings';
import { parsePlaces } from '../../src/shared/delays/placesText';
import { adviceRequestSchema, DEFAULT_GOAL } from '../../src/shared/predict/adviceRequest';
import { timeoutsOf } from '../../src/shared/predict/timeouts';
import { clusterQuestion } from '../../src/shared/predict/adviceInputs';
import { cellExperiments } from '../../src/shared/sweep/grid';
import { sweepSchema } from '../../src/shared/sweep/sweep';
import { usualSettings } from '../../src/shared/systems/measured';
import { computeAdvice } from '../../src/tools/advisor/computeAdvice';
import { describeExperiment, describeCluster } from '../../src/shared/predict/description';
import { adviceEnvironmentOf } from '../../src/shared/predict/adviceEnvironment';

const live = (change: Partial<ClusterSettings>): ClusterSettings => ({ ...FIRST_SETTINGS, ...change });
const REGIONS = parsePlaces('us-east+london+singapore');
const LAN = live({ nodes: 3, latency: { kind: 'fixed', ms: 0.3 } });
const THREE_REGIONS = live({ places: REGIONS, preVote: true, checkQuorum: true });
const CLUSTERS = Object.entries({
  'the default cluster': FIRST_SETTINGS,
  'a LAN': LAN,
  'three regions': THREE_REGIONS,
  'jitter and loss': live({ latency: { kind: 'uniform', minMs: 12, maxMs: 18 }, loss: 0.07 }),
  'jitter within sites only': live({ places: REGIONS, latency: { kind: 'normal', meanMs: 1, sdMs: 0.3 } }),
  'three sites of one node': live({ nodes: 3, places: REGIONS }),
  'pinged links': live({ latency: { kind: 'empirical', samplesMs: [1, 2, 2, 3, 40] } }),
  'a disk from fio': live({ persist: { kind: 'histogram', buckets: [{ fromMs: 2, toMs: 30, count: 900 }] } }),
  'logs in memory': live({ durability: 'memory', clientLoadPerSecond: 0 }),
  'closed-loop clients with leases': live({ clientLoadPerSecond: 0, clients: 8, leaseReads: true }),
  'TCP and blocking writes': live({ transport: 'tcp', blockingWrites: true, loss: 0.01 }),
  'both traits ruled out': live({ transport: 'udp', blockingWrites: false }),
  'long timeouts': live({ electionTimeoutMinMs: 20_000, electionTimeoutMaxMs: 33_000, heartbeatMs: 100 }),
});

function adviceRequest(settings: ClusterSettings) {
  const environment = adviceEnvironmentOf(describeCluster(settings));
  return adviceRequestSchema.parse({
    goal: DEFAULT_GOAL,
    environment,
    current: timeoutsOf(settings),
    seed: 1,
  });
}

/** Returns the cell of a new sweep that has the cluster's own range. */
function ownCell(settings: ClusterSettings) {
  const { sweep, problem } = readDraft(withLive(NEW_SWEEP, settings));
  expect(problem).toBeNull();
  return cellExperiments(sweep!).find(
    (cell) => cell!.cluster.electionTimeoutMaxMs === settings.electionTimeoutMaxMs,
  )!;
}

describe.each(CLUSTERS)('with %s on Live', (_, settings) => {
  const [environment, current] = [adviceEnvironmentOf(describeCluster(settings)), timeoutsOf(settings)];

  it('a new sweep has a cell that simulates what Live predicts', () => {
    const cluster = describeExperiment(ownCell(settings));
    // A simulation has no leases and a limited load. Neither changes a failover, and the form says so.
    const simulable = { ...environment, leasesOnly: undefined, writesPerSecond: undefined };
    expect(adviceEnvironmentOf(cluster)).toEqual(simulable);
    expect(timeoutsOf(cluster)).toEqual(current);
  });

  it('every prepared question is a valid sweep with Live’s write time and options', () => {
    const bases = SWEEP_PRESETS.map((preset) => sweepSchema.parse(sweepFor(preset, settings)).base);
    const { persist, preVote, checkQuorum, nodes } = environment;
    // Leases equal CheckQuorum only after a crash.
    const taken = bases.map(({ failure }) => ({
      environment: { persist },
      cluster: { nodes, preVote, checkQuorum: failure ? settings.checkQuorum : checkQuorum },
    }));
    expect(bases).toMatchObject(taken);
  });
});

it.each([
  ['a LAN', LAN],
  ['three regions', THREE_REGIONS],
])('%s: Live and advise give one range and rate, and a new sweep agrees', (_, settings) => {
  const { trade, current, recommended } = recommendRange(clusterQuestion(describeCluster(settings)));
  expect(computeAdvice(adviceRequest(settings))).toMatchObject({ trade, current, recommended });

  const trials = 4000;
  const experiment = { ...ownCell(settings), trials };
  const splits = [...simulateTrials({ experiment })].filter(({ trial }) => trial.splitTerms > 0).length;
  const rate = shownFigures(describeCluster(settings)).splitVotes;
  // Three standard deviations of the sweep's sample.
  expect(Math.abs(splits / trials - rate)).toBeLessThan(3 * Math.sqrt((rate * (1 - rate)) / trials));
});

it('a new sweep keeps Live’s ranges per node as a condition, and the questions leave them out', () => {
  const nodeTimeouts = [{ node: 1, range: { minMs: 100, maxMs: 140 } }];
  const settings = live({ nodeTimeouts });
  expect(ownCell(settings).conditions.nodeTimeouts).toEqual(nodeTimeouts);
  expect(sweepSchema.parse(sweepFor(SWEEP_PRESETS[0]!, settings)).base.conditions.nodeTimeouts).toEqual([]);
});

it.each(['etcd', 'nats', 'ovsdb'] as const)('a new sweep measures %s if Live runs it', (system) => {
  const cluster = { ...usualSettings(system), latency: LAN.latency };
  expect(readDraft(withLive(NEW_SWEEP, { ...cluster, system })).sweep?.base).toMatchObject({
    system,
    engine: 'processes',
    cluster,
    environment: { persist: { ms: 0 } },
  });
});

it('Live’s prediction for etcd allows for a stated disk', () => {
  const cluster = { ...usualSettings('etcd'), latency: LAN.latency, system: 'etcd' } as const;
  const medianMs = (persist) => forecastFor(describeCluster({ ...cluster, persist })).usual!.p50DowntimeMs!;
  // An election waits for at least one write.
  expect(medianMs({ kind: 'fixed', ms: 50 }) - medianMs(null)).toBeGreaterThan(50);
});
