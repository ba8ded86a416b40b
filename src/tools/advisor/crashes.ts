import type { AdviceEnvironment } from '../../shared/predict/advice';
import type { NodeId } from '../../shared/basics/ids';
import { experimentSchema, type Experiment } from '../../shared/experiment/experiment';
import { DEFAULT_SETTINGS, type Timing } from '../../shared/cluster/settings';

/** Time limit of a simulated failover, in multiples of the maximum election timeout. */
const LONGEST_IN_TIMEOUTS = 60;

interface CrashRun {
  readonly trials: number;
  readonly seed: number;
}

/** Builds a simulated leader-crash experiment. `leader` is the node that leads before each crash; default: any. */
export function crashExperiment(
  timing: Pick<Timing, 'electionTimeoutMinMs' | 'electionTimeoutMaxMs' | 'heartbeatMs'>,
  { nodes, latency, places, persist, loss, preVote, checkQuorum }: AdviceEnvironment,
  run: CrashRun,
  leader?: NodeId,
): Experiment {
  return experimentSchema.parse({
    name: 'advice',
    engine: 'simulation',
    cluster: { ...DEFAULT_SETTINGS, ...timing, nodes, latency, places, loss, preVote, checkQuorum },
    environment: { persist },
    conditions: { leader },
    ...run,
    trialCapMs: Math.min(3_600_000, Math.max(1000, LONGEST_IN_TIMEOUTS * timing.electionTimeoutMaxMs)),
  });
}
