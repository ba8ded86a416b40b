import { isDeepStrictEqual } from 'node:util';
import { percentTick, rangeInWords, threeDigits } from '../../shared/basics/format';
import { isSameLoad, loadInFull, loadShape } from '../../shared/cluster/load';
import { nodeTimeoutsInShort } from '../../shared/cluster/nodeTimeouts';
import { TUNABLE, type ClusterSettings, type TunableKey } from '../../shared/cluster/settings';
import { delayInShort, delayInWords } from '../../shared/delays/delayWords';

/** A description of a change: a sentence for the event log and a short marker for charts. */
export interface Change {
  readonly text: string;
  readonly marker: string;
}

/** A setting of a running cluster as users know it, which can span several keys. */
interface Tunable {
  readonly name: string;
  readonly shortName?: string;
  /** Formats the setting's value. The text is rounded or summarised, so different values can look the same. */
  readonly inWords: (settings: ClusterSettings) => string;
}

/** The number of characters that fit the window's status line at a width of 1280 px. */
const LONGEST_TEXT = 140;
/** Sites whose names are longer than this together are only counted, in characters. */
const LONGEST_SITES = 50;

const TIMEOUT: Tunable = { name: 'election timeout', shortName: 'timeout', inWords: rangeInWords };
const SITES: Tunable = { name: 'sites', inWords: sitesInWords };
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
  places: SITES,
  persist: { name: 'disk write', inWords: ({ persist }) => (persist ? delayInShort(persist) : 'not stated') },
  stalls: { name: 'predicted stalls', inWords: stallsInWords },
  writesPerSecond: {
    name: 'predicted write rate',
    inWords: ({ writesPerSecond = null }) =>
      writesPerSecond === null ? 'not stated' : `${threeDigits(writesPerSecond)}/s`,
  },
  loss: { name: 'loss', inWords: ({ loss }) => percentTick(loss) },
  preVote: { name: 'PreVote', inWords: ({ preVote }) => onOff(preVote) },
  checkQuorum: { name: 'CheckQuorum', inWords: ({ checkQuorum }) => onOff(checkQuorum) },
  transport: { name: 'transport', inWords: ({ transport }) => transport?.toUpperCase() ?? 'not stated' },
  blockingWrites: {
    name: 'blocking writes',
    inWords: ({ blockingWrites = null }) => (blockingWrites === null ? 'not stated' : onOff(blockingWrites)),
  },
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
  const sentence = (clause: (tunable: Tunable) => string): string =>
    `Settings changed: ${changed.map(clause).join(', ')}`;
  const withValues = [
    sentence((tunable) => oldAndNew(tunable, before, after)),
    sentence(({ name, shortName = name, inWords }) => `${shortName} ${inWords(after)}`),
  ];
  return {
    text: withValues.find(({ length }) => length <= LONGEST_TEXT) ?? sentence(({ name }) => name),
    marker: `${first.name} ${first.inWords(after)}${more.length > 0 ? ' …' : ''}`,
  };
}

function oldAndNew(tunable: Tunable, before: ClusterSettings, after: ClusterSettings): string {
  const { name, inWords } = tunable;
  const [from, to] = [inWords(before), inWords(after)];
  if (from !== to) return `${name} ${from} → ${to}`;
  if (tunable !== SITES) return `${name} (old and new differ, but both are summarised as ${to})`;
  const hasMoved = !isDeepStrictEqual(before.places?.sites, after.places?.sites);
  return `${hasMoved ? 'placement of the nodes' : 'round trips'} (${to})`;
}

function sitesInWords({ places }: ClusterSettings): string {
  const sites = [...new Set(places?.sites)];
  const names = sites.join(', ') || 'none';
  return names.length <= LONGEST_SITES ? names : `${sites[0] ?? ''} and ${sites.length - 1} more`;
}

function stallsInWords({ stalls }: ClusterSettings): string {
  return stalls ? `${threeDigits(stalls.perDay)} per day of ${delayInShort(stalls.duration)}` : 'not stated';
}

function onOff(on: boolean): string {
  return on ? 'on' : 'off';
}
