import { LabError } from '../../shared/basics/errors';
import { serverIds, type NodeId } from '../../shared/basics/ids';
import { hasClients, NO_LOAD, usesKeys } from '../../shared/cluster/load';
import type { NodeStatus, Outcome } from '../../shared/cluster/control/toLab';
import type { NodeLog } from '../../shared/cluster/logView';
import { nodeTiming, withTimersHeld, type ClusterSettings, type Timing } from '../../shared/cluster/settings';
import { p99Of } from '../../shared/delays/delayTail';
import { linkDelays } from '../../shared/delays/places';
import { experimentSchema } from '../../shared/experiment/experiment';
import { startingSettings, timersHeldAfter, type Scenario } from '../../shared/scenario/scenario';
import { Applier } from '../../node/applier';
import { decodeCommand, encodeCommand } from '../../node/kv/command';
import { KeyValueStore } from '../../node/kv/store';
import { RaftCore } from '../../node/raft/core';
import type { RestoredState } from '../../node/raft/types';
import { seededRandom } from '../../node/random';
import { readLog } from '../../node/readLog';
import { statusOf } from '../../node/telemetry';
import { MAX_APPEND_BYTES } from '../../node/transport/wireFormat';
import { changesLinks } from '../../lab/cluster/linkFaults';
import { LEAD_MS } from '../../lab/cluster/network';
import { requirePossible } from '../../lab/faults/rules';
import { VirtualClients } from '../../lab/simulation/clients';
import { SimulatedDelays } from '../../lab/simulation/delayModel';
import { VirtualCluster } from '../../lab/simulation/virtualCluster';
import { VirtualFaults } from '../../lab/simulation/virtualFaults';
import { startingState } from './startingLogs';
import type { NodeView, StepAction, SteppedCluster } from './steppedCluster';

/** Maximum number of log entries read per node; more than a scenario file can list for one log. */
const MAX_ENTRIES = 200;
const LOAD_CLIENT_ID = 1;

interface Process {
  readonly core: RaftCore;
  readonly store: KeyValueStore;
  readonly applier: Applier;
}

interface WaitingClient {
  readonly node: NodeId;
  readonly resolve: (outcome: Outcome | null) => void;
}

/** A scenario's cluster in virtual time. Runs are deterministic and do not wait in real time. */
export class VirtualNodes implements SteppedCluster {
  readonly slowdown = 1;
  readonly #settings: ClusterSettings;
  #timersHeld: boolean;
  readonly #random = seededRandom(1);
  readonly #delays: SimulatedDelays;
  readonly #cluster: VirtualCluster;
  readonly #faults: VirtualFaults;
  readonly #load: VirtualClients | null;
  readonly #processes = new Map<NodeId, Process>();
  readonly #waiting = new Map<number, WaitingClient>();
  #lastRequestId = 0;
  /** The last status and durable log of each node that has crashed. */
  readonly #last = new Map<NodeId, { readonly status: NodeStatus; readonly log: NodeLog }>();

