import type { Answer, Counters, ToLab } from '../shared/cluster/control/toLab';
import type { ClientRequest, NodeConfig, ToNode } from '../shared/cluster/control/toNode';
import { LabError, messageOf, unreachable } from '../shared/basics/errors';
import type { NodeId } from '../shared/basics/ids';
import { Stretch } from '../shared/basics/stretch';
import { packAnswers, unpackRequests } from './clientMessages';
import { EXACT, thrifty, type HoldableClock } from './clock';
import { Compaction } from './compaction';
import { DiskCompletions } from './diskCompletions';
import { Driver } from './driver';
import type { SharedSocket } from './hosting/sharedSocket';
import { KeyValueStore } from './kv/store';
import { openStorage } from './openStorage';
import { PauseGate } from './pauseGate';
import { RaftCore } from './raft/core';
import type { RestoredState } from './raft/types';
import { foundLog, LogWrites } from './logWrites';
import { readLog } from './readLog';
import { restartTimers } from './restartTimers';
import { seededRandom } from './random';
import { SlowDisk } from './storage/slowDisk';
import type { CompactingStorage } from './storage/storage';
import { statusOf, TelemetryBatcher } from './telemetry';
import { WireCodec } from './transport/codec';
import { LinkConditioner } from './transport/conditioner';
import { Inbound } from './transport/inbound';
import { Outbound } from './transport/outbound';
import { openUdp, type UdpSocket } from './transport/udp';
import { MAX_APPEND_BYTES, type Arrival } from './transport/wireFormat';
import { V8Housekeeping } from './v8Housekeeping';

/** Separate random streams of a node's seed, so that link and disk draws do not affect election timeouts. */
const TIMEOUT_STREAM = 0;
const LINK_STREAM = 1;
const DISK_STREAM = 2;
/** See `Approach.slackMs`. */
const HECTIC_SLACK_MS = 0.1;

/** The services that a node needs from the process that runs it. */
export interface NodeHost {
  /** The process's shared socket. Set only if other nodes run in the same process. */
  readonly shared?: SharedSocket;
  readonly send: (message: ToLab) => void;
  /** Called when the node ends: with null after a normal stop, or with the fatal error. */
  readonly exit: (reason: LabError | null) => void;
}

/** The components that a node creates once it knows its peers and starts running Raft. */
interface Running {
  readonly core: RaftCore;
  readonly driver: Driver;
  readonly store: KeyValueStore;
  readonly outbound: Outbound;
  readonly telemetry: TelemetryBatcher;
  readonly compaction: Compaction;
  /** Schedules garbage collection between deadlines. Null in a shared process, where a deadline is always near. */
  readonly housekeeping: V8Housekeeping | null;
}

/**
 * One Raft node. It recovers its log, binds its socket, starts running Raft as soon as it knows its peers, and executes
 * the lab's control messages.
 */
export class RaftNode {
  private readonly ports = new Map<NodeId, number>();
  private readonly gate: PauseGate;
  private readonly completions: DiskCompletions;
  private readonly conditioner: LinkConditioner;
  private readonly codec: WireCodec;
  private readonly inbound: Inbound;
  private readonly disk: SlowDisk;
  private readonly storage: CompactingStorage;
  private readonly restored: RestoredState | null;
  private readonly tornBytes: number;
  private socket: UdpSocket | null = null;
  private running: Running | null = null;
  private traceEvery: number;
  private hasBlockingWrites: boolean;
  private isIdle = false;
  private stopped = false;

  /** @throws LabError if the write-ahead log cannot be opened or is unsafe to use */
  constructor(
    private readonly config: NodeConfig,
    private readonly host: NodeHost,
    private readonly clock: HoldableClock,
  ) {
    this.traceEvery = config.traceEvery;
    this.hasBlockingWrites = config.blockingWrites === true;
    this.gate = new PauseGate(clock);
    this.completions = new DiskCompletions(clock, this.gate);
    this.conditioner = new LinkConditioner(seededRandom(config.seed, LINK_STREAM));
    this.conditioner.schedule(config.links, -Infinity);
    this.codec = new WireCodec(config, config.id);
    this.inbound = new Inbound(
      this.codec,
      this.ports,
      this.clock,
      (arrival) => {
        this.receive(arrival);
      },
      () => this.running?.telemetry.touch(),
      host.shared !== undefined,
    );
    this.disk = new SlowDisk(config.persist, seededRandom(config.seed, DISK_STREAM), this.clock, (sequence) =>
      this.running?.driver.durable(sequence),
    );
    const opened = openStorage(config, {
      disk: this.disk,
      shared: host.shared,
      proceed: this.completions.proceed,
      onError: host.exit,
    });
    ({ storage: this.storage, restored: this.restored, tornBytes: this.tornBytes } = opened);
  }

