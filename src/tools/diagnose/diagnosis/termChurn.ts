import { duration } from '../../../shared/basics/format';
import { sumOf } from '../lists';
import { termOf } from './events';
import type { LogEvent } from './member';

/** Increase in the term number that counts as repeated elections. */
const CHURN_TERMS = 3;

/** Returns the number of terms by which a higher-term message advanced its receiver, or 0 if unknown. */
export function jumpIn({ sign, line }: LogEvent): number {
  const own = /\[term: (\d+)\] received /.exec(line.text)?.[1];
  return sign.type === 'higherTerm' && sign.term !== undefined && own !== undefined
    ? sign.term - Number(own)
    : 0;
}

export const isJump = (event: LogEvent): boolean => jumpIn(event) >= CHURN_TERMS;

/**
 * Describes repeated elections ("terms rose by 13 in 2 min, from 410 to 423"), or returns null if there were few. Large
 * term jumps caused by other members' messages are no evidence of repetition, because they span an unknown time.
 *
 * @param told number of terms that need no mention, because the listed elections account for them
 */
export function churnIn(events: readonly LogEvent[], told = 0): string | null {
  const termed = events
    .flatMap((event) => ((termOf(event) ?? 0) > 0 ? [{ term: termOf(event) ?? 0, event }] : []))
    .sort((a, b) => a.term - b.term || a.event.atMs - b.event.atMs);
  const [first, last] = [termed[0], termed.at(-1)];
  if (first === undefined || last === undefined) return null;
  const jumped = sumOf(termed, ({ term, event }, place) =>
    isJump(event) ? term - (termed[place - 1]?.term ?? term) : 0,
  );
  if (last.term - first.term - jumped - told < CHURN_TERMS) return null;
  const ms = last.event.atMs - first.event.atMs;
  // A member that was away logs its old term long after the others have left it.
  const own = termed.filter(({ event }) => event.member === first.event.member);
  const isTimed = own.at(-1)?.term !== first.term && !own.some(({ event }) => isJump(event));
  const period = ms > 0 && jumped === 0 && isTimed ? ` in ${duration(ms, 'coarse')}` : '';
  return `terms rose by ${last.term - first.term}${period}, from ${first.term} to ${last.term}, so there were repeated elections`;
}
