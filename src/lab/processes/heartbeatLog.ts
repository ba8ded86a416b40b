import type { NodeId } from '../../shared/basics/ids';
import type { MessageKind, MessageTrace } from '../../shared/cluster/control/toLab';
import type { TraceRequest } from '../cluster/traceRequests';
import type { HeartbeatTraffic, SentMessage } from '../trial/spuriousCause';
import type { TrialAttempt } from './trialAttempt';
import { mostPerSecond } from '../../shared/cluster/load';
import { shortestRange } from '../../shared/cluster/nodeTimeouts';
import { settingsOf } from '../../shared/experiment/liveSettings';

/** Client load above which messages are not recorded because tracing would be too costly, commands per second. */
const MAX_RECORDED_PER_SECOND = 200;

const REQUESTS: ReadonlySet<MessageKind> = new Set(['heartbeat', 'append']);
const ANSWERS: ReadonlySet<MessageKind> = new Set(['appendOk', 'appendRefused']);

/** Records the AppendEntries requests, including heartbeats, that real leaders send, and their responses. */
export class HeartbeatLog implements HeartbeatTraffic {
  readonly isComplete: boolean;
  readonly #attempt: Pick<TrialAttempt, 'experiment' | 'faultHistory'>;
  readonly #traceRequest: TraceRequest | null;
  readonly #unsubscribe: () => void;
  readonly #requests: MessageTrace[] = [];
  readonly #answers: MessageTrace[] = [];

  constructor(attempt: Pick<TrialAttempt, 'cluster' | 'experiment' | 'faultHistory'>) {
    const { cluster, experiment } = attempt;
    this.#attempt = attempt;
    // External systems do not report their messages, and heavy loads are not traced.
    this.isComplete =
      experiment.system === undefined && mostPerSecond(experiment.cluster) <= MAX_RECORDED_PER_SECOND;
    this.#traceRequest = this.isComplete ? cluster.traces.request(1) : null;
    this.#unsubscribe = cluster.events.onTrace((trace) => {
      if (REQUESTS.has(trace.kind)) this.#requests.push(trace);
      else if (ANSWERS.has(trace.kind)) this.#answers.push(trace);
    });
  }

  close(): void {
    this.#unsubscribe();
    this.#traceRequest?.end();
  }

  requests(leader: NodeId, follower: NodeId, untilMs: number): readonly SentMessage[] {
    return this.isComplete ? sentBetween(this.#requests, leader, follower, untilMs) : [];
  }

  answers(follower: NodeId, leader: NodeId, untilMs: number): readonly SentMessage[] {
    return this.isComplete ? sentBetween(this.#answers, follower, leader, untilMs) : [];
  }

  isCut(from: NodeId, to: NodeId, atMs: number): boolean {
    return this.#attempt.faultHistory.at(atMs).isCut(from, to);
  }

  wasPaused(nodes: readonly NodeId[], sinceMs: number, untilMs: number): boolean {
    // If no message was recorded, assume that the silence lasted for the minimum election timeout.
    const { minMs } = shortestRange(settingsOf(this.#attempt.experiment));
    const fromMs = Number.isFinite(sinceMs) ? sinceMs : untilMs - minMs;
    const meanwhile = this.#attempt.faultHistory.during(fromMs, untilMs);
    return meanwhile.some(({ paused }) => nodes.some((node) => paused.has(node)));
  }
}

function sentBetween(
  traces: readonly MessageTrace[],
  from: NodeId,
  to: NodeId,
  untilMs: number,
): readonly SentMessage[] {
  return traces
    .filter((trace) => trace.from === from && trace.to === to && trace.atMs <= untilMs)
    .map(({ atMs, delayMs, isHeldUp }) => ({
      atMs,
      arrivesMs: delayMs === null ? Infinity : atMs + delayMs,
      isHeldUp,
    }))
    .sort((a, b) => a.atMs - b.atMs);
}