  /** Binds the socket and reports the port and recovered state to the lab. @throws LabError `io` if no port is free */
  async listen(): Promise<void> {
    this.socket = await this.bind();
    this.host.send({
      type: 'listening',
      port: this.socket.port,
      recovered: {
        currentTerm: this.restored?.currentTerm ?? 0,
        lastLogIndex: (this.restored?.compacted?.base.index ?? 0) + (this.restored?.entries.length ?? 0),
        tornBytes: this.tornBytes,
      },
      log: foundLog(this.restored),
    });
  }

  /**
   * Attaches to the shared socket, if any. Otherwise binds the configured port, or any free port if that one is taken.
   */
  private bind(): Promise<UdpSocket> {
    const onDatagram = this.gate.datagrams(this.inbound.receive);
    const { clusterId, stretch } = this.config;
    if (this.host.shared)
      return Promise.resolve(this.host.shared.attach(clusterId, onDatagram, new Stretch(stretch ?? 1)));
    return openUdp({ port: this.config.port, onDatagram }).catch(() => openUdp({ port: 0, onDatagram }));
  }

  handle(message: Exclude<ToNode, { type: 'start' }>): void {
    if (message.type === 'pause') {
      // Flush first: a node in a shared process sends its reports on its own clock, which the pause suspends.
      if (this.host.shared) this.running?.telemetry.flush();
      this.gate.pause();
    } else if (message.type === 'resume') this.gate.resume();
    else
      this.gate.pass(() => {
        this.perform(message);
      });
  }

  private perform(message: Exclude<ToNode, { type: 'start' | 'pause' | 'resume' }>): void {
    switch (message.type) {
      case 'peers':
        for (const [server, port] of message.ports) this.ports.set(server, port);
        this.takePart();
        return;
      case 'links':
        this.conditioner.schedule(message.links, message.applyAtMs);
        return;
      case 'persist':
        this.disk.delay = message.delay;
        if (message.hastens) this.disk.hasten();
        return;
      case 'blockingWrites':
        this.hasBlockingWrites = message.isOn;
        return;
      case 'stop':
        void this.stop();
        return;
      case 'retune': {
        const { timing } = message;
        this.clock.runAt(message.applyAtMs, () => this.running?.driver.step({ type: 'retune', timing }));
        return;
      }
      case 'campaign':
        this.running?.driver.step({ type: 'campaign' });
        return;
      case 'heartbeat':
        this.heartbeat(message.atMs);
        return;
      case 'transfer':
        this.running?.driver.step({ type: 'transferLeadership', target: message.target });
        return;
      case 'changeServers': {
        const { change: type, server } = message;
        this.running?.driver.step({ type: 'changeServers', change: { type, server } });
        return;
      }
      case 'setElectionDeadline':
        this.running?.driver.step(message);
        return;
      case 'trace':
        this.traceEvery = message.every;
        if (this.running !== null) this.running.outbound.traceEvery = message.every;
        return;
      case 'idle':
        this.isIdle = message.isIdle;
        this.running?.telemetry.setIdle(message.isIdle);
        this.running?.driver.allowLateHeartbeats(message.mayDelayHeartbeats);
        return;
      case 'hectic':
        this.clock.approach = message.isHectic ? thrifty(HECTIC_SLACK_MS) : EXACT;
        this.running?.telemetry.setHectic(message.isHectic);
        this.running?.housekeeping?.setHectic(message.isHectic);
        return;
      case 'freeze':
        this.clock.hold();
        return;
      case 'thaw':
        if (this.running !== null) restartTimers(this.running, this.clock, message);
        this.clock.release();
        return;
      case 'requests':
        this.request(unpackRequests(message.requests) ?? notUnderstood());
        return;
      case 'report':
        this.running?.telemetry.flush(true);
        return;
      case 'reportEvery':
        this.running?.telemetry.reportEvery(message.intervalMs);
        return;
      case 'compact':
        this.running?.compaction.shorten(this.running.driver.appliedIndex);
        return;
      case 'readLog':
        if (this.running !== null) {
          const { core, store, driver, telemetry } = this.running;
          const { appliedIndex } = driver;
          // Flush first, so that after a crash the lab's record of the disk is at least as recent as this answer.
          telemetry.flush();
          this.host.send(readLog({ core, store, appliedIndex }, message, this.clock.nowMs()));
        }
        return;
      default:
        unreachable(message);
    }
  }

  private receive(arrival: Arrival): void {
    if (this.running === null) return;
    this.running.driver.receive(arrival);
    if (!this.isIdle) this.running.housekeeping?.handled(arrival.message);
  }

