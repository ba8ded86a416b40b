import type { MachineDelays } from '../../shared/delays/machineDelays';
import type { ClusterSnapshot } from '../../shared/cluster/clusterSnapshot';
import type { Telemetry } from '../../shared/cluster/control/toLab';
import type { NodeId, Term } from '../../shared/basics/ids';
import { CommitWaitGauge } from './commitWait';
import { MachineDelayLog, type DelaySamples } from './machineDelayLog';
import type { NodeHandle } from './nodeHandle';
import { SlidingHistogram } from './slidingHistogram';
import { StallLog, type HeartbeatTiming } from './stallLog';

const MINUTE_MS = 60_000;
const LATENCY_SPAN_MS = 5_000;
/** Length of the sliding window for delays measured in elections. It is long because elections are rare. */
const ELECTIONS_SPAN_MS = 60 * MINUTE_MS;
/** Warm-up period. Starting processes loads the CPU and disk, so a cluster's first samples are atypical. */
const STARTING_MS = 3_000;
const COMMITS_SPAN_MS = 2_000;
/** Granularity of the reported time over which stalls were observed; see `MeasuredDelays.stallsObservedMs`. */
const STALLS_STEP_MS = 5_000;

export type Measurements = Pick<
  ClusterSnapshot,
  'commitsPerSecond' | 'commitLatencyMs' | 'commitWait' | 'timerLateP99Ms' | 'measured'
>;

/** Measures a running cluster: commits, latency, late timers, stalls and the machine's delays. */
export class Monitor {
  readonly stalls = new StallLog();
  readonly #timerLateMs = new SlidingHistogram(MINUTE_MS, 30);
  readonly #machine = new MachineDelayLog(MINUTE_MS, ELECTIONS_SPAN_MS);
  readonly #commitLatencyMs = new SlidingHistogram(LATENCY_SPAN_MS, 10);
  readonly #commitWait = new CommitWaitGauge();
  /** Round trips measured while the processes start. Their median is used until later samples exist. */
  readonly #startingRoundTripMs = new SlidingHistogram(Infinity, 1);
  readonly #startingPersistMs = new SlidingHistogram(Infinity, 1);
  readonly #settledMs: number;
  #roundTripsFromMs = -Infinity;
  #writesFromMs = -Infinity;
  /** The most recently elected leader. Chosen by time, not term, because terms restart when all disks are lost. */
  #leader: { readonly id: NodeId; readonly term: Term; readonly sinceMs: number } | null = null;
  /** The leader's commit index each time it rose, oldest first. */
  readonly #commits: { readonly atMs: number; readonly index: number }[] = [];

  /** @param startedMs when the cluster's processes were started, cluster ms */
  constructor(startedMs: number) {
    this.#settledMs = startedMs + STARTING_MS;
  }

