import type { WindowApi } from '../../shared/contract/contract';
import { FAST_FRAME_MS } from '../../shared/contract/measurement';
import type { MessageTrace } from '../../shared/cluster/control/toLab';
import type { StampedFact } from '../../shared/cluster/facts';
import type { LabEvent } from '../../shared/cluster/labEvent';
import type { LogRange } from '../../shared/cluster/logView';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { monotonicMs } from '../../shared/basics/time';
import { FRAME_INTERVAL_MS, FrameFeed, type FrameSource } from './frames';

const KEPT_EVENTS = 500;
/** Enough for the charts to have no gap when a hidden window is shown again. */
const HIDDEN_FRAME_INTERVAL_MS = 1000;

/** What a new window is shown first. */
export interface UnderWay {
  /** Of the measurement that runs or ran last. */
  readonly trials: readonly TrialRecord[];
  /** Of the sweep that runs or ran last. */
  readonly cells: readonly number[];
}

/** What the lab does for one window alone. */
export interface OpenWindow {
  watchLogs(range: LogRange | null): void;
  setVisible(isVisible: boolean): void;
  close(): void;
}

/** The windows on one lab. All show the same: each gets events in its next frame, and later windows get them, too. */
export class Windows {
  private readonly feeds = new Set<FrameFeed>();
  private readonly hidden = new Set<FrameFeed>();
  private readonly events: LabEvent[] = [];
  private eventCount = 0;
  private timer: NodeJS.Timeout | null = null;
  /** Null without a timer. */
  private intervalMs: number | null = null;
  private visibleIntervalMs = FRAME_INTERVAL_MS;
  private isStopped = false;

  /** @param source what all frames of one moment have in common */
  constructor(private readonly source: () => FrameSource) {}

  get anyVisible(): boolean {
    return this.feeds.size > this.hidden.size;
  }

  open(window: WindowApi, { trials, cells }: UnderWay): OpenWindow {
    const feed = new FrameFeed(window, this.events, trials, cells);
    this.feeds.add(feed);
    this.schedule();
    return {
      watchLogs: (range) => {
        feed.watchLogs(range);
      },
      setVisible: (isVisible) => {
        if (isVisible) this.hidden.delete(feed);
        else if (this.feeds.has(feed)) this.hidden.add(feed);
        this.schedule();
      },
      close: () => {
        this.feeds.delete(feed);
        this.hidden.delete(feed);
        feed.watchLogs(null);
        this.schedule();
      },
    };
  }

  /** Visible windows get frames rarely while a fast measurement or sweep needs the processors. */
  setFastMode(isRunning: boolean): void {
    this.visibleIntervalMs = isRunning ? FAST_FRAME_MS : FRAME_INTERVAL_MS;
    this.schedule();
  }

  private schedule(): void {
    const hasFrames = this.feeds.size > 0 && !this.isStopped;
    const intervalMs = !hasFrames
      ? null
      : this.anyVisible
        ? this.visibleIntervalMs
        : HIDDEN_FRAME_INTERVAL_MS;
    if (intervalMs === this.intervalMs) return;
    this.intervalMs = intervalMs;
    if (this.timer !== null) clearInterval(this.timer);
    this.timer = intervalMs === null ? null : setInterval(this.sendFrames, intervalMs);
  }

  private readonly sendFrames = (): void => {
    const source = this.source();
    this.each((feed) => {
      feed.offer(source);
    });
  };

  each(visit: (feed: FrameFeed) => void): void {
    for (const feed of this.feeds) visit(feed);
  }

  readonly addMessage = (message: MessageTrace): void => {
    for (const feed of this.feeds) feed.addMessage(message);
  };

  readonly addFact = (fact: StampedFact): void => {
    for (const feed of this.feeds) feed.addFact(fact);
  };

  tell(event: Omit<LabEvent, 'sequence'>): void {
    this.eventCount += 1;
    const numbered = { ...event, sequence: this.eventCount };
    this.events.push(numbered);
    if (this.events.length > KEPT_EVENTS) this.events.shift();
    this.each((feed) => {
      feed.addEvent(numbered);
    });
  }

  /** Says something of the lab itself, now. */
  note(text: string, kind: LabEvent['kind'] = 'info'): void {
    this.tell({ atMs: monotonicMs(), kind, node: null, text, marker: null });
  }

  /** A warning that the user must not miss. */
  alert(text: string): void {
    this.tell({ atMs: monotonicMs(), kind: 'warning', node: null, text, marker: null, alert: true });
  }

  /** No more frames. */
  stop(): void {
    this.isStopped = true;
    this.schedule();
  }
}
