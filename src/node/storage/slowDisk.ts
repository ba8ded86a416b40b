import { isNone, type Distribution } from '../../shared/delays/distribution';
import type { Clock } from '../clock';
import type { Random } from '../random';
import { drawDelayMs } from '../transport/delay';
import type { CompactingStorage } from './storage';

interface Write {
  readonly sequence: number;
  /** Earliest time at which the write may be reported as durable, cluster ms. */
  dueMs: number;
}

/**
 * Simulates a slow disk: each write takes at least a randomly drawn delay. `over` wraps a storage, which reports to
 * `written`; `onDurable` is called once the delay has also elapsed.
 */
export class SlowDisk {
  /** Distribution of the minimum write time. A change applies only to later writes. */
  delay: Distribution;
  /** Writes whose delay has not elapsed, oldest first. */
  private readonly writes: Write[] = [];
  private writtenSequence = 0;

  constructor(
    delay: Distribution,
    private readonly random: Random,
    private readonly clock: Clock,
    private readonly onDurable: (sequence: number) => void,
  ) {
    this.delay = delay;
  }

  /** Wraps a storage to delay its writes. The storage must report durability to this object's `written`. */
  over(storage: CompactingStorage): CompactingStorage {
    return {
      append: (persist) => {
        this.begin(persist.sequence);
        storage.append(persist);
      },
      saveSnapshot: (snapshot) => storage.saveSnapshot(snapshot),
      compact: (state) => {
        storage.compact(state);
      },
      close: () => storage.close(),
    };
  }

  /** Callback for the wrapped storage: all writes up to `sequence` are durable. */
  readonly written = (sequence: number): void => {
    this.writtenSequence = sequence;
    this.settle();
  };

  /** Lets the writes in progress end no later than one that begins now. Call it after `delay` has changed. */
  hasten(): void {
    if (this.writes.length === 0) return;
    const dueMs = this.clock.nowMs() + drawDelayMs(this.delay, this.random);
    for (const write of this.writes) write.dueMs = Math.min(write.dueMs, dueMs);
    this.clock.runAbout(dueMs, this.settle);
  }

  private begin(sequence: number): void {
    if (isNone(this.delay) && this.writes.length === 0) return;
    const nowMs = this.clock.nowMs();
    const before = this.writes.at(-1)?.dueMs ?? nowMs;
    const dueMs = Math.max(before, nowMs + drawDelayMs(this.delay, this.random));
    this.writes.push({ sequence, dueMs });
    this.clock.runAbout(dueMs, this.settle);
  }

  private readonly settle = (): void => {
    const nowMs = this.clock.nowMs();
    while ((this.writes[0]?.dueMs ?? Infinity) <= nowMs) this.writes.shift();
    const notYet = this.writes[0]?.sequence ?? Infinity;
    const durable = Math.min(this.writtenSequence, notYet - 1);
    if (durable > 0) this.onDurable(durable);
  };
}
