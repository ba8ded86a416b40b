import { waitEndsMs, waitQuantile, type ElectionRules, type Wait } from '../../../shared/systems/elections';
import { crashRandom } from './crashRandom';

/** This file gives the waits of all election rules one shape, because V8 optimises code for the shapes that it has seen. */

export class DrawnWait {
  /** The limits of a timer, as fractions even if they are whole. NaN for a wait of another kind. */
  private minMs = NaN;
  private widthMs = NaN;

  constructor(private readonly wait: Wait) {
    if (wait.kind !== 'timer') return;
    this.minMs = wait.minMs;
    this.widthMs = wait.maxMs - wait.minMs;
  }

  /** See `waitEndsMs`. */
  endsMs(fromMs: number, phase: number): number {
    return this.widthMs >= 0
      ? fromMs + (this.minMs + crashRandom() * this.widthMs)
      : waitEndsMs(this.wait, fromMs, phase, crashRandom);
  }
}

/** The waits of one server. See `ElectionRules`. */
export interface Waits {
  readonly follower: DrawnWait;
  readonly candidate: DrawnWait;
  readonly voter: DrawnWait;
  readonly refuses: DrawnWait | 'until-it-stands' | null;
  /** Infinity if a leader never steps down. */
  readonly stepsDownMs: number;
}

export function waitsOf({
  follower,
  candidate,
  voter = candidate,
  refuses,
  stepsDown,
}: ElectionRules): Waits {
  return {
    follower: new DrawnWait(follower),
    candidate: new DrawnWait(candidate),
    voter: new DrawnWait(voter),
    refuses: refuses === null || refuses === 'until-it-stands' ? refuses : new DrawnWait(refuses),
    stepsDownMs: stepsDown === null ? Infinity : waitQuantile(stepsDown, 0.5),
  };
}
