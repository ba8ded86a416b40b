import type { ClientStatus } from './expectation';
import type { Question } from './scenario';

/** How far a scenario is, for people to read. */

export interface Check {
  /** "C's log is 1 1 2". */
  readonly expected: string;
  /** What was found instead, or at last; null where it is as expected. */
  readonly found: string | null;
}

export interface StepProgress {
  readonly say: string;
  readonly predict?: Question;
  /** What is done, in words, in order. */
  readonly done: readonly string[];
  /** `ahead` · `running`: it acts, or waits for what is expected · `held`: all was as expected · `failed`. */
  readonly state: 'ahead' | 'running' | 'held' | 'failed';
  readonly checks: readonly Check[];
  /** An action that was impossible, in a sentence. */
  readonly problem: string | null;
}

export interface ScenarioProgress {
  readonly name: string;
  readonly about: string;
  readonly steps: readonly StepProgress[];
  /** What the steps' clients have sent, oldest first, and heard so far. */
  readonly commands: readonly { readonly text: string; readonly status: ClientStatus }[];
  /** Null while there are steps ahead. */
  readonly verdict: 'held' | 'failed' | null;
}

/** The scenario that is open in the windows. */
export interface OpenScenarioState extends ScenarioProgress {
  /** Its id in the list; null for a file from elsewhere. */
  readonly id: string | null;
  /** While a new cluster starts and repeats earlier steps: how many. Else null. */
  readonly replaying: number | null;
  /** The user controls the cluster, and no step runs. */
  readonly takenOver: boolean;
  /** The user has controlled this cluster, so later steps may fail. */
  readonly modified: boolean;
  /** The user took over in the middle of a step, so the steps cannot go on with this cluster. */
  readonly interrupted: boolean;
}

export function completedSteps({ steps }: ScenarioProgress): number {
  return steps.filter(({ state }) => state === 'held').length;
}
