import { isNotable, stepInWords, stepsOf, type Step } from '../../state/cluster/steps';
import type { TracedDisturbance } from '../../../shared/results/trace';
import { capitalised } from '../../basics/format';
import { STATE_NAMES } from './spanWords';
import { namesOf, type Timeline } from './timeline';

/** An event that the user can step to in a timeline, such as a vote, a role change or a disturbance. */
export type TimelineEvent = Step | { readonly atMs: number; readonly disturbance: TracedDisturbance };

/** Returns a timeline's notable events and disturbances, in time order. */
export function eventsOf({ messages, facts, disturbances }: Timeline): readonly TimelineEvent[] {
  const steps = stepsOf(messages, facts).filter(isNotable);
  const done = disturbances.map((disturbance) => ({ atMs: disturbance.atMs, disturbance }));
  return [...done, ...steps].sort((a, b) => a.atMs - b.atMs);
}

export function eventInWords(event: TimelineEvent, trace: Timeline): string {
  const nameOf = namesOf(trace);
  if ('change' in event && 'role' in event.change && 'election' in trace && trace.election.term === null)
    return `${nameOf(event.node)} becomes ${STATE_NAMES[event.change.role]}`;
  if (!('disturbance' in event)) return stepInWords(event, trace.facts, nameOf);
  const { node, text } = event.disturbance;
  return 'election' in trace && node !== null ? `${text} (${nameOf(node)})` : capitalised(text);
}
