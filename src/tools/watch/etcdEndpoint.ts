import { messageOf } from '../../shared/basics/errors';
import { plainLine } from '../../shared/basics/plainLine';
import { monotonicMs } from '../../shared/basics/time';
import { LEADER_CHANGES, startTimeMsIn } from '../../shared/delays/etcdMetrics';
import { labelValues, metricValue, parseMetrics, type Metrics } from '../../shared/delays/prometheus';
import { EtcdGateway, Refusal, refusalOf, type ListedMember, type Login } from './etcdGateway';
import { HttpConnection, type ConnectionOptions } from './httpConnection';
import { UNKNOWN_LEADER, type MemberAnswer, type MetricsAnswer } from './leadershipWatch';

export interface EndpointOptions extends ConnectionOptions {
  readonly login?: Login | undefined;
}

export interface Scrape {
  readonly metrics: Metrics;
  /** Null if the member does not report when it started. */
  readonly uptimeMs: number | null;
}

/** What the polls have shown about an endpoint. */
export interface EndpointState {
  /** Of the last answer; null: there has been none. */
  readonly source: 'status' | 'metrics' | null;
  /** Why the source is not the status. */
  readonly problem: string | null;
  /** In decimal, as in the status. */
  readonly id: string | null;
  readonly clusterId: string | null;
  /** Digits and dots only. */
  readonly version: string | null;
}

/** A status that was refused is tried again after a time that doubles between these limits. */
const FIRST_RETRY_MS = 1000;
const LAST_RETRY_MS = 60_000;
const MIN_SCRAPE_TIMEOUT_MS = 5000;

/** A client URL or metrics URL of an etcd member. */
export class EtcdEndpoint {
  /** Host and port. The URL is private, because it may hold a password. */
  readonly name: string;
  readonly protocol: string;
  readonly #url: URL;
  readonly #options: EndpointOptions;
  readonly #connection: HttpConnection;
  readonly #gateway: EtcdGateway;
  #state: EndpointState = { source: null, problem: null, id: null, clusterId: null, version: null };
  #retry = { atMs: 0, afterMs: FIRST_RETRY_MS };
  #isResponding = false;

  constructor(url: URL, options: EndpointOptions) {
    this.name = url.host;
    this.protocol = url.protocol;
    this.#url = url;
    this.#options = options;
    this.#connection = new HttpConnection(url, options);
    this.#gateway = new EtcdGateway(this.#connection, options.login);
  }

  get state(): EndpointState {
    return this.#state;
  }

  /** Whether the last poll was answered. */
  get isResponding(): boolean {
    return this.#isResponding;
  }

  /** The member's view of the leader: from its status or, where that is refused, from its metrics. */
  async poll(): Promise<MemberAnswer> {
    try {
      const answer = await (monotonicMs() < this.#retry.atMs
        ? this.#pollMetrics(this.#state.problem)
        : this.#pollStatus());
      this.#isResponding = true;
      return answer;
    } catch (error) {
      this.#isResponding = false;
      // It may come back with another configuration.
      if (!(error instanceof Refusal)) this.#retry = { atMs: 0, afterMs: FIRST_RETRY_MS };
      if (this.#state.source === null) this.#state = { ...this.#state, problem: plainLine(messageOf(error)) };
      return null;
    }
  }

  /** @throws Error if the member does not serve its metrics */
  scrape(): Promise<Scrape> {
    return this.#scrape(Math.max(MIN_SCRAPE_TIMEOUT_MS, this.#options.requestTimeoutMs));
  }

  /** @throws Error if the gateway does not serve the list */
  members(): Promise<ListedMember[]> {
    return this.#gateway.members();
  }

  /** Another connection to the same member, for requests that must not queue behind polls. */
  connect(): HttpConnection {
    return new HttpConnection(this.#url, this.#options);
  }

  close(): void {
    this.#connection.close();
  }

  async #pollStatus(): Promise<MemberAnswer> {
    try {
      const { version, clusterId, ...answer } = await this.#gateway.status();
      this.#state = {
        source: 'status',
        problem: null,
        id: answer.id,
        clusterId,
        version: releaseOf(version),
      };
      this.#retry = { atMs: 0, afterMs: FIRST_RETRY_MS };
      return answer;
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      const answer = await this.#pollMetrics(error.message).catch((ofMetrics: unknown) => {
        throw new Refusal(`status: ${error.message}; /metrics: ${messageOf(ofMetrics)}`);
      });
      const { afterMs } = this.#retry;
      this.#retry = { atMs: monotonicMs() + afterMs, afterMs: Math.min(LAST_RETRY_MS, 2 * afterMs) };
      return answer;
    }
  }

  async #pollMetrics(problem: string | null): Promise<MetricsAnswer> {
    const { metrics } = await this.#scrape(this.#options.requestTimeoutMs);
    const answer = answerIn(metrics);
    const [version = ''] = labelValues(metrics, 'etcd_server_version', 'server_version');
    this.#state = { ...this.#state, source: 'metrics', problem, id: answer.id, version: releaseOf(version) };
    return answer;
  }

  async #scrape(timeoutMs: number): Promise<Scrape> {
    const response = await this.#connection.send('/metrics', { timeoutMs });
    if (response.status !== 200) throw refusalOf(response);
    const metrics = parseMetrics(response.text);
    const startedAtMs = startTimeMsIn(metrics);
    // The member's own clock, in the middle of the second that its header names.
    const nowMs = response.dateMs === null ? Date.now() : response.dateMs + 500;
    return { metrics, uptimeMs: startedAtMs !== null && startedAtMs < nowMs ? nowMs - startedAtMs : null };
  }
}

function answerIn(metrics: Metrics): MetricsAnswer {
  const [hexId = ''] = labelValues(metrics, 'etcd_server_id', 'server_id');
  const isLeader = metricValue(metrics, 'etcd_server_is_leader');
  const hasLeader = metricValue(metrics, 'etcd_server_has_leader');
  const leaderChanges = metricValue(metrics, LEADER_CHANGES);
  if (!/^[\da-f]{1,16}$/.test(hexId) || isLeader === null || hasLeader === null || leaderChanges === null)
    throw new Refusal('the response is not from an etcd member');
  const id = BigInt(`0x${hexId}`).toString();
  const followed = hasLeader === 1 ? UNKNOWN_LEADER : null;
  return {
    id,
    leader: isLeader === 1 ? id : followed,
    term: null,
    leaderChanges,
    startedAtMs: startTimeMsIn(metrics),
  };
}

function releaseOf(version: string): string | null {
  return /^\d{1,2}\.\d{1,3}\.\d{1,3}/.exec(version)?.[0] ?? null;
}
