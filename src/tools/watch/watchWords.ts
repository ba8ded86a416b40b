import { duration, plural, UNKNOWN } from '../../shared/basics/format';
import type { WatchEntry, WatchSummary } from '../../shared/contract/watching';
import { MIN_PAUSE_MS, type Pause } from './etcdPauses';
import { UNKNOWN_LEADER } from './leadershipWatch';
import { optionName } from './optionNames';
import { electionsSeen, respondingMembers } from './watchAdvice';
import type { TimedEvent, Watched, WatchedEndpoint } from './watchEtcd';

export const unwatchedMembersInWords = (): string =>
  `List all members in ${optionName('endpoints')}, or use ${optionName('cluster')}: the loss of an unwatched leader is seen one or two election timeouts late.`;

export function entryOfEvent(event: TimedEvent): WatchEntry {
  const member = event.leader === UNKNOWN_LEADER ? 'an unidentified member' : event.leader;
  return {
    type: event.type,
    atMs: Date.parse(event.at),
    member,
    term: 'term' in event ? event.term : null,
    ms: 'waitedMs' in event ? event.waitedMs : null,
    text: eventInWords(event, member),
  };
}

export function entryOfPause(member: string, { startMs, ms }: Pause): WatchEntry {
  const text = `${member} did not respond for ${duration(ms, 'rough')}`;
  return { type: 'pause', atMs: startMs, member, term: null, ms, text };
}

function eventInWords(event: TimedEvent, leader: string): string {
  const leads = 'term' in event && event.term !== null ? `leads term ${event.term}` : 'leads';
  switch (event.type) {
    case 'leads':
      return `${leader} ${leads}`;
    case 'lost':
      return `${leader} is no longer seen as leader`;
    case 'elected':
      return `${leader} ${leads}: elected ${duration(event.waitedMs, 'rough')} after a leader was last seen`;
    case 'back':
      return `${leader} is seen as leader again after ${duration(event.waitedMs, 'rough')}`;
  }
}

export function sourceInWords(
  { endpoint, source, problem }: WatchedEndpoint,
  metricsEveryMs: number,
): string {
  switch (source) {
    case 'status':
      return `${endpoint}: reading its status.`;
    case 'metrics':
      return `${endpoint}: no status (${problem ?? UNKNOWN}). Reading /metrics every ${metricsEveryMs} ms instead.`;
    case null:
      return `${endpoint}: cannot be read (${problem ?? UNKNOWN}). It will be watched as soon as it responds.`;
  }
}

export function watchedRows(watched: Watched): WatchSummary['rows'] {
  const { members, roundTripMs, fsyncMs, fsyncP99Ms, syncsPerSecond, leaderChanges } = watched.environment;
  const responding = respondingMembers(watched);
  const share = responding < members ? `${responding} of ${members} members` : plural(responding, 'member');
  const syncRate = syncsPerSecond === null ? '' : ` · ${syncsPerSecond} per second per member`;
  return [
    ['Watched', `${share} for ${duration(watched.watchedMs, 'coarse')}`],
    ...sourcesInWords(watched).map((source, i) => [i === 0 ? 'Source' : '', source] as const),
    ['Elections', String(electionsSeen(watched))],
    ['Leader seen', gapsInWords(watched)],
    ['Pauses', pausesInWords(watched)],
    [
      'Leader changes',
      leaderChanges === null
        ? UNKNOWN
        : `${leaderChanges.sinceStartup} since startup, ${duration(leaderChanges.uptimeMs, 'coarse')} ago`,
    ],
    ['Round trip, ms', roundTripMs === null ? UNKNOWN : `p50 ${roundTripMs} (smoothed)`],
    ['WAL sync, ms', fsyncMs === null ? UNKNOWN : `p50 ${fsyncMs} · p99 ${fsyncP99Ms ?? UNKNOWN}${syncRate}`],
  ];
}

function sourcesInWords({ endpoints, everyMs, metricsEveryMs }: Watched): string[] {
  const sources = [
    ['status', `status, every ${everyMs} ms`],
    ['metrics', `/metrics, every ${metricsEveryMs} ms (no terms; may miss elections between polls)`],
    [null, 'never responded'],
  ] as const;
  return sources.flatMap(([source, words]) => {
    const names = endpoints.filter((each) => each.source === source).map(({ endpoint }) => endpoint);
    if (names.length === 0) return [];
    return names.length === endpoints.length ? words : `${words}: ${names.join(', ')}`;
  });
}

function gapsInWords({ events, stillWaitingMs }: Watched): string {
  const gaps = events.flatMap((event) => ('waitedMs' in event ? [event.waitedMs] : []));
  const longest = gaps.length === 0 ? null : `longest gap ${duration(largest(gaps), 'rough')}`;
  if (stillWaitingMs === null) return longest ?? 'no gap since it was first seen';
  return `not for the last ${duration(stillWaitingMs, 'rough')}${longest === null ? '' : ` · before that, ${longest}`}`;
}

function pausesInWords({ pauses }: Watched): string {
  if (pauses.length === 0) return `none of ${MIN_PAUSE_MS} ms or more`;
  return `${pauses.length} · longest ${duration(largest(pauses.map(({ ms }) => ms)), 'rough')}`;
}

const largest = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b));
