import { isDeepStrictEqual } from 'node:util';
import { percentTick, rangeInWords } from '../../shared/basics/format';
import { isSameLoad, loadInFull, loadShape } from '../../shared/cluster/load';
import { nodeTimeoutsInShort } from '../../shared/cluster/nodeTimeouts';
import { TUNABLE, type ClusterSettings, type TunableKey } from '../../shared/cluster/settings';
import { delayInWords } from '../../shared/delays/delayWords';
import { placesInWords } from '../../shared/delays/placesText';

/** A description of a change: a sentence for the event log and a short marker for charts. */
export interface Change {
  readonly text: string;
  readonly marker: string;
}

/** A setting of a running cluster as users know it, which can span several keys. */
interface Tunable {
  readonly name: string;
  /** Formats the setting's value. The text is rounded or summarised, so different values can look the same. */
  readonly inWords: (settings: ClusterSettings) => string;
}

const TIMEOUT: Tunable = { name: 'election timeout', inWords: rangeInWords };
const LOAD: Tunable = { name: 'client load', inWords: loadInFull };

/** The description of each tunable key. The type makes a key without an entry a compile error. */
const TUNABLES: Readonly<Record<TunableKey, Tunable>> = {
  electionTimeoutMinMs: TIMEOUT,
  electionTimeoutMaxMs: TIMEOUT,
  nodeTimeouts: {
    name: 'ranges per node',
    inWords: ({ nodeTimeouts }) => nodeTimeoutsInShort(nodeTimeouts ?? []) || 'none',
  },
  heartbeatMs: { name: 'heartbeat', inWords: ({ heartbeatMs }) => `${heartbeatMs} ms` },
  latency: { name: 'latency', inWords: ({ latency }) => delayInWords(latency) },
  places: { name: 'sites', inWords: ({ places }) => (places ? placesInWords(places) : 'none') },
  loss: { name: 'loss', inWords: ({ loss }) => percentTick(loss) },
  preVote: { name: 'PreVote', inWords: ({ preVote }) => onOff(preVote) },
  checkQuorum: { name: 'CheckQuorum', inWords: ({ checkQuorum }) => onOff(checkQuorum) },
  clientLoadPerSecond: LOAD,
  arrivals: LOAD,
  clients: LOAD,
  valueBytes: LOAD,
  reads: LOAD,
  leaseReads: LOAD,
  keySkew: LOAD,
};

/** Describes the differences between two sets of cluster settings. Returns null if no tunable setting differs. */
export function changeBetween(before: ClusterSettings, after: ClusterSettings): Change | null {
  const differs = (key: TunableKey): boolean =>
    key in loadShape
      ? !isSameLoad(before, after)
      : !isDeepStrictEqual(before[key] ?? null, after[key] ?? null);
  const differing = new Set(TUNABLE.filter(differs).map((key) => TUNABLES[key]));
  const changed = [...new Set(Object.values(TUNABLES))].filter((tunable) => differing.has(tunable));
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

function onOff(on: boolean): string {
  return on ? 'on' : 'off';
}