  /** Records a node's report. Timers that were due during start-up or while the node was paused are ignored. */
  observe(
    telemetry: Telemetry,
    {
      id,
      resumedMs,
      heartbeatMs,
    }: Pick<NodeHandle, 'id' | 'resumedMs'> & Pick<HeartbeatTiming, 'heartbeatMs'>,
  ): void {
    const timersFromMs = Math.max(resumedMs, this.#settledMs);
    this.stalls.observe(telemetry.facts, { id, fromMs: timersFromMs, heartbeatMs });
    for (const { atMs, fact } of telemetry.facts) {
      if (fact.type === 'timerFired') {
        if (fact.deadlineMs >= timersFromMs) this.#timerLateMs.add(atMs, fact.lateMs);
      } else if (fact.type === 'roleChanged' && fact.role === 'leader') {
        if (atMs > (this.#leader?.sinceMs ?? -Infinity))
          this.#leader = { id, term: fact.term, sinceMs: atMs };
      } else if (fact.type === 'commitAdvanced') {
        if (id === this.#leader?.id && fact.term === this.#leader.term)
          this.#committed(atMs, fact.commitIndex);
      }
    }
  }

  samples(samples: DelaySamples): void {
    const { atMs } = samples;
    const since = (fromMs: number, values: readonly number[]): readonly number[] =>
      atMs >= fromMs ? values : [];
    const settledMs = this.#settledMs;
    const roundTripMs = since(this.#roundTripsFromMs, samples.roundTripMs);
    if (atMs < settledMs) {
      for (const ms of roundTripMs) this.#startingRoundTripMs.add(atMs, ms);
      for (const ms of samples.persistMs) this.#startingPersistMs.add(atMs, ms);
    }
    this.#machine.add({
      atMs,
      roundTripMs: since(settledMs, roundTripMs),
      persistMs: since(Math.max(settledMs, this.#writesFromMs), samples.persistMs),
      requestMs: since(settledMs, samples.requestMs),
      voteDelayMs: since(settledMs, samples.voteDelayMs),
    });
  }

  /**
   * Discards the measured round trips. Call when the network's delays have changed.
   *
   * @param fromMs the time by which all round trips begun before the change have been reported; earlier reports are
   * ignored
   */
  forgetRoundTrips(fromMs: number): void {
    this.#roundTripsFromMs = fromMs;
    this.#machine.forgetRoundTrips();
    this.#startingRoundTripMs.clear();
  }

  /** Discards the measured write times and ignores those reported before `fromMs`. Call when a disk's delay changes. */
  forgetWrites(fromMs: number): void {
    this.#writesFromMs = fromMs;
    this.#machine.forgetWrites();
    this.#startingPersistMs.clear();
  }

  /** Discards the lateness of timers. A hectic cluster causes its own, which says nothing about other settings. */
  forgetLateness(): void {
    this.#timerLateMs.clear();
    this.stalls.forgetRecent();
  }

  acknowledged(atMs: number, latencyMs: number): void {
    this.#commitLatencyMs.add(atMs, latencyMs);
    this.#commitWait.acknowledged(atMs, latencyMs);
  }

  /** @param waitingSinceMs when the oldest unanswered command was issued, if there is one */
  measurements(nowMs: number, waitingSinceMs: number | null = null): Measurements {
    const p50 = this.#commitLatencyMs.quantile(0.5, nowMs);
    const p99 = this.#commitLatencyMs.quantile(0.99, nowMs);
    return {
      commitsPerSecond: this.#commitsPerSecond(nowMs),
      commitLatencyMs: p50 === null || p99 === null ? null : { p50, p99 },
      commitWait: this.#commitWait.read(nowMs, waitingSinceMs),
      timerLateP99Ms: this.#timerLateMs.quantile(0.99, nowMs),
      measured: {
        ...this.#withStarting(this.#machine.medians(nowMs), nowMs),
        ...this.#machine.tails(nowMs),
        stallsObservedMs: STALLS_STEP_MS * Math.floor(this.stalls.observedMs / STALLS_STEP_MS),
      },
    };
  }

  /**
   * Returns measured delays for predictions: the last minute's messages and writes, the last hour's votes, and stalls.
   */
  machine(nowMs: number): MachineDelays {
    const machine = this.#machine;
    return {
      ...this.#withStarting(machine.delays(nowMs), nowMs),
      ...machine.tails(nowMs),
      stalls: this.stalls.recent(nowMs),
      samples: machine.sampleCounts(nowMs),
    };
  }

  #withStarting<T extends Pick<MachineDelays, 'roundTripMs' | 'persistMs'>>(measured: T, nowMs: number): T {
    return {
      ...measured,
      roundTripMs: measured.roundTripMs ?? this.#startingRoundTripMs.quantile(0.5, nowMs),
      persistMs: measured.persistMs ?? this.#startingPersistMs.quantile(0.5, nowMs),
    };
  }

  /** Records the leader's commit index. A decrease means that a majority lost its logs (§5.4), so counting restarts. */
  #committed(atMs: number, index: number): void {
    if (index < (this.#commits.at(-1)?.index ?? 0)) this.#commits.length = 0;
    const last = this.#commits.at(-1);
    this.#commits.push({ atMs: Math.max(atMs, last?.atMs ?? atMs), index });
    this.#forget(atMs);
  }

  #commitsPerSecond(nowMs: number): number {
    this.#forget(nowMs);
    const first = this.#commits[0];
    const last = this.#commits.at(-1);
    // Other Raft systems do not report their commit index, so count client acknowledgements instead.
    if (first === undefined || last === undefined)
      return (this.#commitLatencyMs.count(nowMs) * 1000) / LATENCY_SPAN_MS;
    return ((last.index - first.index) * 1000) / COMMITS_SPAN_MS;
  }

  /** Drops commit samples older than the window, except the newest of them, which is the baseline for the rate. */
  #forget(nowMs: number): void {
    const kept = this.#commits.findIndex(({ atMs }) => atMs > nowMs - COMMITS_SPAN_MS);
    const from = kept < 0 ? this.#commits.length - 1 : kept - 1;
    if (from > 0) this.#commits.splice(0, from);
  }
}
