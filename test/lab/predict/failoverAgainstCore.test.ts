// @module-tag slow
import { describe, expect, it } from 'vitest';
import { coreCrashes, needsCore } from '../../../src/lab/predict/failovers/coreCrashes';
import { crashExperiment } from '../../../src/lab/predict/failovers/crashExperiment';
import { predictedCrashes } from '../../../src/lab/predict/shownFigures';
import { kolmogorovSmirnov } from '../../../src/lab/statistics/kolmogorovSmirnov';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { parseDistribution } from '../../../src/shared/delays/distribution';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { describeCluster } from '../../../src/shared/predict/description';
import { sampleOf } from '../../../src/lab/predict/clusterModel';

const delay = (text) => parseDistribution(String(text));
const GUARDED = { preVote: true, checkQuorum: true };
const TCP = { transport: 'tcp' };
const BLOCKING = { blockingWrites: true, persist: delay('lognormal:12:0.8') };
const JITTERY = delay('lognormal:20:0.5');
const LONG_TAIL = {
  electionTimeoutMinMs: 400,
  electionTimeoutMaxMs: 800,
  heartbeatMs: 150,
  loss: 0.1,
  latency: delay('uniform:0:27+33%:uniform:200:2200'),
};

const clusterWith = (changes) => describeCluster({ ...DEFAULT_SETTINGS, latency: delay(15), ...changes });

describe('the failover model is within 5% of the Raft core at p50 and p99', () => {
  it.each<[string, number, object]>([
    ['by default', 6000, {}],
    ['with PreVote and CheckQuorum', 6000, GUARDED],
    ['with five nodes whose timeout is near the round trip', 20_000, { latency: delay(80) }],
    ['with three nodes whose timeout is near the round trip', 20_000, { nodes: 3, latency: delay(80) }],
    ['with CheckQuorum near the round trip', 10_000, { latency: delay(70), persist: delay(5), ...GUARDED }],
    ['with slow writes', 10_000, { nodes: 3, latency: delay(2), persist: delay(50), ...GUARDED }],
    ['with a long tail of writes', 15_000, { persist: delay('lognormal:20:1') }],
    ['with loss among three nodes', 30_000, { nodes: 3, latency: delay(0.5), loss: 0.1 }],
    ['with heavy loss', 15_000, { loss: 0.25 }],
    ['with a long tail of delays', 10_000, LONG_TAIL],
    ['with late timers', 6000, { timerNoise: delay('exponential:30') }],
    ['with timers that fire on a tick', 15_000, { nodes: 3, timerQuantumMs: 75 }],
    ['with a range for candidates', 15_000, { nodes: 3, candidateTimeout: { minMs: 40, maxMs: 90 } }],
    ['with a bare majority', 10_000, { nodes: 7, down: [1, 4] }],
    ['in New York, New York and London', 15_000, { nodes: 3, places: parsePlaces('ny+ny+london@30') }],
    ['with client load', 4000, { clientLoadPerSecond: 20 }],
    ['with client load and loss', 8000, { nodes: 3, clientLoadPerSecond: 20, loss: 0.05 }],
    ['over TCP with loss', 15_000, { ...TCP, loss: 0.05 }],
    ['over TCP with loss among three nodes', 30_000, { ...TCP, nodes: 3, latency: delay(0.5), loss: 0.1 }],
    ['over TCP with loss, PreVote and CheckQuorum', 15_000, { ...TCP, ...GUARDED, nodes: 3, loss: 0.03 }],
    ['over TCP with jitter and PreVote', 15_000, { ...TCP, nodes: 3, preVote: true, latency: JITTERY }],
    ['over TCP with a long tail of delays', 10_000, { ...TCP, latency: delay('10+5%:exponential:100') }],
    ['over TCP with client load and loss', 8000, { ...TCP, nodes: 3, clientLoadPerSecond: 20, loss: 0.05 }],
    ['with blocking writes', 10_000, { ...BLOCKING, persist: delay('lognormal:20:1') }],
    ['with slow blocking writes', 10_000, { ...BLOCKING, ...GUARDED, nodes: 3, persist: delay(50) }],
    ['with blocking writes under load', 20_000, { ...BLOCKING, nodes: 3, clientLoadPerSecond: 20 }],
    ['with both traits', 15_000, { ...TCP, ...BLOCKING, nodes: 3, loss: 0.02 }],
  ])('%s', (_, elections, changes) => {
    const cluster = clusterWith(changes);
    const experiment = crashExperiment(cluster, { trials: elections, seed: 3 });
    const core = coreCrashes(experiment, { elections, seed: 3, budgetEvents: Infinity });
    const size = { elections: 3 * elections, seed: 1, budgetEvents: Infinity };
    const model = sampleOf(cluster).take(size).simulated();
    const error = (read) => Math.abs(read(model.summary) / read(core.summary) - 1);

    expect(needsCore(cluster)).toBe(false);
    expect(error(({ downtimeMs }) => downtimeMs.p50)).toBeLessThan(0.02);
    expect(error(({ downtimeMs }) => downtimeMs.p99)).toBeLessThan(0.05);
    expect(error(({ termsUsed }) => termsUsed.mean)).toBeLessThan(0.03);
    expect(kolmogorovSmirnov(model.downtimesMs, core.downtimesMs)!.distance).toBeLessThan(0.035);
    for (const rate of ['splitVoteRate', 'firstTermSplitRate'] as const) {
      const { low, high, value } = core.summary[rate];
      expect(Math.abs(model.summary[rate].value! - value!), rate).toBeLessThan(high - low);
    }
  });
});

it('the model ends if every write would depose the leader before its crash', () => {
  const timing = { electionTimeoutMinMs: 10, electionTimeoutMaxMs: 20, heartbeatMs: 5, latency: delay(1) };
  const cluster = clusterWith({
    ...timing,
    blockingWrites: true,
    persist: delay(5000),
    clientLoadPerSecond: 200,
  });
  expect(predictedCrashes(cluster, { elections: 20, seed: 1 }).summary.capped).toBe(20);
});

it('a prediction comes from the Raft core where lost commands decide the election', () => {
  const cluster = clusterWith({ clientLoadPerSecond: 200, loss: 0.1 });
  const size = { elections: 100, seed: 1 };
  const core = coreCrashes(crashExperiment(cluster, { trials: 100, seed: 1 }), size);
  expect(predictedCrashes(cluster, size)).toEqual(core);
});
