import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { Pace } from './pace';
import type { Message } from './raft/types';

/*
 * V8 compiles and collects garbage when it likes, also in the last millisecond before an election is due. Here both are
 * put off until no deadline is near.
 */

/** Call at the start. */
export function quietenV8(): void {
  // The young generation stays at one megabyte: collections are short.
  setFlagsFromString('--semi-space-growth-factor=1');
  // Without clients nothing runs as often as the wait for a deadline, so that is what would be optimised, on a helper
  // thread that takes the processor from it.
  setFlagsFromString('--no-opt');
  setFlagsFromString('--no-maglev');
  setFlagsFromString('--no-sparkplug');
  // An election runs code that has not run for long: it must still be compiled.
  setFlagsFromString('--no-flush-bytecode');
}

/** Call at the start of a host, which needs optimised code and has no moment without a deadline. */
export function shortenCollections(): void {
  setFlagsFromString('--semi-space-growth-factor=1');
  // On a busy machine, a collection would wait for helper threads that have no processor.
  setFlagsFromString('--no-parallel-scavenge');
}

/** From now on V8 optimises what runs often, and collects garbage less often: clients get more commands a second. */
function allowCompiling(): void {
  setFlagsFromString('--semi-space-growth-factor=2');
  // Entries that were compacted away are garbage of the old generation, which would grow to four times what it needs.
  setFlagsFromString('--heap-growing-percent=100');
  setFlagsFromString('--sparkplug');
  setFlagsFromString('--opt');
}

type CollectYoung = (options: { type: 'minor' }) => void;
let collectYoung: CollectYoung | null | undefined;

/** Collects the young generation, which takes about a millisecond. */
export function collectGarbage(): void {
  if (collectYoung === undefined) collectYoung = exposedCollector();
  collectYoung?.({ type: 'minor' });
}

/** V8 gives the collector only to contexts that are made after this flag is set. */
function exposedCollector(): CollectYoung | null {
  setFlagsFromString('--expose-gc');
  const gc: unknown = runInNewContext('globalThis.gc');
  return isCollector(gc) ? gc : null;
}

function isCollector(value: unknown): value is CollectYoung {
  return typeof value === 'function';
}

/** Often enough that the young generation is never full, ms. */
const COLLECT_EVERY_MS = 150;
/** No garbage is collected when a deadline is nearer than this, ms. */
const CALM_MS = 10;
/** A heartbeat's replies are back by then, on links without latency, ms. */
const REPLIES_MS = 10;

/** So many commands within so long come from clients, not from an experiment: they are worth optimising for. */
const MANY_COMMANDS = 100;
const COUNTED_MS = 1000;

/** Tests give others. */
export interface Chores {
  collectGarbage(): void;
  allowCompiling(): void;
}

/** Has V8 do its work when no deadline is near, or when clients' commands matter more. */
export class V8Housekeeping {
  private collectedMs = -Infinity;
  private hasClients = false;
  private countedFromMs = -Infinity;
  private commands = 0;
  private readonly pace = new Pace();
  private repliesAwaited = false;

  constructor(
    /** Monotonic ms. */
    private readonly nowMs: () => number,
    /** When the node's next timer is due. */
    private readonly deadlineMs: () => number,
    private readonly chores: Chores = { collectGarbage, allowCompiling },
  ) {}

  /** Call after each message that the node has handled. */
  handled(message: Message): void {
    if (message.type === 'AppendEntriesReply') this.awaitReplies();
    else if (message.type === 'AppendEntries') {
      if (message.entries.length === 0) this.heartbeatOver();
      else this.commandsCame(message.entries.length);
    }
  }

  /** Clients' commands have come, directly or from the leader. */
  commandsCame(count: number): void {
    const nowMs = this.nowMs();
    this.pace.proposed(nowMs);
    if (this.hasClients) return;
    if (nowMs - this.countedFromMs > COUNTED_MS) {
      this.countedFromMs = nowMs;
      this.commands = 0;
    }
    this.commands += count;
    if (this.commands < MANY_COMMANDS) return;
    this.hasClients = true;
    this.chores.allowCompiling();
  }

  /** A leader waits for all replies first, as their round trips are measured. */
  private awaitReplies(): void {
    if (this.repliesAwaited) return;
    this.repliesAwaited = true;
    setTimeout(() => {
      this.repliesAwaited = false;
      this.heartbeatOver();
    }, REPLIES_MS).unref();
  }

  /** Nobody stands for election until the shortest timeout is over. */
  private heartbeatOver(): void {
    const nowMs = this.nowMs();
    if (this.deadlineMs() - nowMs < CALM_MS || nowMs - this.collectedMs < COLLECT_EVERY_MS) return;
    // Clients would wait for it, and fill the young generation again at once.
    if (this.pace.isBusy(nowMs)) return;
    this.collectedMs = nowMs;
    this.chores.collectGarbage();
  }
}
