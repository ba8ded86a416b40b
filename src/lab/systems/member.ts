import { setMaxListeners } from 'node:events';
import { messageOf } from '../../shared/basics/errors';
import type { NodeId } from '../../shared/basics/ids';
import { plainLine } from '../../shared/basics/plainLine';
import type { Outcome, Telemetry, ToLab } from '../../shared/cluster/control/toLab';
import type { ClientRequest, NodeConfig, ToNode } from '../../shared/cluster/control/toNode';
import type { Timing } from '../../shared/cluster/settings';
import { packAnswers, unpackRequests } from '../../node/clientMessages';
import { decodeCommand } from '../../node/kv/command';
import { encodeResult } from '../../node/kv/result';
import { seededRandom } from '../../node/random';
import type { ForkedProcess } from '../spawn/spawner';
import { makeSubfolder } from '../basics/subfolder';
import type { SystemAdapter } from './adapter';
import { freePort } from './freePort';
import type { LatenessWatch } from './latenessWatch';
import type { MemberNetwork, RelayedMember } from './memberNetwork';
import { MemberProcess } from './memberProcess';
import { MemberReports } from './memberReports';
import type { Program } from './program';
import type { GateCommand } from './syncGate';

/** Number of restarts with new ports if another process takes a free port before the member binds it. */
const PORT_RETRIES = 3;
const DISK_STREAM = 1;

/** Resources shared by the members of all clusters of one external system. */
export interface MemberHost {
  readonly adapter: SystemAdapter;
  readonly program: Program;
  /** Wrapper command that delays a member's fsync calls, or null if disks are not slowed. */
  readonly gate: GateCommand | null;
  readonly lateness: LatenessWatch;
  readonly guard: (pid: number) => () => void;
  readonly networkOf: (config: NodeConfig) => MemberNetwork;
  /** The last known term of each member that has run, keyed by its data folder. */
  readonly terms: Map<string, number>;
}

/**
 * Makes a member of an external system, such as etcd, behave like a built-in node's process. Control messages are
 * translated into launch settings and signals, and the member's log is translated into node events.
 */
export class Member implements ForkedProcess, RelayedMember {
  readonly #host: MemberHost;
  readonly #onMessage: ((message: unknown) => void)[] = [];
  readonly #onExit: ((code: number | null, signal: string | null) => void)[] = [];
  #config: NodeConfig | null = null;
  #network: MemberNetwork | null = null;
  #addresses: ReadonlyMap<NodeId, number> = new Map();
  #process: MemberProcess | null = null;
  #reports: MemberReports | null = null;
  /** True while the process is being killed in order to restart it with new settings. */
  #restarts = false;
  #portRetries = 0;
  #hasExited = false;
  /** Aborts pending client requests when the member is not the leader. etcd would keep them waiting for seconds. */
  #leadership = leadership();
  #starting: NodeJS.Timeout | null = null;
  /** Number of client requests that the member has completed. */
  #completed = 0;
  /** Number of clients that were sent on to another member, which picks the next one in turn. */
  #sentOn = 0;

  constructor(host: MemberHost) {
    this.#host = host;
    setImmediate(() => {
      this.#tell({ type: 'ready' });
    });
  }

  get pid(): number {
    return this.#process?.pid ?? 0;
  }

  get peerPort(): number | null {
    return this.#process?.setup.peerPort ?? null;
  }

  callerOf(sent: string): NodeId | null {
    return this.#process === null ? null : this.#host.adapter.callerOf(sent, this.#process.setup);
  }

  onMessage(listener: (message: unknown) => void): void {
    this.#onMessage.push(listener);
  }

  onExit(listener: (code: number | null, signal: string | null) => void): void {
    this.#onExit.push(listener);
  }

