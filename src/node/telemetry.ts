import type { Counters, MessageTrace, NodeStatus, Telemetry, Wait } from '../shared/cluster/control/toLab';
import type { Reporting } from '../shared/cluster/control/toNode';
import type { Fact } from '../shared/cluster/facts';
import { HECTIC_INTERVAL_MS } from '../shared/cluster/strain';
import type { LogIndex } from '../shared/basics/ids';
import type { HoldableClock, Timer } from './clock';
import type { Observer } from './driver';
import { setFineTimeout } from './fineTimeout';
import type { LogWrites } from './logWrites';
import type { RaftCore } from './raft/core';
import type { Persist } from './raft/types';

/** Event types that trials wait for, and that are therefore reported to the lab promptly. */
const PROMPT: ReadonlySet<Fact['type']> = new Set(['roleChanged', 'leaderRecognised', 'voteCounted']);
/** Delay between the last urgent event and its report, ms. A report costs as much as a vote and must not delay one. */
const PROMPT_MS = 2;
/** A timer later than this may distort a trial's measurement, so it is reported promptly, ms. */
const LATE_MS = 0.1;
/**
 * Maximum delay before a node in a shared process reports a change of leader or log, ms. The first commit under a new
 * leader is reported immediately.
 */
const HOSTED_CHANGE_MS = 100;
/** Maximum number of samples of each kind per report. Enough for quantiles at any load. */
const MAX_SAMPLES = 200;
/** Reporting interval of an idle node, ms. */
const IDLE_INTERVAL_MS = 1_000;
/** Minimum interval between reads of the resident set size, because each one reads a file, ms. */
const RSS_INTERVAL_MS = 1_000;

export interface TelemetryParts extends Reporting {
  /** The node's clock. Set only if the node shares its process with other nodes. */
  readonly hosted?: Pick<HoldableClock, 'absorbedMs' | 'timer'>;
  readonly nowMs: () => number;
  readonly status: () => NodeStatus;
  readonly counters: () => Counters;
  readonly rssBytes: () => number;
  readonly logWrites: LogWrites;
  readonly appliedOnDisk: () => LogIndex;
  readonly compactedIndex: () => LogIndex;
  readonly report: (telemetry: Telemetry) => void;
}

/** Reports a node's events and measurements to the lab in batches: once per interval, or sooner for urgent events. */
export class TelemetryBatcher implements Observer {
  private facts: Telemetry['facts'] = [];
  private traces: MessageTrace[] = [];
  private roundTripMs: number[] = [];
  private persistMs: number[] = [];
  private requestMs: number[] = [];
  private votes: Telemetry['samples']['votes'] = [];
  private waits: Wait[] = [];
  private lastStatus = '';
  private isCommitAwaited = false;
  /** Timer for the next report of a node in a shared process, where `setTimeout` would cause extra wake-ups. */
  private readonly hostedReport: Timer | undefined;
  private hostedReportMs = Infinity;
  private lastDrops = 0;
  private rss = 0;
  private isIdle = false;
  private isHectic = false;
  private intervalMs: number;
  private rssAtMs = -Infinity;
  private pending: NodeJS.Timeout | null = null;
  private cancelPrompt: (() => void) | null = null;

  constructor(private readonly parts: TelemetryParts) {
    this.intervalMs = parts.intervalMs;
    this.hostedReport = parts.hosted?.timer(this.flush);
  }

  reportEvery(intervalMs: number): void {
    if (intervalMs === this.intervalMs) return;
    this.intervalMs = intervalMs;
    this.flush();
  }

  /** Sets idle mode, in which the node reports rarely and omits heartbeat lateness, as idle heartbeats may be late. */
  setIdle(isIdle: boolean): void {
    if (isIdle === this.isIdle) return;
    this.isIdle = isIdle;
    this.flush();
  }

  /** Sets hectic mode, in which only a win is urgent and the delays of votes are not sampled. Every fact is still reported. */
  setHectic(isHectic: boolean): void {
    this.isHectic = isHectic;
    this.flush();
  }

