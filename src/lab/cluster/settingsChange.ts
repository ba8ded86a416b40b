import { isDeepStrictEqual } from 'node:util';
import { percentTick } from '../../shared/basics/format';
import { isSameLoad, loadInFull } from '../../shared/cluster/load';
import type { ClusterSettings, TimeoutRange } from '../../shared/cluster/settings';
import { delayInWords } from '../../shared/delays/delayWords';
import { placesInWords } from '../../shared/delays/placesText';

/** A description of a change: a sentence for the event log and a short marker for charts. */
export interface Change {
  readonly text: string;
  readonly marker: string;
}

/** A setting that can be changed on a running cluster. */
interface Tunable {
  readonly name: string;
  readonly isSame: (a: ClusterSettings, b: ClusterSettings) => boolean;
  /** Formats the setting's value. The text is rounded or summarised, so different values can look the same. */
  readonly inWords: (settings: ClusterSettings) => string;
}

const TUNABLES: readonly Tunable[] = [
  tunable('election timeout', timeoutRangeOf, rangeInWords),
  tunable(
    'heartbeat',
    ({ heartbeatMs }) => heartbeatMs,
    (ms) => `${ms} ms`,
  ),
  tunable('latency', ({ latency }) => latency, delayInWords),
  tunable(
    'places',
    ({ places }) => places ?? null,
    (places) => (places ? placesInWords(places) : 'one site'),
  ),
  tunable('loss', ({ loss }) => loss, percentTick),
  tunable('PreVote', ({ preVote }) => preVote, onOff),
  tunable('CheckQuorum', ({ checkQuorum }) => checkQuorum, onOff),
  { name: 'client load', isSame: isSameLoad, inWords: loadInFull },
];

function tunable<T>(
  name: string,
  valueOf: (settings: ClusterSettings) => T,
  inWords: (value: T) => string,
): Tunable {
  return {
    name,
    isSame: (a, b) => isDeepStrictEqual(valueOf(a), valueOf(b)),
    inWords: (settings) => inWords(valueOf(settings)),
  };
}

/** Describes the differences between two sets of cluster settings. Returns null if no tunable setting differs. */
export function changeBetween(before: ClusterSettings, after: ClusterSettings): Change | null {
  const changed = TUNABLES.filter(({ isSame }) => !isSame(before, after));
  const [first, ...more] = changed;
  if (first === undefined) return null;
  const clauses = changed.map(({ name, inWords }) => {
    const [from, to] = [inWords(before), inWords(after)];
    return from === to
      ? `${name} (old and new differ, but both are summarised as ${to})`
      : `${name} ${from} → ${to}`;
  });
  return {
    text: `Settings changed: ${clauses.join(', ')}`,
    marker: `${first.name} ${first.inWords(after)}${more.length > 0 ? ' …' : ''}`,
  };
}

/** Formats a timeout range, e.g. "150–300 ms". */
export function rangeInWords({ minMs, maxMs }: TimeoutRange): string {
  return `${minMs}–${maxMs} ms`;
}

export function timeoutInWords(settings: ClusterSettings): string {
  return rangeInWords(timeoutRangeOf(settings));
}

function timeoutRangeOf({ electionTimeoutMinMs, electionTimeoutMaxMs }: ClusterSettings): TimeoutRange {
  return { minMs: electionTimeoutMinMs, maxMs: electionTimeoutMaxMs };
}

function onOff(on: boolean): string {
  return on ? 'on' : 'off';
}
