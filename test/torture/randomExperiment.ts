import { seededRandom } from '../../src/node/random';
import { withFast } from '../../src/shared/experiment/chargedWrites';
import { experimentSchema, type Experiment } from '../../src/shared/experiment/experiment';
import { DEFAULT_SETTINGS } from '../../src/shared/cluster/settings';
import { pick } from './pick';

/** A stream of the seed that the faults and clients of `realOrdeal` do not use. */
const SETTINGS_STREAM = 100;
const TRIALS = 12;
/** Kinds for a process per node. Fast mode supports only leader crashes. */
const KINDS = ['leader-crash', 'leader-crash', 'leader-pause', 'leader-partition', 'cold-start'] as const;

/** Draws settings for real nodes. Large values at a high rate are frequent, because only those fill a log in seconds. */
export function randomExperiment(seed: number): Experiment {
  const random = seededRandom(seed, SETTINGS_STREAM);
  const any = <T>(...among: T[]): T => pick(among, random);
  const fast = any(true, false);
  const cluster = {
    ...DEFAULT_SETTINGS,
    nodes: any(3, 3, 4, 5, 7),
    latency: { kind: 'fixed', ms: any(0, 2, 10, 25) },
    loss: any(0, 0, 0.02, 0.1),
    preVote: any(true, false),
    checkQuorum: any(true, false),
    durability: any('fsync', 'os'),
    clientLoadPerSecond: any(20, 200, 500, 500),
    valueBytes: any(0, 1000, 8000, 8000),
    reads: any(0, 0, 0.5),
    leaseReads: any(true, false),
  };
  const kind = fast ? 'leader-crash' : any(...KINDS);
  const experiment = experimentSchema.parse({ kind, fast, cluster, seed, trials: TRIALS });
  return fast && random() < 0.75 ? withFast(experiment, true) : experiment;
}