  fact(fact: Fact, atMs: number): void {
    if (this.isIdle && !this.isHectic && fact.type === 'timerFired' && fact.timer !== 'election') return;
    const { hosted } = this.parts;
    // Report the timer's real lateness, including the part that the node's clock hides in a shared process.
    const isAbsorbed = hosted !== undefined && fact.type === 'timerFired';
    this.facts.push({
      atMs,
      fact: isAbsorbed ? { ...fact, lateMs: fact.lateMs + (hosted.absorbedMs ?? 0) } : fact,
    });
    this.touch();
    if (hosted !== undefined) this.reportIfAwaited(fact);
    else if (this.isHectic) {
      // The lab's clients wait for a leader.
      if (isWin(fact)) this.reportSoon();
    } else if (isLateHeartbeat(fact)) this.flush();
    else if (cannotWait(fact)) this.reportSoon();
  }

  /**
   * Schedules the report of a node in a shared process. An election win and the first commit after a leader change are
   * sent immediately, as trials and clients wait for them. Other events can wait: such a node reports even on a crash.
   */
  private reportIfAwaited(fact: Fact): void {
    const hasWon = isWin(fact);
    if (fact.type === 'commitAdvanced') {
      this.reportWithin(this.isCommitAwaited ? 0 : HOSTED_CHANGE_MS);
      this.isCommitAwaited = false;
    } else if (hasWon || fact.type === 'leaderRecognised') {
      this.reportWithin(hasWon ? 0 : HOSTED_CHANGE_MS);
      this.isCommitAwaited = true;
    } else if (fact.type === 'roleChanged') this.reportWithin(HOSTED_CHANGE_MS);
  }

  private reportWithin(ms: number): void {
    const dueMs = this.parts.nowMs() + ms;
    if (dueMs >= this.hostedReportMs) return;
    this.hostedReportMs = dueMs;
    this.hostedReport?.set(dueMs);
  }

  trace(trace: MessageTrace): void {
    this.traces.push(trace);
    this.touch();
  }

  roundTrip(ms: number): void {
    if (this.roundTripMs.length < MAX_SAMPLES) this.roundTripMs.push(ms);
    this.touch();
  }

  persisted(ms: number): void {
    if (this.persistMs.length < MAX_SAMPLES) this.persistMs.push(ms);
    this.touch();
  }

  wrote(persist: Persist, atMs: number): void {
    this.parts.logWrites.add(persist, atMs, this.facts.length);
    if (this.hostedReport !== undefined && persist.log !== null) this.reportWithin(HOSTED_CHANGE_MS);
  }

  /** Records how long sending a RequestVote took. Schedules no report, as the candidate is still sending requests. */
  requested(ms: number): void {
    if (!this.isHectic && this.requestMs.length < MAX_SAMPLES) this.requestMs.push(ms);
  }

  vote(dueMs: number, handledMs: number): void {
    if (!this.isHectic && this.votes.length < MAX_SAMPLES) this.votes.push({ dueMs, handledMs });
    this.touch();
  }

  waited(wait: Wait): void {
    if (this.isHectic) return;
    const absorbedMs = wait.kind === 'cancelledTimer' ? (this.parts.hosted?.absorbedMs ?? 0) : 0;
    if (this.waits.length < MAX_SAMPLES) this.waits.push({ ...wait, forMs: wait.forMs + absorbedMs });
    this.touch();
  }

  stepped(): void {
    if (this.pending !== null) return;
    // In a shared process, always schedule a report: an empty one costs less than comparing the status after every
    // step.
    if (this.parts.hosted !== undefined || this.statusText() !== this.lastStatus) this.touch();
  }

  /** Schedules a report within the reporting interval, unless one is already scheduled. */
  touch(): void {
    if (this.hostedReport === undefined) this.pending ??= setTimeout(this.flush, this.waitMs());
    else if (this.hostedReportMs === Infinity) this.reportWithin(this.intervalMs);
  }

  private waitMs(): number {
    // Hectic nodes report at the same moments, or their terms would seem to differ.
    if (this.isHectic) return HECTIC_INTERVAL_MS + 1 - (this.parts.nowMs() % HECTIC_INTERVAL_MS);
    return this.isIdle ? IDLE_INTERVAL_MS : this.intervalMs;
  }

  private reportSoon(): void {
    this.cancelPrompt?.();
    this.cancelPrompt = setFineTimeout(this.flush, PROMPT_MS);
  }

