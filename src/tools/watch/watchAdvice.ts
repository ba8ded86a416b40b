import type { MemberPause } from './etcdPauses';
import type { Watched } from './watchEtcd';
import { duration, plural } from '../../shared/basics/format';
import { MAX_NODES } from '../../shared/basics/ids';
import { MS_PER_DAY } from '../../shared/basics/quantity';
import type { AdviseCommand } from '../../shared/contract/watching';
import { delayOfSamples, formatDistribution } from '../../shared/delays/distribution';
import { MAX_STALLS_PER_DAY, MAX_WRITES_PER_SECOND } from '../../shared/cluster/machineSettings';
import { MAX_ELECTIONS_PER_DAY } from '../../shared/predict/evidence';

interface Part {
  readonly flags: readonly string[];
  readonly notes: readonly string[];
}

const MIN_NODES = 3;
/** Uptime after which etcd's round-trip average is trusted. It starts at 0 and takes about two minutes to converge. */
const ROUND_TRIP_SETTLED_MS = 5 * 60_000;

const EXCLUSIONS: Readonly<Record<NonNullable<MemberPause['excluded']>, string>> = {
  'all-members': 'all members were silent at once, which points to the network of this machine',
  'slow-sync': 'the member also had a WAL sync that long, which --persist counts',
};

export function adviseCommandOf(watched: Watched): AdviseCommand {
  const parts = [configuration, nodes, roundTrip, disk, stalls, elections].map((part) => part(watched));
  return {
    command: ['raft-lab advise --for etcd', ...parts.flatMap(({ flags }) => flags)].join(' '),
    notes: [...parts.flatMap(({ notes }) => notes), ...watched.environment.notes],
  };
}

export function electionsSeen({ events }: Watched): number {
  return events.filter(({ type }) => type === 'elected').length;
}

export function respondingMembers({ endpoints }: Watched): number {
  return new Set(endpoints.flatMap(({ id }) => id ?? [])).size;
}

function configuration({ endpoints }: Watched): Part {
  const [oldest] = endpoints
    .flatMap(({ version }) => version ?? [])
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const present = oldest === undefined ? [] : [`etcd:${oldest}`];
  const example = [...present, 'election-timeout=5000 heartbeat-interval=500 pre-vote=true'].join(' ');
  return {
    flags: present.map((version) => `--present ${version}`),
    notes: [
      `watch cannot see your timeouts or PreVote, so etcd's defaults are assumed. If yours differ, put them in --present, as in "${example}".`,
    ],
  };
}

function nodes({ environment: { members } }: Watched): Part {
  const given = Math.min(MAX_NODES, Math.max(MIN_NODES, members));
  return {
    flags: [`--nodes ${given}`],
    notes: given === members ? [] : [`--nodes ${given} is the supported size closest to ${members}.`],
  };
}

function roundTrip({ environment: { roundTripMs, leaderChanges } }: Watched): Part {
  if (roundTripMs === null)
    return { flags: [], notes: ['No round trip was reported, so the advisor assumes one.'] };
  const isEarly = (leaderChanges?.uptimeMs ?? Infinity) < ROUND_TRIP_SETTLED_MS;
  const flaws = isEarly ? 'hides spikes and is too low in the first minutes after startup' : 'hides spikes';
  return {
    flags: [`--round-trip ${roundTripMs}`],
    notes: [
      `etcd's round trip is a smoothed average that ${flaws}. Prefer --latency empirical:FILE with ping output.`,
    ],
  };
}

function disk({ environment: { persist, syncsPerSecond } }: Watched): Part {
  if (persist === null)
    return { flags: [], notes: ['No WAL syncs were reported, so the advisor assumes a fast disk.'] };
  const flags = [`--persist ${formatDistribution(persist)}`];
  if (syncsPerSecond === null)
    return { flags, notes: ['No uptime was reported, so the advisor assumes a write rate.'] };
  return { flags: [...flags, `--write-rate ${Math.min(MAX_WRITES_PER_SECOND, syncsPerSecond)}`], notes: [] };
}

function stalls(watched: Watched): Part {
  const { pauses, watchedMs } = watched;
  const notes = Object.entries(EXCLUSIONS).flatMap(([reason, why]) => {
    const { length } = pauses.filter(({ excluded }) => excluded === reason);
    return length === 0 ? [] : `${plural(length, 'pause')} excluded: ${why}.`;
  });
  const lengthsMs = pauses.filter(({ excluded }) => excluded === null).map(({ ms }) => ms);
  if (lengthsMs.length === 0) return { flags: [], notes };
  const perDay = dailyRate(lengthsMs.length, watchedMs * respondingMembers(watched), MAX_STALLS_PER_DAY);
  return {
    flags: [`--stall ${formatDistribution(delayOfSamples(lengthsMs))}`, `--stalls-per-day ${perDay}`],
    notes: [
      `--stalls-per-day extrapolates ${plural(lengthsMs.length, 'pause')} in ${duration(watchedMs, 'coarse')}, and assumes that the member was at fault, not the network to it.`,
      ...notes,
    ],
  };
}

/**
 * Builds the election-rate flags of the `advise` command. Prefers the count since startup if it covers more time,
 * unless the watch saw a higher rate and more elections than a rolling restart causes: a long quiet uptime would hide
 * recent trouble.
 */
function elections(watched: Watched): Part {
  const { members, leaderChanges } = watched.environment;
  const inWatch = {
    count: Math.max(electionsSeen(watched), leaderChanges?.whileWatching ?? 0),
    ms: watched.watchedMs,
    when: 'while watching',
  };
  const sinceStartup = leaderChanges && {
    count: Math.max(leaderChanges.sinceStartup, inWatch.count),
    ms: leaderChanges.uptimeMs,
    when: 'since startup',
  };
  const usesWatch =
    sinceStartup === null ||
    sinceStartup.ms < inWatch.ms ||
    (inWatch.count > members && inWatch.count / inWatch.ms > sinceStartup.count / sinceStartup.ms);
  const { count, ms, when } = usesWatch ? inWatch : sinceStartup;
  const seconds = Math.max(1, Math.round(ms / 1000));
  const notes: string[] = [];
  if (count > 0) {
    notes.push(
      `--elections-per-day assumes that the ${plural(count, 'leader change')} ${when} had no planned cause. Lower it for restarts and move-leader.`,
    );
  }
  if (watched.stillWaitingMs !== null)
    notes.push('No leader was seen at the end. If that lasts, check that a majority of members is up.');
  return {
    flags: [
      `--elections-per-day ${dailyRate(count, seconds * 1000, MAX_ELECTIONS_PER_DAY)}`,
      `--observed-for ${seconds}s`,
    ],
    notes,
  };
}

function dailyRate(count: number, ms: number, most: number): number {
  return Math.min(most, Number(((count * MS_PER_DAY) / ms).toPrecision(4)));
}
