import type { ClientStatus } from './expectation';
import type { Question } from './scenario';

export interface Check {
  /** The expectation as text, such as "C's log is 1 1 2". */
  readonly expected: string;
  /** The most recently observed state as text, or null if it matches the expectation. */
  readonly found: string | null;
}

export interface StepProgress {
  readonly say: string;
  readonly cue?: string;
  readonly predict?: Question;
  /** Descriptions of the step's actions, in order. */
  readonly done: readonly string[];
  /** The step's state: `ahead` (not started), `running`, `held` (all expectations met) or `failed`. */
  readonly state: 'ahead' | 'running' | 'held' | 'failed';
  readonly checks: readonly Check[];
  /** A message explaining why one of the step's actions could not be performed, or null. */
  readonly problem: string | null;
}

export interface ScenarioProgress {
  readonly name: string;
  readonly about: string;
  readonly steps: readonly StepProgress[];
  /** The client commands that the steps have sent, oldest first, each with its current status. */
  readonly commands: readonly { readonly text: string; readonly status: ClientStatus }[];
  /** The scenario's overall result, or null until it has finished. */
  readonly verdict: 'held' | 'failed' | null;
}

export interface OpenScenarioState extends ScenarioProgress {
  /** The scenario's id in the scenario list, or null for a file opened from elsewhere. */
  readonly id: string | null;
  /** Number of earlier steps being replayed on a new cluster, or null if no replay is in progress. */
  readonly replaying: number | null;
  /** Whether the user has manual control of the cluster, in which case no step runs. */
  readonly takenOver: boolean;
  /** Whether the user has controlled this cluster manually at some point, so that later steps may fail. */
  readonly modified: boolean;
  /** Whether the user took control in the middle of a step, so that the scenario cannot continue on this cluster. */
  readonly interrupted: boolean;
}

export function completedSteps({ steps }: ScenarioProgress): number {
  return steps.filter(({ state }) => state === 'held').length;
}
