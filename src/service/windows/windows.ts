import type { WindowApi } from '../../shared/contract/contract';
import { FAST_FRAME_MS } from '../../shared/contract/measurement';
import type { MessageTrace } from '../../shared/cluster/control/toLab';
import type { StampedFact } from '../../shared/cluster/facts';
import type { LabEvent } from '../../shared/cluster/labEvent';
import type { LogRange } from '../../shared/cluster/logView';
import { HECTIC_INTERVAL_MS } from '../../shared/cluster/strain';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { monotonicMs } from '../../shared/basics/time';
import { FRAME_INTERVAL_MS, FrameFeed, type FrameSource } from './frames';

const KEPT_EVENTS = 500;
/** Frame interval while all windows are hidden, ms. Short enough that charts have no gap when shown again. */
const HIDDEN_FRAME_INTERVAL_MS = 1000;

/** Progress of the latest measurement and sweep, sent to a window when it connects. */
export interface UnderWay {
  /** Trials of the running or most recent measurement. */
  readonly trials: readonly TrialRecord[];
  /** Indices of the started cells of the running or most recent sweep. */
  readonly cells: readonly number[];
}

export interface OpenWindow {
  watchLogs(range: LogRange | null): void;
  setVisible(isVisible: boolean): void;
  close(): void;
}

/** Broadcasts frames to all windows connected to a lab, and keeps recent events for windows that connect later. */
export class Windows {
  private readonly feeds = new Set<FrameFeed>();
  private readonly hidden = new Set<FrameFeed>();
  private readonly events: LabEvent[] = [];
  private eventCount = 0;
  private timer: NodeJS.Timeout | null = null;
  /** Current interval of the frame timer, ms, or null if the timer is stopped. */
  private intervalMs: number | null = null;
  private visibleIntervalMs = FRAME_INTERVAL_MS;
  private isHectic = false;
  private isStopped = false;

  /** @param source returns the current frame content that all windows share */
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

  /** Lowers the frame rate while a fast measurement or sweep is running, to leave the CPU to its nodes. */
  setFastMode(isRunning: boolean): void {
    this.visibleIntervalMs = isRunning ? FAST_FRAME_MS : FRAME_INTERVAL_MS;
    this.schedule();
  }

  private schedule(): void {
    const hasFrames = this.feeds.size > 0 && !this.isStopped;
    const intervalMs = !hasFrames
      ? null
      : this.anyVisible
        ? Math.max(this.visibleIntervalMs, this.isHectic ? HECTIC_INTERVAL_MS : 0)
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
    this.isHectic = source.cluster?.strain === 'hectic';
    this.schedule();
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

  /** Sends all windows an event that concerns the lab rather than a node, stamped with the current time. */
  note(text: string, kind: LabEvent['kind'] = 'info'): void {
    this.tell({ atMs: monotonicMs(), kind, node: null, text, marker: null });
  }

  /** Sends all windows a warning that is also shown as a pop-up message. */
  alert(text: string): void {
    this.tell({ atMs: monotonicMs(), kind: 'warning', node: null, text, marker: null, alert: true });
  }

  /** Stops sending frames permanently. */
  stop(): void {
    this.isStopped = true;
    this.schedule();
  }
}
