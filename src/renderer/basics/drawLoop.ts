/** A graphic that the draw loop repaints periodically, outside Vue's rendering. */
export interface Drawing {
  /** Minimum time between draws, ms; 0 for every frame. Read before each frame, so it may change. */
  readonly intervalMs: number;
  /** True for charts, which are expensive and are drawn less often with `sparesCharts`. */
  readonly isChart?: boolean;
  draw(localMs: number): void;
}

/**
 * Least time between frames, ms, which gives 30 and 10 frames per second on a 60 Hz display. Most of a frame's cost is
 * compositing, however little it changes. At 20 per second, heartbeats that are 75 ms apart seem to run backwards.
 */
const FRAME_GAP_MS = { focused: 26, unfocused: 92 };
/** Drawing time per frame after which throttled drawings are deferred, so that they spread over frames, ms. */
const BUDGET_MS = 4;
/** Interval between redraws of a chart with `sparesCharts`, ms. */
const RESTING_CHART_MS = 1900;
/** Factor by which a rest outlasts `restMs` if no data arrives to end it. */
const REST_SLACK = 1.5;

/**
 * The window's single animation loop. Each frame runs the per-frame drawings, then the due throttled ones, most overdue
 * first, until the time budget is spent (but at least one).
 */
export class DrawLoop {
  /** Expected interval between calls of `wake`, until which the loop rests, ms. Above 0 while a fast measurement, a sweep or a hectic cluster needs the CPU. */
  restMs = 0;
  /** Whether charts are drawn less often, because a fast measurement changes them all the time. */
  sparesCharts = false;
  /** Registered drawings, each with the time of its last draw. */
  readonly #drawings = new Map<Drawing, number>();
  readonly #frameTimes: number[] = [];
  #running = false;
  /** Earliest time of the next frame. */
  #dueMs = -Infinity;
  #rest: ReturnType<typeof setTimeout> | null = null;

  constructor(
    private readonly request: (callback: (localMs: number) => void) => void = (callback) => {
      requestAnimationFrame(callback);
    },
    private readonly nowMs: () => number = () => performance.now(),
    private readonly hasFocus: () => boolean = () => document.hasFocus(),
  ) {}

  /** Registers a drawing, and returns a function that removes it. */
  add(drawing: Drawing): () => void {
    this.#drawings.set(drawing, -Infinity);
    if (!this.#running) {
      this.#running = true;
      this.request(this.#frame);
    }
    return () => {
      this.#drawings.delete(drawing);
      if (this.#drawings.size > 0) return;
      this.#dueMs = -Infinity;
      this.#endRest();
    };
  }

  /** Reports new data. A throttled loop then draws at once, so that canvases and elements are painted in one frame. */
  readonly wake = (): void => {
    if (this.restMs > 0) this.#endRest();
  };

  readonly #endRest = (): void => {
    if (this.#rest === null) return;
    clearTimeout(this.#rest);
    this.#rest = null;
    this.request(this.#frame);
  };

  get fps(): number {
    return this.#frameTimes.length;
  }

  readonly #frame = (localMs: number): void => {
    if (this.#drawings.size === 0) {
      this.#running = false;
      return;
    }
    // After a rest, Chromium may first deliver the display's previous frame. Drawing it would make the pace uneven.
    if (localMs < this.#dueMs) {
      this.request(this.#frame);
      return;
    }
    const begun = this.nowMs();
    this.#dueMs = localMs + (this.hasFocus() ? FRAME_GAP_MS.focused : FRAME_GAP_MS.unfocused);
    this.#rest = setTimeout(this.#endRest, this.restMs > 0 ? REST_SLACK * this.restMs : this.#dueMs - begun);
    const due = [...this.#drawings].filter(
      ([{ intervalMs, isChart }, last]) =>
        localMs - last >= (isChart === true && this.sparesCharts ? RESTING_CHART_MS : intervalMs),
    );
    const slow = due.filter(([{ intervalMs }]) => intervalMs > 0).sort((a, b) => a[1] - b[1]);
    for (const [drawing] of due) if (drawing.intervalMs === 0) this.#draw(drawing, localMs);
    for (const [i, [drawing]] of slow.entries()) {
      if (i > 0 && this.nowMs() - begun >= BUDGET_MS) break;
      this.#draw(drawing, localMs);
    }
    this.#countFrame(localMs);
  };

  #draw(drawing: Drawing, localMs: number): void {
    this.#drawings.set(drawing, localMs);
    drawing.draw(localMs);
  }

  #countFrame(localMs: number): void {
    this.#frameTimes.push(localMs);
    while ((this.#frameTimes[0] ?? localMs) <= localMs - 1000) this.#frameTimes.shift();
  }
}

export const drawLoop = new DrawLoop();