  /** Makes a leader send heartbeats at `atMs` and reports the timer's lateness. Without `atMs`, sends them now. */
  private heartbeat(atMs?: number): void {
    const { clock } = this;
    clock.runAt(atMs ?? clock.nowMs(), () => {
      if (this.running === null) return;
      const nowMs = clock.nowMs();
      this.running.driver.step({ type: 'heartbeat' });
      if (atMs === undefined) return;
      const lateMs = nowMs - atMs;
      this.running.telemetry.fact(
        { type: 'timerFired', timer: 'heartbeat', deadlineMs: atMs, lateMs },
        nowMs,
      );
    });
  }

  /** Creates and starts the Raft core, unless it is already running. The first election timeout starts here. */
  private takePart(): void {
    const { config, clock, codec, conditioner, ports, socket, storage } = this;
    if (this.running !== null || socket === null) return;
    const { id, servers, timing, seed } = config;
    const isShared = this.host.shared !== undefined;
    const core = new RaftCore(
      {
        id,
        servers,
        timing,
        random: seededRandom(seed, TIMEOUT_STREAM),
        maxAppendBytes: MAX_APPEND_BYTES,
      },
      this.restored,
      clock.nowMs(),
    );
    const snapshot = this.restored?.compacted?.snapshot;
    const outbound = new Outbound({
      codec,
      conditioner,
      ports,
      socket,
      nowMs: () => clock.nowMs(),
      onRequest: (tookMs) => {
        telemetry.requested(tookMs);
      },
      onTrace: (trace) => {
        telemetry.trace(trace);
      },
      onVoteLost: (fact, atMs) => {
        telemetry.fact(fact, atMs);
      },
    });
    outbound.traceEvery = this.traceEvery;
    const telemetry: TelemetryBatcher = new TelemetryBatcher({
      ...config.reporting,
      ...(isShared && { hosted: clock }),
      nowMs: () => clock.nowMs(),
      status: () => statusOf(core),
      counters: () => this.counters(outbound),
      rssBytes: () => process.memoryUsage.rss(),
      logWrites: new LogWrites({
        appliedIndex: snapshot?.index ?? 0,
        compactedIndex: core.compactedIndex,
      }),
      appliedOnDisk: () => driver.appliedOnDisk,
      compactedIndex: () => core.compactedIndex,
      report: (batch) => {
        this.host.send(batch);
      },
    });
    const store = new KeyValueStore();
    if (snapshot !== undefined) store.restore(snapshot.data);
    const compaction = new Compaction({
      core,
      store,
      storage,
      step: (input) => {
        driver.step(input);
      },
      proceed: (action) => {
        this.completions.proceed(() => {
          if (this.running !== null) action();
        });
      },
      onError: (error) => {
        this.host.exit(
          new LabError('io', `A snapshot cannot be written (${messageOf(error)}).`, { cause: error }),
        );
      },
    });
    const driver: Driver = new Driver({
      core,
      storage,
      hasBlockingWrites: () => this.hasBlockingWrites,
      clock,
      store,
      appliedIndex: snapshot?.index ?? 0,
      compaction,
      send: (envelope, sentMs) => {
        outbound.send(envelope, sentMs);
      },
      observer: telemetry,
      answer: this.answer,
    });
    const housekeeping = isShared
      ? null
      : new V8Housekeeping(
          () => clock.nowMs(),
          () => core.deadlineMs,
        );
    this.running = { core, driver, store, outbound, telemetry, compaction, housekeeping };
    telemetry.touch();
  }

  private request(requests: readonly ClientRequest[]): void {
    if (this.running !== null) {
      this.running.housekeeping?.commandsCame(requests.length);
      this.running.driver.request(requests);
      return;
    }
    const outcome = { ok: false, reason: 'notLeader', leader: null } as const;
    this.answer(requests.map(({ requestId }) => ({ requestId, outcome })));
  }

  private readonly answer = (answers: readonly Answer[]): void => {
    this.host.send({
      type: 'answers',
      answers: packAnswers(answers),
      ...(this.host.shared && { atMs: this.clock.nowMs() }),
    });
  };

  private counters({ sent, conditioned }: Outbound): Counters {
    const { received, dropped } = this.inbound;
    return { sent, received, conditioned, dropped: { ...dropped } };
  }

  /** Stops the node, even if it is paused. Resolves when its socket and log are closed. */
  async close(): Promise<void> {
    this.running?.telemetry.flush();
    this.running?.telemetry.cancel();
    this.running = null;
    this.completions.close();
    await Promise.all([this.storage.close(), this.socket?.close()]);
  }

  private async stop(): Promise<void> {
    if (this.stopped) return;
    this.stopped = true;
    await this.close();
    this.host.exit(null);
  }
}

function notUnderstood(): never {
  throw new LabError('bad-argument', 'The node was sent clients’ commands that it cannot read.');
}
