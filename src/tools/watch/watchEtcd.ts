import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../../shared/basics/errors';
import { capitalised } from '../../shared/basics/format';
import { plainLine } from '../../shared/basics/plainLine';
import { monotonicMs } from '../../shared/basics/time';
import { suspensionInWords, SuspensionWatch } from '../../lab/basics/suspension';
import type { EtcdCluster } from './etcdDiscovery';
import type { EndpointState, EtcdEndpoint, Scrape } from './etcdEndpoint';
import { environmentIn, syncsOf, type EtcdEnvironment } from './etcdEnvironment';
import { classifyPauses, PauseProbe, type MemberPause, type Pause } from './etcdPauses';
import { LeadershipWatch, type WatchEvent } from './leadershipWatch';

/** A leadership event with its ISO timestamp. `leader` is `host:port` if watched, else an ID or `UNKNOWN_LEADER`. */
export type TimedEvent = WatchEvent & { readonly at: string };

export type WatchedEndpoint = { readonly endpoint: string } & EndpointState;

export const DEFAULT_EVERY_MS = 100;
export const DEFAULT_METRICS_EVERY_MS = 1000;

export interface WatchOptions {
  /** Polling interval of the status and of the pause probe. */
  readonly everyMs: number;
  /** Polling interval of a member that is read through /metrics. */
  readonly metricsEveryMs: number;
  /** Duration of the watch. Defaults to running until the signal aborts. */
  readonly forMs?: number | undefined;
  readonly signal: AbortSignal;
  readonly onEvent: (event: TimedEvent) => void;
  /** Called when a pause is over, before it is classified. */
  readonly onPause?: (member: string, pause: Pause) => void;
  /**
   * Called at the start for each endpoint whose status is unreadable, and when one switches between status and metrics.
   */
  readonly onSource: (endpoint: WatchedEndpoint) => void;
  readonly onNote: (note: string) => void;
}

export interface Watched {
  readonly watchedMs: number;
  readonly everyMs: number;
  readonly metricsEveryMs: number;
  readonly events: readonly TimedEvent[];
  /** Time for which no leader had been visible when the watch ended, or null if a leader was visible. */
  readonly stillWaitingMs: number | null;
  readonly endpoints: readonly WatchedEndpoint[];
  readonly pauses: readonly MemberPause[];
  readonly environment: EtcdEnvironment;
}

/** Polls all endpoints until the duration elapses or the signal aborts, and scrapes their metrics before and after. */
export async function watchEtcd({ endpoints, voters }: EtcdCluster, options: WatchOptions): Promise<Watched> {
  const { everyMs, metricsEveryMs, onNote } = options;
  const firstScrapes = endpoints.map((endpoint) => endpoint.scrape().catch(() => null));
  const probing = new AbortController();
  const pauses = endpoints.map((endpoint) => findPauses(endpoint, options, probing.signal));
  setMaxListeners(0, probing.signal, options.signal);
  const suspension = new SuspensionWatch((forMs) => {
    onNote(
      `${capitalised(suspensionInWords(forMs))}. Leader changes in that time are missing, or their gaps are understated.`,
    );
  });
  const leadership = await followLeader(endpoints, suspension, options).finally(() => {
    suspension.stop();
    probing.abort();
  });
  const all = await Promise.all(
    endpoints.map(async (endpoint, i) => ({
      id: endpoint.state.id,
      name: endpoint.name,
      pauses: (await pauses[i]) ?? [],
      first: (await firstScrapes[i]) ?? null,
      last: await lastScrape(endpoint, onNote),
    })),
  );
  // A member may be given twice, by its client URL and by its metrics URL.
  const members = all.filter(({ id }, i) => id === null || all.findIndex((other) => other.id === id) === i);
  return {
    ...leadership,
    everyMs,
    metricsEveryMs,
    endpoints: endpoints.map(describe),
    pauses: classifyPauses(
      members.filter(({ id }) => id !== null).map((member) => ({ ...member, syncs: syncsOf(member) })),
    ),
    environment: environmentIn(members, voters),
  };
}

async function followLeader(
  endpoints: readonly EtcdEndpoint[],
  suspension: SuspensionWatch,
  { everyMs, metricsEveryMs, forMs = Infinity, signal, onEvent, onSource }: WatchOptions,
): Promise<Pick<Watched, 'watchedMs' | 'events' | 'stillWaitingMs'>> {
  const startedMs = suspension.awakeMs;
  const watch = new LeadershipWatch();
  const events: TimedEvent[] = [];
  const record = (event: WatchEvent): void => {
    const leader = endpoints.find(({ state }) => state.id === event.leader)?.name ?? event.leader;
    const timed = { ...event, leader, at: new Date().toISOString() };
    events.push(timed);
    onEvent(timed);
  };
  await Promise.all(
    endpoints.map((endpoint, i) => {
      let { source } = endpoint.state;
      if (source !== 'status') onSource(describe(endpoint));
      return repeat(
        signal,
        () => startedMs + forMs - suspension.awakeMs,
        async () => {
          const askedMs = monotonicMs();
          const answer = await endpoint.poll();
          // Discard a poll that spans a suspension of this process, which may be the only reason it timed out.
          if (suspension.resumedMs > askedMs) return 0;
          if (endpoint.state.source !== source) onSource(describe(endpoint));
          source = endpoint.state.source;
          const event = watch.observe(String(i), answer, suspension.awakeMs);
          if (event !== null) record(event);
          return source === 'metrics' ? metricsEveryMs : everyMs;
        },
      );
    }),
  );
  const endedMs = suspension.awakeMs;
  const sinceMs = watch.leaderlessSinceMs;
  return {
    watchedMs: Math.round(endedMs - startedMs),
    events,
    stillWaitingMs: sinceMs === null ? null : endedMs - Math.max(startedMs, sinceMs),
  };
}

async function findPauses(
  endpoint: EtcdEndpoint,
  { everyMs, onPause }: WatchOptions,
  signal: AbortSignal,
): Promise<Pause[]> {
  const connection = endpoint.connect();
  const probe = new PauseProbe(connection, (pause) => onPause?.(endpoint.name, pause));
  await repeat(
    signal,
    () => Infinity,
    () => probe.probe(signal).then(() => everyMs),
  );
  connection.close();
  return probe.pauses;
}

/**
 * Runs `step` at least once, and again until abort or no time is left. `step` returns the start-to-start interval, ms.
 */
async function repeat(signal: AbortSignal, leftMs: () => number, step: () => Promise<number>): Promise<void> {
  do {
    const startMs = monotonicMs();
    const waitMs = Math.min(startMs + (await step()) - monotonicMs(), leftMs());
    await sleep(Math.max(0, Math.ceil(waitMs)), null, { signal }).catch(() => null);
  } while (!signal.aborted && leftMs() > 0);
}

async function lastScrape(endpoint: EtcdEndpoint, onNote: WatchOptions['onNote']): Promise<Scrape | null> {
  if (endpoint.state.source === null) return null;
  return endpoint.scrape().catch((error: unknown) => {
    onNote(`${endpoint.name}: no metrics at the end of the watch (${plainLine(messageOf(error))}).`);
    return null;
  });
}

function describe({ name, state }: EtcdEndpoint): WatchedEndpoint {
  return { endpoint: name, ...state };
}
