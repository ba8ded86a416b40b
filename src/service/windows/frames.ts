import type { LogReader } from '../../lab/cluster/logReader';
import type { ClusterSnapshot } from '../../shared/cluster/clusterSnapshot';
import type { FollowedCluster, LabFrame, WindowApi } from '../../shared/contract/contract';
import type { LabEvent } from '../../shared/cluster/labEvent';
import type { LogRange } from '../../shared/cluster/logView';
import type { MeasurementProgress } from '../../shared/contract/measurement';
import type { StampedFact } from '../../shared/cluster/facts';
import type { MessageTrace } from '../../shared/cluster/control/toLab';
import type { TrialRecord } from '../../shared/results/trialRecord';
import type { SafetyCounts } from '../../shared/safety/safetyReport';
import type { OpenScenarioState } from '../../shared/scenario/progress';
import type { SweepCell, SweepProgress } from '../../shared/sweep/sweepData';
import { WatchedLogs } from './watchedLogs';

/** At most 30 frames a second. */
export const FRAME_INTERVAL_MS = 34;
const MAX_UNACKNOWLEDGED = 2;
/** A frame stays small however long its window was away. */
const MAX_MESSAGES = 400;
const MAX_FACTS = 2000;
const MAX_EVENTS = 500;
const MAX_TRIALS = 2000;
const MAX_CELLS = 250;

/** What is the same for every window in one frame. */
export interface FrameSource {
  readonly nowMs: number;
  readonly wallMs: number;
  readonly cluster: ClusterSnapshot | null;
  readonly followed?: FollowedCluster;
  readonly safety: SafetyCounts | null;
  /** Reads the cluster's logs; null without a cluster. */
  readonly logReader: Pick<LogReader, 'watch'> | null;
  readonly traceEvery: number;
  /** Another object whenever something has changed. */
  readonly scenario: OpenScenarioState | null;
  readonly measure: Omit<MeasurementProgress, 'newTrials'> | null;
  readonly sweep: {
    readonly progress: Omit<SweepProgress, 'changed'>;
    cell(cell: number): SweepCell;
  } | null;
  readonly sweepQueue: readonly string[];
  readonly manualElections?: number;
}

/**
 * One window's frames. What happens between two frames is gathered here; while the window has two frames that it has
 * not acknowledged, frames are folded into the next one, and counted.
 */
export class FrameFeed {
  private sequence = 0;
  private unacknowledged = 0;
  private coalesced = 0;
  private events: LabEvent[];
  private messages: MessageTrace[] = [];
  private facts: StampedFact[] = [];
  private trials: TrialRecord[];
  private readonly cells: Set<number>;
  private readonly logs = new WatchedLogs();
  /** As the window knows it; undefined before its first frame. */
  private scenario: OpenScenarioState | null | undefined;

  /** `events`, `trials` and `cells` (of a sweep) are what happened before the window came. */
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
    if (this.events.length > MAX_EVENTS) this.events.shift();
  }

  addMessage(message: MessageTrace): void {
    this.messages.push(message);
    if (this.messages.length > MAX_MESSAGES) this.messages.shift();
  }

  addFact(fact: StampedFact): void {
    this.facts.push(fact);
    if (this.facts.length > MAX_FACTS) this.facts.shift();
  }

  addTrials(trials: readonly TrialRecord[]): void {
    for (const trial of trials) this.trials.push(trial);
  }

  /** A new measurement begins: trials of the last one that were not yet sent are dropped. */
  forgetTrials(): void {
    this.trials = [];
  }

  /** A cell of the sweep has new trials. */
  addCell(cell: number): void {
    this.cells.add(cell);
  }

  /** A sweep begins; these cells have trials already. */
  replaceCells(cells: readonly number[]): void {
    this.cells.clear();
    for (const cell of cells) this.cells.add(cell);
  }

  /** @param range null: the window does not look at logs */
  watchLogs(range: LogRange | null): void {
    this.logs.show(range);
  }

  /** Sends one frame, or counts it as folded into the next when the window is behind. */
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
    // A window that has gone acknowledges nothing; its feed ends with its connection.
    this.window.frame(frame).then(acknowledged, acknowledged);
  }

  private take({ measure, sweep, logReader, scenario, ...source }: FrameSource): LabFrame {
    this.sequence += 1;
    const frame: LabFrame = {
      ...source,
      sequence: this.sequence,
      events: this.events,
      messages: this.messages,
      facts: this.facts,
      logs: this.logs.take(logReader),
      ...(scenario === this.scenario ? {} : { scenario }),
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
    this.coalesced = 0;
    this.scenario = scenario;
    return frame;
  }

  private takeCells(): number[] {
    const cells = [...this.cells].slice(0, MAX_CELLS);
    for (const cell of cells) this.cells.delete(cell);
    return cells;
  }
}
