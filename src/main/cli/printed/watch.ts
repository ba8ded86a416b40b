import colors from 'picocolors';
import type { WatchEvent } from '../../../lab/systems/leadershipWatch';
import type { EtcdEnvironment } from '../../../lab/systems/watchEtcd';
import { plural } from '../../../shared/basics/format';
import { formatDistribution } from '../../../shared/delays/distribution';
import { row, UNKNOWN } from './rows';

/** What there was to see. */
export interface Watched {
  readonly watchedMs: number;
  readonly everyMs: number;
  readonly events: readonly WatchEvent[];
  /** How long nobody has led at the end; null: somebody leads. */
  readonly stillWaitingMs: number | null;
  readonly environment: EtcdEnvironment;
}

/** @param names of members by their ids */
export function watchEventInWords(event: WatchEvent, at: string, names: ReadonlyMap<string, string>): string {
  return `${colors.dim(at)}  ${inWords({ ...event, leader: names.get(event.leader) ?? event.leader })}`;
}

function inWords(event: WatchEvent): string {
  const { leader } = event;
  switch (event.type) {
    case 'leads':
      return `${leader} leads term ${event.term}`;
    case 'lost':
      return colors.bold(`${leader} does not lead any more: clients wait`);
    case 'elected':
      return `${leader} leads term ${event.term}: clients waited ${seconds(event.waitedMs)}`;
    case 'back':
      return `${leader} leads again, in the same term: clients waited ${seconds(event.waitedMs)}`;
  }
}

export function watchedAsText({ watchedMs, everyMs, events, stillWaitingMs, environment }: Watched): string {
  const elections = events.filter(({ type }) => type === 'elected').length;
  const { members, roundTripMs, roundTripP99Ms, fsyncMs, fsyncP99Ms } = environment;
  const delays = (median: number | null, p99: number | null): string =>
    median === null ? UNKNOWN : `p50 ${median} · p99 ${p99 ?? UNKNOWN}`;
  return [
    '',
    row('Watched', `${plural(members, 'member')} for ${seconds(watchedMs)}, every ${everyMs} ms`),
    row('Elections', String(elections)),
    row('Clients waited', waitsInWords(events, stillWaitingMs)),
    row('Round trip, ms', delays(roundTripMs, roundTripP99Ms)),
    row('Durable write, ms', delays(fsyncMs, fsyncP99Ms)),
    '',
    'Which settings suit these delays:',
    `  ${adviseCommand(environment)}`,
  ].join('\n');
}

function waitsInWords(events: Watched['events'], stillWaitingMs: number | null): string {
  const waits = events.flatMap((event) => ('waitedMs' in event ? [event.waitedMs] : []));
  const longest = waits.length === 0 ? null : `${seconds(Math.max(...waits))} at most`;
  if (stillWaitingMs === null) return longest ?? 'never';
  return `${seconds(stillWaitingMs)}, and still do: nobody leads${longest === null ? '' : ` · before, ${longest}`}`;
}

/** The advisor's command line with what the members measured. */
function adviseCommand({ members, roundTripMs, roundTripP99Ms, persist }: EtcdEnvironment): string {
  return [
    'raft-lab advise --for etcd',
    `--nodes ${Math.max(3, members)}`,
    ...(roundTripMs === null ? [] : [`--round-trip ${roundTripMs}`]),
    ...(roundTripP99Ms === null ? [] : [`--round-trip-p99 ${roundTripP99Ms}`]),
    ...(persist === null ? [] : [`--persist ${formatDistribution(persist)}`]),
  ].join(' ');
}

const seconds = (ms: number): string => `${(ms / 1000).toFixed(ms < 10_000 ? 2 : 0)} s`;
