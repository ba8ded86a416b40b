import colors from 'picocolors';
import { MIN_PAUSE_MS } from '../../../lab/watch/etcdPauses';
import { UNKNOWN_LEADER } from '../../../lab/watch/leadershipWatch';
import type { TimedEvent, Watched, WatchedEndpoint } from '../../../lab/watch/watchEtcd';
import { plural, UNKNOWN } from '../../../shared/basics/format';
import { spanInWords } from '../../../shared/delays/measured';
import { row } from './rows';
import { electionsSeen, respondingMembers, type AdviseCommand } from './watchAdvice';

export function watchEventInWords(event: TimedEvent): string {
  return `${colors.dim(event.at)}  ${inWords(event)}`;
}

function inWords(event: TimedEvent): string {
  const leader = event.leader === UNKNOWN_LEADER ? 'an unidentified member' : event.leader;
  const leads = 'term' in event && event.term !== null ? `leads term ${event.term}` : 'leads';
  switch (event.type) {
    case 'leads':
      return `${leader} ${leads}`;
    case 'lost':
      return colors.bold(`${leader} is no longer seen as leader`);
    case 'elected':
      return `${leader} ${leads}: elected ${seconds(event.waitedMs)} after a leader was last seen`;
    case 'back':
      return `${leader} is seen as leader again after ${seconds(event.waitedMs)}`;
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
      return `${endpoint}: cannot be read (${problem ?? UNKNOWN}). It is watched as soon as it responds.`;
  }
}

export function watchedAsText(watched: Watched, advise: AdviseCommand): string {
  const { members, roundTripMs, fsyncMs, fsyncP99Ms, syncsPerSecond, leaderChanges } = watched.environment;
  const responding = respondingMembers(watched);
  const share = responding < members ? `${responding} of ${members} members` : plural(responding, 'member');
  const syncRate = syncsPerSecond === null ? '' : ` · ${syncsPerSecond} a second per member`;
  return [
    '',
    row('Watched', `${share} for ${seconds(watched.watchedMs)}`),
    ...sourcesInWords(watched).map((source, i) => row(i === 0 ? 'Source' : '', source)),
    row('Elections', String(electionsSeen(watched))),
    row('Leader seen', gapsInWords(watched)),
    row('Pauses', pausesInWords(watched)),
    row(
      'Leader changes',
      leaderChanges === null
        ? UNKNOWN
        : `${leaderChanges.sinceStartup} since startup, ${spanInWords(leaderChanges.uptimeMs)} ago`,
    ),
    row('Round trip, ms', roundTripMs === null ? UNKNOWN : `p50 ${roundTripMs} (smoothed)`),
    row(
      'WAL sync, ms',
      fsyncMs === null ? UNKNOWN : `p50 ${fsyncMs} · p99 ${fsyncP99Ms ?? UNKNOWN}${syncRate}`,
    ),
    '',
    'To check your timeouts against this:',
    `  ${advise.command}`,
    '',
    ...advise.notes.map((note) => `  - ${note}`),
  ].join('\n');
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
  const longest = gaps.length === 0 ? null : `longest gap ${seconds(largest(gaps))}`;
  if (stillWaitingMs === null) return longest ?? 'no gap since it was first seen';
  return `not for the last ${seconds(stillWaitingMs)}${longest === null ? '' : ` · before that, ${longest}`}`;
}

function pausesInWords({ pauses }: Watched): string {
  if (pauses.length === 0) return `none of ${MIN_PAUSE_MS} ms or more`;
  return `${pauses.length} · longest ${seconds(largest(pauses.map(({ ms }) => ms)))}`;
}

const largest = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b));
const seconds = (ms: number): string => `${(ms / 1000).toFixed(ms < 10_000 ? 2 : 0)} s`;
