import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { Pace } from './pace';
import type { Message } from './raft/types';

/*
 * V8 may compile or collect garbage at any time, even just before an election timeout. This module disables the JIT
 * compilers until there is client load, and collects garbage ahead of need while no deadline is near.
 */

/** Sets V8 flags that avoid background compilation and long garbage collections. Call at process start. */
export function quietenV8(): void {
  // Keep the young generation at one megabyte, so that collections are short.
  setFlagsFromString('--semi-space-growth-factor=1');
  // Disable the JIT compilers. Without clients, the hottest code is the wait for a deadline, and compiling it on a
  // helper thread would take the CPU from that very wait.
  setFlagsFromString('--no-opt');
  setFlagsFromString('--no-maglev');
  setFlagsFromString('--no-sparkplug');
  // Keep unused bytecode: election code runs rarely, but must not need recompiling when it does.
  setFlagsFromString('--no-flush-bytecode');
}

/**
 * Sets V8 flags for short collections in a process that hosts many nodes and needs optimised code. Call at its start.
 */
export function shortenCollections(): void {
  setFlagsFromString('--semi-space-growth-factor=1');
  // On a busy machine, a parallel collection would wait for helper threads that get no CPU time.
  setFlagsFromString('--no-parallel-scavenge');
}

/** Switches V8 to throughput: enables the JIT compilers and collects garbage less often. */
function allowCompiling(): void {
  setFlagsFromString('--semi-space-growth-factor=2');
  // Limit heap growth: compacted entries are old-generation garbage, which would grow it to four times its live size.
  setFlagsFromString('--heap-growing-percent=100');
  setFlagsFromString('--sparkplug');
  setFlagsFromString('--maglev');
  setFlagsFromString('--opt');
}

type CollectYoung = (options: { type: 'minor' }) => void;
let collectYoung: CollectYoung | null | undefined;

/** Collects the young generation, which takes about a millisecond. */
export function collectGarbage(): void {
  if (collectYoung === undefined) collectYoung = exposedCollector();
  collectYoung?.({ type: 'minor' });
}

/** Returns V8's `gc` function, or null. V8 exposes it only in contexts created after `--expose-gc` is set. */
function exposedCollector(): CollectYoung | null {
  setFlagsFromString('--expose-gc');
  const gc: unknown = runInNewContext('globalThis.gc');
  return isCollector(gc) ? gc : null;
}

function isCollector(value: unknown): value is CollectYoung {
  return typeof value === 'function';
}

/** Minimum interval between forced collections, ms. Without client load, the young generation takes longer to fill. */
const COLLECT_EVERY_MS = 150;
/** No collection is forced when a deadline is nearer than this, ms. */
const CALM_MS = 10;
/** Time allowed for the replies to a heartbeat to arrive, on links without latency, ms. */
const REPLIES_MS = 10;

/** This many commands within `COUNTED_MS` indicate real client load, for which V8's JIT compilers are enabled. */
const MANY_COMMANDS = 100;
const COUNTED_MS = 1000;

/** The V8 operations that housekeeping triggers. Tests substitute fakes. */
export interface Chores {
  collectGarbage(): void;
  allowCompiling(): void;
  quietenV8(): void;
}

/** Runs garbage collection when no deadline is near, and enables V8's JIT compilers once there is client load. */
export class V8Housekeeping {
  private collectedMs = -Infinity;
  private hasClients = false;
  private isHectic = false;
  private countedFromMs = -Infinity;
  private commands = 0;
  private readonly pace = new Pace();
  private repliesAwaited = false;

  constructor(
    private readonly nowMs: () => number,
    private readonly deadlineMs: () => number,
    private readonly chores: Chores = { collectGarbage, allowCompiling, quietenV8 },
  ) {}

  /** Enables the JIT compilers while the node handles hundreds of votes or heartbeats per second. */
  setHectic(isHectic: boolean): void {
    this.isHectic = isHectic;
    if (isHectic) this.chores.allowCompiling();
    else if (!this.hasClients) this.chores.quietenV8();
  }

  /** Call after each message that the node has handled. */
  handled(message: Message): void {
    if (message.type === 'AppendEntriesReply') this.awaitReplies();
    else if (message.type === 'AppendEntries') {
      if (message.entries.length === 0) this.heartbeatOver();
      else this.commandsCame(message.entries.length);
    }
  }

  /** Records client commands received directly or from the leader, and enables the JIT compilers under load. */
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

  /** Delays a leader's garbage collection until heartbeat replies arrive, as their round trips are measured. */
  private awaitReplies(): void {
    if (this.repliesAwaited) return;
    this.repliesAwaited = true;
    setTimeout(() => {
      this.repliesAwaited = false;
      this.heartbeatOver();
    }, REPLIES_MS).unref();
  }

  /** Collects garbage if due. Just after a heartbeat is safe: no node campaigns before the minimum election timeout. */
  private heartbeatOver(): void {
    const nowMs = this.nowMs();
    if (this.deadlineMs() - nowMs < CALM_MS || nowMs - this.collectedMs < COLLECT_EVERY_MS) return;
    // Skip the collection under load: it would delay clients, and the young generation would refill immediately.
    if (this.isHectic || this.pace.isBusy(nowMs)) return;
    this.collectedMs = nowMs;
    this.chores.collectGarbage();
  }
}
