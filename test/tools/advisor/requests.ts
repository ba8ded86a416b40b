import { ASSUMED_STALLS } from '../../../src/shared/cluster/machineSettings';
import type { SystemRequest } from '../../../src/tools/advisor/systemAdvice';
import { parseDistribution } from '../../../src/shared/delays/distribution';
import { DEFAULT_GOAL, FAILOVER_GOALS, type AdviceGoal } from '../../../src/shared/predict/adviceRequest';
import { resolveInputs, type AdviceInputs } from '../../../src/shared/predict/adviceInputs';
import type { SystemId } from '../../../src/shared/systems';

export interface Given extends AdviceInputs {
  /** Only these count as stated. */
  readonly goal?: Partial<AdviceGoal>;
  readonly present?: string;
  readonly nodes?: number;
}

export const delay = (text: string) => ({ delay: parseDistribution(text) });

export function requestFor(system: SystemId, given: Given = {}): SystemRequest {
  const { goal = {}, present, nodes = 3 } = given;
  const { conditions, evidence } = resolveInputs(given, {
    latency: parseDistribution('lognormal:0.5:0.3'),
    persist: parseDistribution('lognormal:1:0.7'),
    loss: 0,
    stalls: ASSUMED_STALLS,
  });
  return {
    system,
    present,
    goal: { ...DEFAULT_GOAL, ...goal },
    statedGoals: FAILOVER_GOALS.filter((name) => name in goal),
    environment: { nodes, ...conditions, preVote: true, checkQuorum: true },
    evidence,
    seed: 1,
  };
}
