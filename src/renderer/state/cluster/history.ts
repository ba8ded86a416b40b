import type { NodeId } from '../../../shared/basics/ids';
import type { StampedFact } from '../../../shared/cluster/facts';
import type { LabFrame } from '../../../shared/contract/contract';
import type { TracedMessage } from '../../../shared/results/trace';
import { shownNowMs } from './clock';
import type { LabView } from './frame';
import { isCandidacy } from './lastElection';

/** Length of the history that can be replayed, ms. */
export const KEPT_MS = 60_000;
/** Limit on the messages kept in the replay history; beyond it the oldest are dropped. */
const MOST_MESSAGES = 40_000;
/** Limit on the facts kept. In a storm, the history is shorter than a minute. */
const MOST_FACTS = 10_000;
/** Minimum number of old items to drop at a time, because each drop shifts the whole array. */
const SPARE = 500;

export interface KeptFrame {
  readonly atMs: number;
  readonly view: LabView;
  /** Facts delivered with this frame, which occurred since the previous frame. */
  readonly facts: readonly StampedFact[];
}

/** The frames and messages that the window received in the last minute. */
export interface Past {
  /** Recorded frames, oldest first; never empty. */
  readonly frames: readonly KeptFrame[];
  readonly messages: readonly TracedMessage[];
}

/** Records the last minute of frames and messages of one cluster, for replay. */
export class History {
  #frames: KeptFrame[] = [];
  #messages: TracedMessage[] = [];
  #facts = 0;
  #candidacyMs = -Infinity;
  /** Lab time before which messages or facts were dropped because of the size limits, ms. */
  #knownFromMs = -Infinity;

  /** Records a frame and the view that results from it, or clears the history if no cluster is running. */
  add(frame: LabFrame, view: LabView): void {
    if (frame.cluster === null) {
      this.forget();
      return;
    }
    const nowMs = shownNowMs(frame);
    this.#frames.push({ atMs: nowMs, view, facts: frame.facts });
    for (const { kind, from, to, term, atMs, delayMs } of frame.messages) {
      const arrivedMs = delayMs === null ? null : atMs + delayMs;
      this.#messages.push({ kind, from, to, term, sentMs: atMs, arrivedMs });
    }
    if (frame.facts.some(isCandidacy)) this.#candidacyMs = nowMs;
    const fromMs = nowMs - KEPT_MS;
    this.#facts += frame.facts.length;
    while (
      this.#frames.length > 1 &&
      (this.#facts > MOST_FACTS || (this.#frames[0]?.atMs ?? nowMs) < fromMs)
    ) {
      const { atMs = fromMs, facts = [] } = this.#frames.shift() ?? {};
      this.#facts -= facts.length;
      this.#knownFromMs = Math.max(this.#knownFromMs, atMs);
    }
    const isOld = this.#messages.findIndex(({ sentMs }) => sentMs >= fromMs);
    const tooMany = this.#messages.length - MOST_MESSAGES;
    if (drop(this.#messages, Math.max(isOld, tooMany)) && tooMany > isOld)
      this.#knownFromMs = this.#messages[0]?.sentMs ?? nowMs;
  }

  forget(): void {
    this.#frames = [];
    this.#facts = 0;
    this.#knownFromMs = -Infinity;
    this.#messages = [];
    this.#candidacyMs = -Infinity;
  }

  get hasElection(): boolean {
    return this.#candidacyMs >= this.#fromMs;
  }

  /** Returns a copy of the history that later frames do not change, or null if the history is empty. */
  copy(): Past | null {
    if (this.#frames.length === 0) return null;
    const crashed = crashedTimes(this.#frames);
    const reachedNobody = ({ to, arrivedMs }: TracedMessage): boolean =>
      arrivedMs !== null &&
      crashed.some(({ node, fromMs, toMs }) => node === to && arrivedMs >= fromMs && arrivedMs < toMs);
    return {
      frames: this.#frames.filter(({ atMs }) => atMs >= this.#fromMs),
      messages: this.#messages.map((one) => (reachedNobody(one) ? { ...one, arrivedMs: null } : one)),
    };
  }

  /** Lab time from which the history is complete, ms. */
  get #fromMs(): number {
    return Math.max((this.#frames.at(-1)?.atMs ?? Infinity) - KEPT_MS, this.#knownFromMs);
  }
}

interface CrashedTime {
  readonly node: NodeId;
  readonly fromMs: number;
  toMs: number;
}

/** Returns the intervals in which each node was crashed, to identify messages that were never received. */
function crashedTimes(frames: readonly KeptFrame[]): readonly CrashedTime[] {
  const times: CrashedTime[] = [];
  const open = new Map<NodeId, CrashedTime>();
  for (const { atMs, view } of frames) {
    for (const { id, process } of view.latest?.nodes ?? []) {
      const known = open.get(id);
      if (process === 'crashed' && known === undefined) {
        const time = { node: id, fromMs: atMs, toMs: Infinity };
        open.set(id, time);
        times.push(time);
      } else if (process !== 'crashed' && known !== undefined) {
        known.toMs = atMs;
        open.delete(id);
      }
    }
  }
  return times;
}

function drop(kept: unknown[], old: number): boolean {
  if (old < SPARE) return false;
  kept.splice(0, old);
  return true;
}
