import type { NodeId } from '../../../shared/basics/ids';
import type { StampedFact } from '../../../shared/cluster/facts';
import type { LabFrame } from '../../../shared/contract/contract';
import type { TracedMessage } from '../../../shared/results/trace';
import type { LabView } from './frame';
import { isCandidacy } from './lastElection';

/** How far back one can go, ms. */
export const KEPT_MS = 60_000;
/** A window that was told of more than this keeps the newest; so many steps nobody takes. */
const MOST_MESSAGES = 40_000;
/** Old ones are dropped this many at a time, as each drop moves all that stay. */
const SPARE = 500;

export interface KeptFrame {
  readonly atMs: number;
  readonly view: LabView;
  /** Told in this frame: what happened since the last. */
  readonly facts: readonly StampedFact[];
}

/** What the window was told in the last minute. */
export interface Past {
  /** The oldest first; at least one. */
  readonly frames: readonly KeptFrame[];
  readonly messages: readonly TracedMessage[];
}

/** Keeps what frames tell, as long as it is of one cluster. */
export class History {
  #frames: KeptFrame[] = [];
  #messages: TracedMessage[] = [];
  #candidacyMs = -Infinity;
  /** Of earlier times some messages are forgotten. */
  #knownFromMs = -Infinity;

  /** @param view what the window shows with this frame */
  add(frame: LabFrame, view: LabView): void {
    if (frame.cluster === null) {
      this.forget();
      return;
    }
    this.#frames.push({ atMs: frame.nowMs, view, facts: frame.facts });
    for (const { kind, from, to, term, atMs, delayMs } of frame.messages) {
      const arrivedMs = delayMs === null ? null : atMs + delayMs;
      this.#messages.push({ kind, from, to, term, sentMs: atMs, arrivedMs });
    }
    if (frame.facts.some(isCandidacy)) this.#candidacyMs = frame.nowMs;
    const fromMs = frame.nowMs - KEPT_MS;
    drop(
      this.#frames,
      this.#frames.findIndex(({ atMs }) => atMs >= fromMs),
    );
    const isOld = this.#messages.findIndex(({ sentMs }) => sentMs >= fromMs);
    const tooMany = this.#messages.length - MOST_MESSAGES;
    if (drop(this.#messages, Math.max(isOld, tooMany)) && tooMany > isOld)
      this.#knownFromMs = this.#messages[0]?.sentMs ?? frame.nowMs;
  }

  forget(): void {
    this.#frames = [];
    this.#messages = [];
    this.#candidacyMs = -Infinity;
  }

  /** Has an election started in this time? */
  get hasElection(): boolean {
    return this.#candidacyMs >= this.#fromMs;
  }

  /** As it is now, whatever comes later; null while nothing is known of a cluster. */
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

  /** From here on nothing is missing. */
  get #fromMs(): number {
    return Math.max((this.#frames.at(-1)?.atMs ?? Infinity) - KEPT_MS, this.#knownFromMs);
  }
}

interface CrashedTime {
  readonly node: NodeId;
  readonly fromMs: number;
  toMs: number;
}

/** When nodes had no process: only the lab knows that a message reached nobody. */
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