  /** @throws LabError `bad-argument` if the scenario uses a client load that the simulation does not support */
  constructor(scenario: Scenario) {
    const settings = (this.#settings = startingSettings(scenario));
    this.#timersHeld = timersHeldAfter(scenario, 0);
    if (hasClients(settings) && (settings.clients || usesKeys(settings))) {
      throw new LabError(
        'bad-argument',
        'The simulation does not support closed-loop clients, values, reads or key skew: use --engine processes.',
      );
    }
    const experiment = experimentSchema.parse({ engine: 'simulation', cluster: { ...settings, ...NO_LOAD } });
    this.#delays = new SimulatedDelays(experiment, { random: this.#random });
    this.#cluster = new VirtualCluster(
      this.#delays,
      {
        fact: ({ node, fact }) => {
          if (fact.type === 'roleChanged' && fact.role !== 'leader')
            this.#processes.get(node)?.applier.loseClients(null);
          this.#load?.observe(fact);
        },
        confirmed: (node, reads) => {
          const { applier } = this.#processOf(node);
          applier.reader.confirm(reads);
          applier.reader.applied(applier.appliedIndex);
        },
        applied: (node, index) => {
          this.#processOf(node).applier.applyTo(index);
          this.#load?.applied(node, index);
        },
        // Treat a core's fatal error as a crash, as a real node exits when asked to overwrite a committed entry.
        died: (node) => {
          this.#ended(node);
        },
      },
      true,
    );
    const cluster = this.#cluster;
    this.#faults = new VirtualFaults({
      cluster,
      servers: serverIds(settings.nodes),
      durability: settings.durability,
      start: (node, disk, servers) => {
        this.#start(node, disk ?? startingState(scenario, node), servers);
      },
      setPersist: (node, delay) => {
        this.#delays.setPersist(node, delay);
      },
      ended: (node) => {
        this.#ended(node);
      },
    });
    for (const id of this.servers) this.#start(id, startingState(scenario, id), this.servers);
    let sequence = 0;
    const command = () =>
      encodeCommand({ type: 'noop', clientId: LOAD_CLIENT_ID, sequence: (sequence += 1) });
    this.#load = hasClients(settings)
      ? new VirtualClients({ cluster, random: this.#random, command }, settings)
      : null;
    this.#load?.start();
  }

  get servers(): readonly NodeId[] {
    return this.#faults.servers;
  }

  get nowMs(): number {
    return this.#cluster.nowMs;
  }

  perform(action: StepAction): Promise<void> {
    if (action.type === 'heartbeat') {
      requirePossible(action, this.#faults);
      this.#cluster.step(action.node, { type: 'heartbeat' });
    } else if (action.type === 'timeout') {
      for (const node of action.nodes) requirePossible({ type: 'campaign', node }, this.#faults);
      // As on real nodes, messages in flight arrive first.
      this.#wait(Math.max(...linkDelays(this.#settings).map(p99Of)) + LEAD_MS);
      const deadlineMs = this.nowMs + action.afterMs;
      for (const node of action.nodes) this.#cluster.step(node, { type: 'setElectionDeadline', deadlineMs });
      this.#wait(action.afterMs);
      // Expire all the timers before any vote request arrives, even on links without delay.
      for (const node of action.nodes) this.#cluster.step(node, { type: 'tick' });
    } else if (action.type === 'startTimers') {
      this.#timersHeld = false;
      this.#retune(this.servers);
    } else {
      this.#faults.perform(action);
      if (action.type === 'resume') this.#retune([action.node]);
      if (changesLinks(action)) this.#wait(LEAD_MS);
    }
    return Promise.resolve();
  }

  get #timing(): Timing {
    const timing = nodeTiming(this.#settings, null, null);
    return this.#timersHeld ? withTimersHeld(timing) : timing;
  }

  /** Applies the current timing to the nodes. A paused node accepts no input, so it is retuned when it resumes. */
  #retune(nodes: readonly NodeId[]): void {
    const timing = this.#timing;
    for (const node of nodes) {
      const minMs = this.#processes.get(node)?.core.timing.electionTimeoutMinMs;
      if (minMs !== timing.electionTimeoutMinMs) this.#cluster.step(node, { type: 'retune', timing });
    }
  }

  request(node: NodeId, command: Uint8Array<ArrayBuffer>): Promise<Outcome | null> {
    const process = this.#processes.get(node);
    if (process === undefined || this.#cluster.isPaused(node)) return Promise.resolve(null);
    const { core, applier } = process;
    if (!core.canPropose)
      return Promise.resolve({ ok: false, reason: 'notLeader', leader: core.leader } as const);
    const requestId = (this.#lastRequestId += 1);
    return new Promise((resolve) => {
      this.#waiting.set(requestId, { node, resolve });
      if (decodeCommand(command)?.type === 'get') {
        applier.reader.expect(requestId, command);
        this.#cluster.step(node, { type: 'read', ids: [requestId] });
      } else {
        applier.expect(core.lastLogIndex + 1, requestId);
        this.#cluster.step(node, { type: 'propose', command });
      }
    });
  }

  look(): Promise<readonly NodeView[]> {
    return Promise.resolve(this.servers.map((id) => this.#view(id)));
  }

  changed(untilMs: number): Promise<void> {
    if (this.#cluster.nextEventMs > untilMs) this.#cluster.plan(untilMs, () => undefined);
    this.#cluster.advance();
    return Promise.resolve();
  }

  /** Drops the pending requests. Nothing else needs stopping, since virtual time advances only on demand. */
  end(): void {
    this.#waiting.clear();
  }

  #view(id: NodeId): NodeView {
    const running = this.#processes.get(id);
    if (running !== undefined) {
      const { core, store, applier } = running;
      const { appliedIndex } = applier;
      const log = readLog(
        { core, store, appliedIndex },
        { requestId: 0, fromIndex: 1, count: MAX_ENTRIES },
        this.nowMs,
      );
      const process = this.#cluster.isPaused(id) ? 'paused' : 'running';
      return { id, process, status: statusOf(core), log: { ...log, id, replacedFrom: null } };
    }
    const last = this.#last.get(id);
    if (last === undefined) throw new Error(`node ${id} never ran`);
    return { id, process: 'crashed', ...last };
  }

  /** Advances virtual time by `ms`, letting messages in flight arrive as they would on real nodes. */
  #wait(ms: number): void {
    const untilMs = this.nowMs + ms;
    this.#cluster.plan(untilMs, () => undefined);
    while (this.nowMs < untilMs) this.#cluster.advance();
  }

  #start(id: NodeId, restored: RestoredState, servers: readonly NodeId[]): void {
    const config = {
      id,
      servers,
      timing: this.#timing,
      random: this.#random,
      maxAppendBytes: MAX_APPEND_BYTES,
    };
    const core = new RaftCore(config, restored, this.nowMs);
    const store = new KeyValueStore();
    const applier = new Applier({
      core,
      store,
      clock: {
        nowMs: () => this.nowMs,
        runAt: (atMs, action) => {
          this.#cluster.plan(atMs, action);
        },
      },
      answer: (answers) => {
        for (const { requestId, outcome } of answers) this.#answer(requestId, outcome);
      },
    });
    this.#processes.set(id, { core, store, applier });
    this.#cluster.start(core, undefined, restored);
  }

  /** Records a node's crash: fails its pending requests and keeps only its durable log entries for display. */
  #ended(id: NodeId): void {
    const { status, log } = this.#view(id);
    for (const [requestId, client] of [...this.#waiting]) {
      if (client.node === id) this.#answer(requestId, null);
    }
    this.#processes.delete(id);
    const lastIndex = this.#cluster.diskOf(id)?.entries.length ?? 0;
    this.#last.set(id, {
      status: { ...status, role: 'follower', leader: null, lastLogIndex: lastIndex, lostElection: false },
      log: { ...log, entries: log.entries.slice(0, lastIndex), lastIndex, followers: null },
    });
  }

  #processOf(id: NodeId): Process {
    const process = this.#processes.get(id);
    if (process === undefined) throw new Error(`node ${id} does not run`);
    return process;
  }

  #answer(requestId: number, outcome: Outcome | null): void {
    this.#waiting.get(requestId)?.resolve(outcome);
    this.#waiting.delete(requestId);
  }
}
