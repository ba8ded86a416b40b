import { isNotable, stepInWords, stepsOf, type Step } from '../../state/cluster/steps';
import type { TracedDisturbance, TrialTrace } from '../../../shared/results/trace';
import { capitalised } from '../../basics/format';

/** What one goes through in a trial, one after another: votes, new roles, and what was done to the cluster. */
export type TimelineEvent = Step | { readonly atMs: number; readonly disturbance: TracedDisturbance };

/** In order of time. */
export function eventsOf({ messages, facts, disturbances }: TrialTrace): readonly TimelineEvent[] {
  const steps = stepsOf(messages, facts).filter(isNotable);
  const done = disturbances.map((disturbance) => ({ atMs: disturbance.atMs, disturbance }));
  return [...done, ...steps].sort((a, b) => a.atMs - b.atMs);
}

export function eventInWords(event: TimelineEvent, trace: TrialTrace): string {
  return 'disturbance' in event ? capitalised(event.disturbance.text) : stepInWords(event, trace.facts);
}