  /** Sends a report now. A node with its own process skips a report that has nothing new, unless requested. */
  readonly flush = (isRequested = false): void => {
    this.cancel();
    const status = this.parts.status();
    const { facts, traces, roundTripMs, persistMs, requestMs, votes, waits } = this;
    const samples = { roundTripMs, persistMs, requestMs, votes };
    const report: Telemetry = { type: 'telemetry', atMs: this.parts.nowMs(), facts, traces, samples };
    const appliedIndex = this.parts.appliedOnDisk();
    const log = this.parts.logWrites.take(appliedIndex, this.parts.compactedIndex());
    if (log !== undefined) report.log = log;
    if (waits.length > 0) report.waits = waits;
    // Schedule another report while entries remain to be applied: applying continues without a step of the core.
    if (appliedIndex < status.commitIndex) this.touch();
    if (this.hostedReport !== undefined) report.status = status;
    else if (!this.addChanges(report, status) && !isRequested && log === undefined) {
      if ([facts, traces, waits, ...Object.values(samples)].every(({ length }) => length === 0)) return;
    }
    this.parts.report(report);
    this.facts = [];
    this.traces = [];
    this.roundTripMs = [];
    this.persistMs = [];
    this.requestMs = [];
    this.votes = [];
    this.waits = [];
  };

  /**
   * Adds the counters to the report, and the status if it has changed.
   * @returns whether the status or the number of dropped datagrams has changed
   */
  private addChanges(report: Telemetry, status: NodeStatus): boolean {
    const statusText = this.statusText();
    const counters = this.parts.counters();
    const drops = Object.values(counters.dropped).reduce((sum, count) => sum + count, 0);
    const hasChanged = statusText !== this.lastStatus || drops !== this.lastDrops;
    if (statusText !== this.lastStatus) report.status = status;
    report.counters = { ...counters, rssBytes: this.rssBytes(report.atMs) };
    this.lastStatus = statusText;
    this.lastDrops = drops;
    return hasChanged;
  }

  cancel(): void {
    if (this.pending !== null) clearTimeout(this.pending);
    this.cancelPrompt?.();
    this.hostedReport?.clear();
    this.hostedReportMs = Infinity;
    this.pending = null;
    this.cancelPrompt = null;
  }

  /** Serialises the reported fields of the node's status, to detect changes. */
  private statusText(): string {
    const { electionFromMs, electionDeadlineMs, ...rest } = this.parts.status();
    return JSON.stringify(this.parts.deadlines ? { electionFromMs, electionDeadlineMs, ...rest } : rest);
  }

  private rssBytes(nowMs: number): number {
    if (nowMs - this.rssAtMs >= RSS_INTERVAL_MS) {
      this.rss = this.parts.rssBytes();
      this.rssAtMs = nowMs;
    }
    return this.rss;
  }
}

/**
 * True for a late heartbeat timer. A node with its own process reports it immediately, as the leader may be killed at
 * any moment; the heartbeat has already been sent, so the report does not delay it.
 */
function isLateHeartbeat(fact: Fact): boolean {
  return fact.type === 'timerFired' && fact.timer === 'heartbeat' && fact.lateMs > LATE_MS;
}

function isWin(fact: Fact): boolean {
  return fact.type === 'roleChanged' && fact.role === 'leader';
}

function cannotWait(fact: Fact): boolean {
  if (fact.type !== 'timerFired') return PROMPT.has(fact.type);
  return fact.timer === 'election' || fact.lateMs > LATE_MS;
}

export function statusOf(core: RaftCore): NodeStatus {
  const { role, currentTerm, votedFor, leader, commitIndex, lastLogIndex } = core;
  const { electionFromMs, electionDeadlineMs, votesGranted, lostElection, configuration } = core;
  return {
    role,
    currentTerm,
    votedFor,
    leader,
    commitIndex,
    lastLogIndex,
    electionFromMs,
    electionDeadlineMs,
    votesGranted: [...votesGranted],
    lostElection,
    membership: {
      voters: [...configuration.voters],
      learners: [...configuration.learners],
      committed: core.isConfigurationCommitted,
    },
  };
}
