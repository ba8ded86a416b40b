import { isolateNode, NO_FAULTS } from '../../../src/lab/cluster/linkFaults';
import { RaftChecker } from '../../../src/lab/safety/raftChecker';
import { happeningOf } from '../../../src/lab/safety/raftFacts';
import type { DelayModel } from '../../../src/lab/simulation/delayModel';
import { VirtualCluster } from '../../../src/lab/simulation/virtualCluster';
import { RaftCore } from '../../../src/node/raft/core';
import type { Input, Output, RaftConfig, RestoredState } from '../../../src/node/raft/types';
import { seededRandom, type Random } from '../../../src/node/random';
import { nodeLetter, serverIds, type NodeId } from '../../../src/shared/basics/ids';
import type { RaftEvent, RaftHappening } from '../../../src/shared/safety/raftEvent';
import type { SafetyProperty } from '../../../src/shared/safety/violation';
import { marksOf } from '../../../src/tools/check/jsonlParser';
import { TIMING } from '../../node/raft/support';

/** Tells a checker what a core does. Defective cores extend it. */
export class ToldCore extends RaftCore {
  readonly #tell: (happening: RaftHappening) => void;

  constructor(
    config: RaftConfig,
    restored: RestoredState,
    nowMs: number,
    tell: (happening: RaftHappening) => void,
  ) {
    super(config, restored, nowMs);
    this.#tell = tell;
    tell({ type: 'started', log: { afterIndex: 0, ...marksOf(restored.entries) } });
  }

  override step(input: Input, nowMs: number): Output {
    const output = this.act(input, nowMs);
    const { persist, facts, applyFrom, applyTo } = output;
    for (const fact of facts) {
      const happening = happeningOf(fact, this.id);
      if (happening !== null) this.#tell(happening);
    }
    if (persist?.log) {
      const { fromIndex, entries } = persist.log;
      this.#tell({ type: 'wrote', fromIndex, ...marksOf(entries) });
    }
    if (applyTo > applyFrom) this.#tell({ type: 'applied', index: applyTo, term: this.currentTerm });
    return output;
  }

  protected act(input: Input, nowMs: number): Output {
    return super.step(input, nowMs);
  }
}

/** Messages take up to 40 ms, so they overtake each other, and some are lost. */
class RoughNetwork implements DelayModel {
  readonly #random: Random;

  constructor(random: Random) {
    this.#random = random;
  }

  messageDelayMs(): number {
    return this.#random() < 0.05 ? Infinity : 0.1 + 40 * this.#random() ** 3;
  }
  reactionMs(): number {
    return 0;
  }
  persistDelayMs(): number {
    return 3 * this.#random();
  }
  timerLateMs(): number {
    return this.#random();
  }
}

export interface CheckedClusterOptions {
  readonly nodes: number;
  readonly seed: number;
  /** Absent: one that reorders messages and loses some. */
  readonly network?: DelayModel;
  readonly maxAppendBytes?: number;
  readonly core?: typeof ToldCore;
  /** What a restarted server finds, given what it had written. */
  readonly recovers?: (disk: RestoredState) => RestoredState;
  /** Hears what the checker hears. */
  readonly told?: (event: RaftEvent) => void;
}

/** A cluster in virtual time whose servers crash, are cut off and come back, while a checker looks on. */
export class CheckedCluster {
  readonly checker = new RaftChecker();
  readonly cluster: VirtualCluster;
  readonly random: Random;
  readonly #options: CheckedClusterOptions;
  readonly #servers: readonly NodeId[];
  #starts = 0;
  #proposed = 0;

  constructor(options: CheckedClusterOptions) {
    this.#options = options;
    this.#servers = serverIds(options.nodes);
    this.random = seededRandom(options.seed);
    this.cluster = new VirtualCluster(
      options.network ?? new RoughNetwork(this.random),
      { fact: () => undefined },
      true,
    );
    for (const id of this.#servers) this.start(id, { currentTerm: 0, votedFor: null, entries: [] });
  }

  start(id: NodeId, restored: RestoredState): void {
    this.#starts += 1;
    const { core: Core = ToldCore, seed, maxAppendBytes = 8000 } = this.#options;
    const random = seededRandom(seed, this.#starts);
    const config = { id, servers: this.#servers, timing: TIMING, random, maxAppendBytes };
    const core = new Core(config, restored, this.cluster.nowMs, (happening) => {
      this.#take({ ...happening, node: nodeLetter(id), atMs: this.cluster.nowMs });
    });
    this.cluster.start(core, undefined, restored);
  }

  /** Ends a server's process, and starts another with what the disk has. */
  restart(id: NodeId, downMs: number): void {
    if (this.cluster.core(id) === null) return;
    this.cluster.crash(id);
    const disk = this.cluster.diskOf(id)!;
    this.#take({ type: 'crashed', node: nodeLetter(id), atMs: this.cluster.nowMs });
    const { recovers = (found: RestoredState) => found } = this.#options;
    this.cluster.plan(this.cluster.nowMs + downMs, () => {
      this.start(id, recovers({ ...disk, entries: [...disk.entries] }));
    });
  }

  #take(event: RaftEvent): void {
    this.#options.told?.(event);
    this.checker.take(event);
  }

  propose(): void {
    this.#proposed += 1;
    const command = Uint8Array.of(this.#proposed & 255, (this.#proposed >> 8) & 255, this.#proposed >> 16);
    for (const id of this.#servers) this.cluster.step(id, { type: 'propose', command });
  }

  /** Lets servers crash and be cut off at random, and clients write, from now on. */
  disturb(): this {
    const { cluster, random } = this;
    const one = (): NodeId => 1 + Math.floor(random() * this.#servers.length);
    const disturb = (): void => {
      const what = random();
      if (what < 0.3) this.restart(one(), 300 * random());
      else if (what < 0.6) cluster.setFaults(isolateNode(cluster.faults, one()));
      else cluster.setFaults(NO_FAULTS);
      cluster.plan(cluster.nowMs + 400 * random(), disturb);
    };
    const write = (): void => {
      this.propose();
      cluster.plan(cluster.nowMs + 20 * random(), write);
    };
    cluster.plan(500, disturb);
    cluster.plan(1, write);
    return this;
  }

  /** Goes on until a property is violated (any, or that one), or until that time. */
  run(untilMs: number, property?: SafetyProperty): void {
    const { cluster, checker } = this;
    const isFound = (): boolean =>
      property === undefined
        ? checker.violations.length > 0
        : checker.violations.some((violation) => violation.property === property);
    while (cluster.nextEventMs < untilMs && !isFound()) cluster.advance();
  }

  runFor(ms: number): void {
    const { cluster } = this;
    const untilMs = cluster.nowMs + ms;
    cluster.plan(untilMs, () => undefined);
    while (cluster.nowMs < untilMs) cluster.advance();
  }
}
