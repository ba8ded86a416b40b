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
  /** Time since the member started, or null if it does not report its start time. */
  readonly uptimeMs: number | null;
}

export interface EndpointState {
  /** Source of the last successful poll, or null if no poll has succeeded. */
  readonly source: 'status' | 'metrics' | null;
  /** Reason why the member's status could not be read, or null if it could. */
  readonly problem: string | null;
  /** The etcd member ID in decimal, or null if unknown. */
  readonly id: string | null;
  readonly clusterId: string | null;
  /** The etcd release, such as 3.5.21, without any suffix; null if unknown. */
  readonly version: string | null;
}

/** Initial delay before retrying a refused status request. The delay doubles up to `LAST_RETRY_MS`. */
const FIRST_RETRY_MS = 1000;
const LAST_RETRY_MS = 60_000;
const MIN_SCRAPE_TIMEOUT_MS = 5000;

/** Polls one etcd member through its client URL or metrics URL. */
export class EtcdEndpoint {
  /** The endpoint's host and port. The full URL is not exposed because it may contain a password. */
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

  get isResponding(): boolean {
    return this.#isResponding;
  }

  /** Returns the member's view of the leader from its status, or from its metrics if the status is refused. */
  async poll(): Promise<MemberAnswer> {
    try {
      const answer = await (monotonicMs() < this.#retry.atMs
        ? this.#pollMetrics(this.#state.problem)
        : this.#pollStatus());
      this.#isResponding = true;
      return answer;
    } catch (error) {
      this.#isResponding = false;
      // Reset the backoff: an unreachable member may come back with a different configuration.
      if (!(error instanceof Refusal)) this.#retry = { atMs: 0, afterMs: FIRST_RETRY_MS };
      if (this.#state.source === null) this.#state = { ...this.#state, problem: plainLine(messageOf(error)) };
      return null;
    }
  }

  /** @throws Error if the member does not serve its metrics */
  scrape(): Promise<Scrape> {
    return this.#scrape(Math.max(MIN_SCRAPE_TIMEOUT_MS, this.#options.requestTimeoutMs));
  }

  /** @throws Error if the JSON gateway does not serve the member list */
  members(): Promise<ListedMember[]> {
    return this.#gateway.members();
  }

  /** Opens another connection to the member, for requests that must not queue behind polls. */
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
    // Use the member's own clock. The Date header is in whole seconds, so add half a second.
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
