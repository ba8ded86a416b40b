import type { LossBursts } from '../../shared/cluster/lossBursts';
import type { Random } from '../random';

interface LinkState {
  /** The burst parameters of this state. The link's state is reset when they change. */
  readonly bursts: LossBursts;
  inBurst: boolean;
  /** When the current burst, or the gap between bursts, ends. */
  untilMs: number;
}

/** Simulates bursty packet loss, independently per directed link: the Gilbert–Elliott model in continuous time. */
export class BurstyLinks {
  private readonly links = new Map<number, LinkState>();

  constructor(private readonly random: Random) {}

  clear(): void {
    this.links.clear();
  }

  /**
   * Returns whether a datagram sent at `sentMs` is lost.
   * @param link any number that identifies the link
   * @param sentMs must not decrease between calls for the same link
   * @param afterMs the time until a retransmission of that datagram, which only the present burst can lose
   */
  loses(link: number, bursts: LossBursts, sentMs: number, afterMs = 0): boolean {
    const state = this.stateOf(link, bursts, sentMs);
    while (state.untilMs <= sentMs) {
      state.inBurst = !state.inBurst;
      state.untilMs += this.stayMs(state);
    }
    return state.inBurst && sentMs + afterMs < state.untilMs && this.random() < bursts.loss;
  }

  /** Returns a link's state, creating it if needed. A new link starts in a burst with the steady-state probability. */
  private stateOf(link: number, bursts: LossBursts, nowMs: number): LinkState {
    const known = this.links.get(link);
    if (known !== undefined && areSame(known.bursts, bursts)) return known;
    const { meanGapMs, meanLengthMs } = bursts;
    const inBurst = this.random() < meanLengthMs / (meanGapMs + meanLengthMs);
    const fresh = { bursts, inBurst, untilMs: nowMs };
    fresh.untilMs += this.stayMs(fresh);
    this.links.set(link, fresh);
    return fresh;
  }

  private stayMs({ inBurst, bursts }: LinkState): number {
    return -(inBurst ? bursts.meanLengthMs : bursts.meanGapMs) * Math.log(1 - this.random());
  }
}

function areSame(a: LossBursts, b: LossBursts): boolean {
  return a.meanGapMs === b.meanGapMs && a.meanLengthMs === b.meanLengthMs && a.loss === b.loss;
}
