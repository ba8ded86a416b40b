import type { TracedMessage } from '../../../shared/results/trace';
import type { DrawnMessage, MessagesToDraw } from './messagesInFlight';

/** A lost message is drawn here on its way. */
const LOST_AT = 0.4;
/** Enough to be drawn as lost, and to be seen. */
const HARDLY_FADED = 0.01;

/** The messages of a past that is looked at, each where it was: only the newest of them may have been seen before. */
export class PastMessages implements MessagesToDraw {
  readonly every = 1;

  /**
   * @param shortestMs how long each is drawn at least
   * @param chosen the one that is looked at: it is drawn halfway at any time
   */
  constructor(
    private readonly messages: readonly TracedMessage[],
    private readonly shortestMs: number,
    private readonly chosen: TracedMessage | null = null,
  ) {}

  at(nowMs: number): DrawnMessage[] {
    const drawn: DrawnMessage[] = [];
    for (const trace of this.messages) {
      if (trace === this.chosen) continue;
      const travelMs = Math.max((trace.arrivedMs ?? trace.sentMs) - trace.sentMs, this.shortestMs);
      const part = (nowMs - trace.sentMs) / travelMs;
      if (part >= 0 && part < 1) drawn.push(drawnAt(trace, part));
    }
    if (this.chosen !== null) drawn.push({ ...drawnAt(this.chosen, 0.5), chosen: true });
    return drawn;
  }
}

function drawnAt(trace: TracedMessage, part: number): DrawnMessage {
  if (trace.arrivedMs !== null) return { trace, progress: part, fade: 0 };
  return { trace, progress: Math.min(LOST_AT, part), fade: part < LOST_AT ? 0 : HARDLY_FADED };
}
