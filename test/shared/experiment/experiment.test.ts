import { describe, expect, it } from 'vitest';
import { EXPERIMENT_KINDS } from '../../../src/shared/experiment/experimentKinds';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { parsePlaces } from '../../../src/shared/delays/placesText';

const withLoad = { ...DEFAULT_SETTINGS, clientLoadPerSecond: 50 };

function problemsOf(given: object): string[] {
  const parsed = experimentSchema.safeParse(given);
  return parsed.success
    ? []
    : parsed.error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`);
}

describe('an experiment', () => {
  it.each(EXPERIMENT_KINDS)('of kind %s gets its defaults from parsing, which is idempotent', (kind) => {
    const experiment = experimentSchema.parse({ kind, cluster: withLoad });
    expect(experiment.name).toBe(kind);
    expect(experimentSchema.parse(experiment)).toEqual(experiment);
  });

  it('has an outage and an observation time only if its kind uses them', () => {
    const lengths = (kind: string): unknown => {
      const { outageMs, observeMs } = experimentSchema.parse({ kind, cluster: withLoad });
      return [outageMs, observeMs];
    };
    expect(lengths('leader-crash')).toEqual([null, null]);
    expect(lengths('leader-pause')).toEqual([1000, null]);
    expect(lengths('steady')).toEqual([null, 10_000]);
  });

  it('may have bursts of loss on real nodes, too', () => {
    const lossBursts = { meanGapMs: 1000, meanLengthMs: 20 };
    const { engine, environment } = experimentSchema.parse({ environment: { lossBursts } });
    expect(engine).toBe('processes');
    expect(environment.lossBursts).toEqual({ ...lossBursts, loss: 1 });
  });

  it.each<[object, string]>([
    [{ outageMs: 500 }, 'outageMs: leader-crash has no outage: this applies only to leader-partition'],
    [{ kind: 'leader-pause', observeMs: 500 }, 'observeMs: a leader-pause trial ends with recovery'],
    [{ kind: 'leader-pause', outageMs: 500, trialCapMs: 400 }, 'outageMs: the outage must end before'],
    [{ kind: 'leader-pause', trialCapMs: 400 }, 'trialCapMs: the outage must end before'],
    [{ kind: 'cold-start', crash: 'pause' }, 'crash: applies only to leader-crash'],
    [
      { kind: 'cold-start', conditions: { synchronisedHeartbeat: false } },
      'conditions.synchronisedHeartbeat: cold-start has no synchronised heartbeat',
    ],
    [
      { kind: 'steady', conditions: { crashOffset: 0.5 } },
      'conditions.crashOffset: steady has no heartbeat offset',
    ],
    [
      { environment: { ownLatency: { kind: 'fixed', ms: 1 } } },
      'environment: base latency, processing delay, timer noise',
    ],
    [
      { environment: { extraEntries: [1, 2] } },
      'environment.extraEntries: real nodes get these entries from their leader: the first number must be the largest',
    ],
    [
      { kind: 'cold-start', environment: { extraEntries: [1] } },
      'environment.extraEntries: real nodes get these entries from their leader: use leader-crash',
    ],
    [
      { cluster: withLoad, environment: { extraEntries: [1] } },
      'environment.extraEntries: a working leader makes all logs equal',
    ],
    [{ kind: 'workload' }, 'cluster.clientLoadPerSecond: a workload needs clients'],
    [{ cluster: { ...withLoad, clients: 5 } }, 'cluster.clients: use either'],
    [
      { engine: 'simulation', cluster: { ...DEFAULT_SETTINGS, clients: 5 } },
      'cluster.clients: this needs engine: processes, because commands use no CPU time in a simulation',
    ],
    [
      { conditions: { nodeTimeouts: [{ node: 6, range: { minMs: 10, maxMs: 20 } }] } },
      'conditions.nodeTimeouts.0.node: the cluster has nodes 1 to 5',
    ],
    [{ conditions: { leader: 6 } }, 'conditions.leader: the cluster has nodes 1 to 5'],
    [
      { cluster: { ...DEFAULT_SETTINGS, nodes: 2, places: parsePlaces('a+b+c@1') } },
      'cluster.places.sites: there are more sites than nodes',
    ],
    [
      { cluster: { ...DEFAULT_SETTINGS, places: parsePlaces('london+mars') } },
      'cluster.places.roundTrips: there is no round trip between london and mars',
    ],
    [{ conditions: { down: [2, 6] } }, 'conditions.down.1: the cluster has nodes 1 to 5'],
    [
      { conditions: { links: [{ from: 6, to: 1 }] } },
      'conditions.links.0.from: the cluster has nodes 1 to 5',
    ],
    [
      { engine: 'simulation', conditions: { leader: 2, down: [2] } },
      'conditions.leader: node 2 is down or cut off from a majority, so it cannot be the leader',
    ],
    [
      { kind: 'cold-start', conditions: { leader: 2 } },
      'conditions.leader: there is no leader before a cold start',
    ],
    [
      { conditions: { timeline: [{ atMs: 0, action: { type: 'cut', from: 'leader', to: 7 } }] } },
      'conditions.timeline.0.action: the cluster has nodes 1 to 5',
    ],
    [
      { kind: 'steady', observeMs: 500, conditions: { timeline: [{ atMs: 500, action: { type: 'heal' } }] } },
      'conditions.timeline.0.atMs: the trial ends after 500 ms',
    ],
    [
      { conditions: { candidateTimeout: { minMs: 3, maxMs: 2 } } },
      'conditions.candidateTimeout.maxMs: the minimum must not exceed',
    ],
    [
      { conditions: { crashOffset: 'late' } },
      'conditions.crashOffset: "uniform", or a fraction of the heartbeat interval from 0 to 1',
    ],
  ])('is refused with an explanation of conflicting settings: %j', (given, start) => {
    expect(problemsOf(given)).toHaveLength(1);
    expect(problemsOf(given)[0]).toContain(start);
  });
});
