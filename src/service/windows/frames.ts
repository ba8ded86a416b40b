import type { LogReader } from '../../lab/cluster/logReader';
import type { ClusterSnapshot } from '../../shared/cluster/clusterSnapshot';
import type { FollowedCluster, LabFrame, WindowApi } from '../../shared/contract/contract';
import type { LabEvent } from '../../shared/cluster/labEvent';
import type { LogRange } from '../../shared/cluster/logView';
import type { MeasurementFrame } from '../../shared/contract/measurement';
import type { StampedFact } from '../../shared/cluster/facts';
import type { MessageTrace } from '../../shared/cluster/control/toLab';
import type { TrialRecord } from '../../shared/results/trialRecord';
import type { SafetyCounts } from '../../shared/safety/safetyReport';
import type { OpenScenarioState } from '../../shared/scenario/progress';
import type { SweepCell, SweepProgress } from '../../shared/sweep/sweepData';
import { WatchedLogs } from './watchedLogs';

/** Interval between frames sent to a visible window, ms (just under 30 per second). */
export const FRAME_INTERVAL_MS = 34;
const MAX_UNACKNOWLEDGED = 2;
/** Maximum number of messages per frame, so that a frame stays small however far its window lags. */
const MAX_MESSAGES = 400;
const MAX_FACTS = 2000;
const MAX_EVENTS = 500;
const MAX_TRIALS = 2000;
const MAX_CELLS = 250;

export interface FrameSource {
  readonly nowMs: number;
  readonly wallMs: number;
  readonly cluster: ClusterSnapshot | null;
  readonly isStarting?: boolean;
  /** Compared by identity, like `scenario`. */
  readonly lastLed?: LabFrame['lastLed'];
  readonly followed?: FollowedCluster;
  readonly safety: SafetyCounts | null;
  /** Reader of the live cluster's logs, or null if no cluster is running. */
  readonly logReader: Pick<LogReader, 'watch'> | null;
  readonly traceEvery: number;
  /**
   * State of the open scenario, or null. Replaced by a new object on every change, so it can be compared by identity.
   */
  readonly scenario: OpenScenarioState | null;
  readonly measure: Omit<MeasurementFrame, 'newTrials'> | null;
  readonly sweep: {
    readonly progress: Omit<SweepProgress, 'changed'>;
    cell(cell: number): SweepCell;
  } | null;
  readonly sweepQueue: readonly string[];
  readonly manualElections?: number;
}

/**
 * Buffers updates for one window and sends them as frames. While two frames are unacknowledged, further frames are
 * coalesced into the next one that is sent, and counted.
 */
export class FrameFeed {
  private sequence = 0;
  private unacknowledged = 0;
  private coalesced = 0;
  private events: LabEvent[];
  private messages: MessageTrace[] = [];
  private facts: StampedFact[] = [];
  private lastLed: LabFrame['lastLed'];
  private missed: LabFrame['missed'];
  private trials: TrialRecord[];
  private readonly cells: Set<number>;
  private readonly logs = new WatchedLogs();
  /** Scenario state last sent to the window; undefined before its first frame. */
  private scenario: OpenScenarioState | null | undefined;

  /** `events`, `trials` and the sweep's `cells` are the backlog from before the window connected. */
  constructor(
    private readonly window: WindowApi,
    events: readonly LabEvent[],
    trials: readonly TrialRecord[],
    cells: readonly number[],
  ) {
    this.events = events.slice(-MAX_EVENTS);
    this.trials = [...trials];
    this.cells = new Set(cells);
  }

  addEvent(event: LabEvent): void {
    this.events.push(event);
    if (this.events.length <= MAX_EVENTS) return;
    // Faults, changes of settings and warnings outlast the elections that they cause.
    const routine = this.events.findIndex(({ kind, failover }) => kind === 'election' && !failover);
    this.events.splice(Math.max(0, routine), 1);
  }

  addMessage(message: MessageTrace): void {
    this.messages.push(message);
    if (this.messages.length > MAX_MESSAGES) this.messages.shift();
  }

  addFact(fact: StampedFact): void {
    this.facts.push(fact);
    const dropped = this.facts.length > MAX_FACTS ? this.facts.shift() : undefined;
    if (dropped === undefined) return;
    const { fromMs = Infinity, toMs = -Infinity } = this.missed ?? {};
    this.missed = { fromMs: Math.min(fromMs, dropped.atMs), toMs: Math.max(toMs, dropped.atMs) };
  }

  addTrials(trials: readonly TrialRecord[]): void {
    for (const trial of trials) this.trials.push(trial);
  }

  /** Drops the trials that have not been sent yet. Call when a new measurement starts. */
  forgetTrials(): void {
    this.trials = [];
  }

  /** Marks a sweep cell as changed, so that it is sent in a coming frame. */
  addCell(cell: number): void {
    this.cells.add(cell);
  }

  /** Replaces the set of sweep cells waiting to be sent. Call when a sweep starts, with its cells already begun. */
  replaceCells(cells: readonly number[]): void {
    this.cells.clear();
    for (const cell of cells) this.cells.add(cell);
  }

  /** Sets the range of log entries to include in frames, or null to include no logs. */
  watchLogs(range: LogRange | null): void {
    this.logs.show(range);
  }

  /** Sends a frame, or coalesces it into the next one if the window has too many unacknowledged frames. */
  offer(source: FrameSource): void {
    if (this.unacknowledged >= MAX_UNACKNOWLEDGED) {
      this.coalesced += 1;
      return;
    }
    const frame = this.take(source);
    this.unacknowledged += 1;
    const acknowledged = () => {
      this.unacknowledged -= 1;
    };
    // A rejection means that the window has disconnected; the feed is removed when its connection closes.
    this.window.frame(frame).then(acknowledged, acknowledged);
  }

  private take({ measure, sweep, logReader, scenario, lastLed, ...source }: FrameSource): LabFrame {
    this.sequence += 1;
    const frame: LabFrame = {
      ...source,
      sequence: this.sequence,
      events: this.events,
      messages: this.messages,
      facts: this.facts,
      ...(this.missed && { missed: this.missed }),
      logs: this.logs.take(logReader),
      ...(scenario === this.scenario ? {} : { scenario }),
      ...(lastLed === this.lastLed ? {} : { lastLed }),
      measure: measure && { ...measure, newTrials: this.trials.splice(0, MAX_TRIALS) },
      sweep: sweep && {
        ...sweep.progress,
        changed: this.takeCells().map((cell) => sweep.cell(cell)),
      },
      coalesced: this.coalesced,
    };
    this.events = [];
    this.messages = [];
    this.facts = [];
    this.missed = undefined;
    this.coalesced = 0;
    this.scenario = scenario;
    this.lastLed = lastLed;
    return frame;
  }

  private takeCells(): number[] {
    const cells = [...this.cells].slice(0, MAX_CELLS);
    for (const cell of cells) this.cells.delete(cell);
    return cells;
  }
}
