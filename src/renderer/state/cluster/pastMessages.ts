import type { TracedMessage } from '../../../shared/results/trace';
import type { DrawnMessage, MessagesToDraw } from './messagesInFlight';

/** Fraction of its link at which a lost message stops. */
const LOST_AT = 0.4;
/** Fade of a lost message: above 0 so that it is drawn as lost, but small enough that it stays visible. */
const HARDLY_FADED = 0.01;

/** Draws recorded messages at their positions at any past time, without sampling. */
export class PastMessages implements MessagesToDraw {
  readonly every = 1;

  /**
   * @param shortestMs minimum time for which each message is drawn, in lab ms
   * @param chosen the selected message, which is always drawn in mid-flight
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
