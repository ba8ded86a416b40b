import type { MachineDelays } from '../../shared/delays/machineDelays';
import type { ClusterSnapshot } from '../../shared/cluster/clusterSnapshot';
import type { Telemetry } from '../../shared/cluster/control/toLab';
import type { NodeId, Term } from '../../shared/basics/ids';
import { MachineDelayLog, type DelaySamples } from './machineDelayLog';
import type { NodeHandle } from './nodeHandle';
import { SlidingHistogram } from './slidingHistogram';
import { StallLog, type HeartbeatTiming } from './stallLog';

const MINUTE_MS = 60_000;
/** Commit latency covers the last 5 s. */
const LATENCY_SPAN_MS = 5_000;
/** Elections cover the last hour, as they are rare. */
const ELECTIONS_SPAN_MS = 60 * MINUTE_MS;
/**
 * Starting the processes keeps processors and disk busy for this long. Measurements of that time say little about later
 * ones.
 */
const STARTING_MS = 3_000;
/** Commits per second cover the last 2 s. */
const COMMITS_SPAN_MS = 2_000;
/** See `MeasuredDelays.stallsObservedMs`. */
const STALLS_STEP_MS = 5_000;

export type Measurements = Pick<
  ClusterSnapshot,
  'commitsPerSecond' | 'commitLatencyMs' | 'timerLateP99Ms' | 'measured'
>;

/** Measures a running cluster: commits, latency, late timers, stalls and the machine's delays. */
export class Monitor {
  readonly stalls = new StallLog();
  readonly #timerLateMs = new SlidingHistogram(MINUTE_MS, 30);
  readonly #machine = new MachineDelayLog(MINUTE_MS, ELECTIONS_SPAN_MS);
  readonly #commitLatencyMs = new SlidingHistogram(LATENCY_SPAN_MS, 10);
  /** From the time in which the processes start. Their medians are used until there are later values. */
  readonly #startingRoundTripMs = new SlidingHistogram(Infinity, 1);
  readonly #startingPersistMs = new SlidingHistogram(Infinity, 1);
  readonly #settledMs: number;
  #roundTripsFromMs = -Infinity;
  #writesFromMs = -Infinity;
  /** The last elected leader. Not that of the highest term, as terms begin anew when all disks are lost. */
  #leader: { readonly id: NodeId; readonly term: Term; readonly sinceMs: number } | null = null;
  /** The leader's commit index each time it rose, oldest first. */
  readonly #commits: { readonly atMs: number; readonly index: number }[] = [];

  /** @param startedMs when the cluster's processes were started, monotonic ms */
  constructor(startedMs: number) {
    this.#settledMs = startedMs + STARTING_MS;
  }

  /** Takes a node's report. Timers that were due while the node was paused do not count. */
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
   * Call when the network has changed: earlier round trips no longer count.
   *
   * @param fromMs when all round trips that began before the change have been reported
   */
  forgetRoundTrips(fromMs: number): void {
    this.#roundTripsFromMs = fromMs;
    this.#machine.forgetRoundTrips();
    this.#startingRoundTripMs.clear();
  }

  /** Call when a disk has become slower or faster: writes reported before `fromMs` no longer count. */
  forgetWrites(fromMs: number): void {
    this.#writesFromMs = fromMs;
    this.#machine.forgetWrites();
    this.#startingPersistMs.clear();
  }

  acknowledged(atMs: number, latencyMs: number): void {
    this.#commitLatencyMs.add(atMs, latencyMs);
  }

  measurements(nowMs: number): Measurements {
    const p50 = this.#commitLatencyMs.quantile(0.5, nowMs);
    const p99 = this.#commitLatencyMs.quantile(0.99, nowMs);
    return {
      commitsPerSecond: this.#commitsPerSecond(nowMs),
      commitLatencyMs: p50 === null || p99 === null ? null : { p50, p99 },
      timerLateP99Ms: this.#timerLateMs.quantile(0.99, nowMs),
      measured: {
        ...this.#withStarting(this.#machine.medians(nowMs), nowMs),
        ...this.#machine.tails(nowMs),
        stallsObservedMs: STALLS_STEP_MS * Math.floor(this.stalls.observedMs / STALLS_STEP_MS),
      },
    };
  }

  /** The machine's own delays, for a prediction: those of the last minute and of the last hour's elections, and recent stalls. */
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

  /** A leader has all committed entries (§5.4), so a lower commit index means that a majority has lost its logs. */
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
    // Members of other systems do not tell how far they have committed: what clients heard counts.
    if (first === undefined || last === undefined)
      return (this.#commitLatencyMs.count(nowMs) * 1000) / LATENCY_SPAN_MS;
    return ((last.index - first.index) * 1000) / COMMITS_SPAN_MS;
  }

  /** Forgets old indexes, but keeps one from before the span: commits are counted from it. */
  #forget(nowMs: number): void {
    const kept = this.#commits.findIndex(({ atMs }) => atMs > nowMs - COMMITS_SPAN_MS);
    const from = kept < 0 ? this.#commits.length - 1 : kept - 1;
    if (from > 0) this.#commits.splice(0, from);
  }
}