  kill(signal: NodeJS.Signals): void {
    if (this.#process !== null) this.#process.kill(signal);
    else if (signal === 'SIGKILL') this.#exit(null, signal);
  }

  /** Handles a control message. Messages that only built-in nodes support are ignored. */
  send(message: ToNode): void {
    switch (message.type) {
      case 'start':
        this.#enter(message.config).catch(this.#fail);
        return;
      case 'peers':
        this.#addresses = new Map(message.ports);
        this.#startSoon();
        return;
      case 'links':
        if (this.#config) this.#network?.links.schedule(this.#config.id, message.links, message.applyAtMs);
        return;
      case 'retune':
        this.#retune(message.timing);
        return;
      case 'requests':
        // Send the requests concurrently.
        for (const request of unpackRequests(message.requests) ?? []) void this.#write(request);
        return;
      case 'persist':
        if (this.#config) this.#config = { ...this.#config, persist: message.delay };
        this.#process?.delaySyncs(message.delay);
        return;
      case 'pause':
        this.kill('SIGSTOP');
        return;
      case 'resume':
        this.kill('SIGCONT');
        return;
      case 'stop':
        this.kill('SIGKILL');
        return;
      case 'blockingWrites':
      case 'campaign':
      case 'changeServers':
      case 'compact':
      case 'freeze':
      case 'heartbeat':
      case 'hectic':
      case 'idle':
      case 'readLog':
      case 'report':
      case 'reportEvery':
      case 'setElectionDeadline':
      case 'thaw':
      case 'trace':
      case 'transfer':
        return;
    }
  }

  async #enter(config: NodeConfig): Promise<void> {
    const currentTerm = this.#host.terms.get(folderOf(config)) ?? 0;
    this.#config = config;
    const network = this.#host.networkOf(config);
    const { id, servers } = config;
    const tell = (telemetry: Telemetry): void => {
      this.#tell(telemetry);
    };
    this.#network = network;
    this.#reports = new MemberReports({ ...this.#host, id, servers, currentTerm, network, tell });
    network.links.schedule(id, config.links);
    const port = await network.enter(id, this, config.port);
    this.#tell({ type: 'listening', port, recovered: { currentTerm, lastLogIndex: 0, tornBytes: 0 } });
  }

  /**
   * Starts the process after a random fraction of a tick (heartbeat interval). Ticks count from the start, so a member
   * that always restarted just after an election would tick in phase with the new leader, unlike in production.
   */
  #startSoon(): void {
    if (this.#config === null) return;
    const { seed, timing } = this.#config;
    this.#starting = setTimeout(
      () => {
        this.#start().catch(this.#fail);
      },
      seededRandom(seed)() * timing.heartbeatMs,
    );
  }

  async #start(): Promise<void> {
    const { adapter, gate } = this.#host;
    const reports = this.#reports;
    if (this.#config === null || reports === null) return;
    const { id, servers, timing } = this.#config;
    const folder = folderOf(this.#config);
    await makeSubfolder(folder, 2);
    const [clientPort, peerPort] = [await freePort(), await freePort()];
    const setup = { id, servers, timing, folder, clientPort, peerPort, addresses: this.#addresses };
    const words = await adapter.launch(setup);
    // The member may have been killed during the awaits above.
    if (this.#hasExited) return;
    reports.begin();
    const ended = new AbortController();
    this.#process = new MemberProcess(
      {
        ...this.#host,
        setup,
        disk: gate && {
          gate,
          delay: this.#config.persist,
          random: seededRandom(this.#config.seed, DISK_STREAM),
        },
        onReport: (report, atMs) => {
          if (this.#restarts) return;
          reports.report(report, atMs, timing.heartbeatMs);
          if (!reports.leads) this.#giveUpWrites();
        },
        onEnd: (code, signal, lastWords) => {
          ended.abort();
          this.#process = null;
          if (this.#restarts || (signal === null && this.#triesOtherPorts(lastWords))) {
            this.#restarts = false;
            this.#startSoon();
            return;
          }
          if (signal !== 'SIGKILL') this.#tellWhy(lastWords);
          this.#exit(code, signal);
        },
      },
      words,
    );
    adapter.started?.(setup, ended.signal).catch((error: unknown) => {
      if (ended.signal.aborted) return;
      this.#tellWhy(messageOf(error));
      this.kill('SIGKILL');
    });
  }

  #triesOtherPorts(lastWords: string): boolean {
    if (!lastWords.includes('address already in use')) return false;
    this.#portRetries += 1;
    return this.#portRetries <= PORT_RETRIES;
  }

  /** Restarts the process with new timing in its launch settings, because it cannot be retuned while it runs. */
  #retune(timing: Timing): void {
    const config = this.#config;
    if (config === null || isSame(config.timing, timing)) return;
    this.#config = { ...config, timing };
    // Report no leader, so that the cluster does not count as stable while it still has the old settings.
    this.#reports?.leaderForgotten();
    if (this.#process === null) return;
    this.#restarts = true;
    this.#process.kill('SIGKILL');
  }

  #giveUpWrites(): void {
    this.#leadership.abort();
    this.#leadership = leadership();
  }

  async #write({ requestId, command }: ClientRequest): Promise<void> {
    let completed = this.#completed;
    const silence = setTimeout(() => {
      if (this.#completed === completed) this.#sendOn(requestId);
      else silence.refresh();
      completed = this.#completed;
    }, this.#config?.timing.electionTimeoutMaxMs);
    const outcome = await this.#outcomeOf(command);
    clearTimeout(silence);
    if (outcome.ok) this.#completed += 1;
    this.#answer(requestId, outcome);
  }

  /**
   * Sends a client to another member, which forwards its request to the leader. A member can lead without serving
   * clients, and a client that waited for it would measure that member, not the cluster. The first request stays open.
   */
  #sendOn(requestId: number): void {
    const others = this.#config?.servers.filter((id) => id !== this.#config?.id) ?? [];
    const next = others[this.#sentOn % others.length];
    this.#sentOn += 1;
    if (next !== undefined) this.#answer(requestId, { ok: false, reason: 'lost', leader: next });
  }

  #answer(requestId: number, outcome: Outcome): void {
    if (!this.#hasExited) this.#tell({ type: 'answers', answers: packAnswers([{ requestId, outcome }]) });
  }

  async #outcomeOf(bytes: Uint8Array): Promise<Outcome> {
    try {
      const command = decodeCommand(bytes);
      if (command === null || this.#process === null) throw new Error('it is not running');
      const result = await this.#host.adapter.request(this.#process.setup, command, this.#leadership.signal);
      return { ok: true, index: 0, term: this.#reports?.currentTerm ?? 0, result: encodeResult(result) };
    } catch {
      return { ok: false, reason: 'lost', leader: null };
    }
  }

  readonly #fail = (error: unknown): void => {
    this.#tellWhy(messageOf(error));
    this.#exit(1, null);
  };

  #tellWhy(words: string): void {
    const message = `${this.#host.adapter.name} reported: ${plainLine(words).slice(0, 500)}`;
    this.#tell({ type: 'failed', code: 'node-failed', message });
  }

  #exit(code: number | null, signal: string | null): void {
    if (this.#hasExited) return;
    this.#hasExited = true;
    if (this.#starting !== null) clearTimeout(this.#starting);
    this.#reports?.end();
    if (this.#config !== null) {
      this.#host.terms.set(folderOf(this.#config), this.#reports?.currentTerm ?? 0);
      this.#network?.leave(this.#config.id, this);
    }
    for (const listener of this.#onExit) listener(code, signal);
  }

  #tell(message: ToLab): void {
    for (const listener of this.#onMessage) listener(message);
  }
}

/** Returns an external member's data folder: the log path of a built-in node without `.wal`. */
function folderOf({ walPath }: NodeConfig): string {
  return (walPath ?? '').replace(/\.wal$/, '');
}

/** Creates the controller that aborts a member's pending client requests, with no limit on listeners. */
function leadership(): AbortController {
  const controller = new AbortController();
  setMaxListeners(0, controller.signal);
  return controller;
}

function isSame(a: Timing, b: Timing): boolean {
  return (
    a.electionTimeoutMinMs === b.electionTimeoutMinMs &&
    a.heartbeatMs === b.heartbeatMs &&
    a.preVote === b.preVote
  );
}
