import type { NodeId } from '../../shared/basics/ids';
import type { Fact } from '../../shared/cluster/facts';
import type { Acknowledgement } from '../cluster/clusterEvents';
import type { Random } from '../../node/random';
import type { VirtualCluster } from './virtualCluster';
import type { Load } from '../../shared/cluster/load';
import { betweenMs } from '../cluster/arrivals';

const COMMAND = new Uint8Array(16);

interface ClientHost {
  readonly cluster: VirtualCluster;
  readonly random: Random;
  /** Creates the next command. Undefined if no node applies commands. */
  readonly command?: () => Uint8Array<ArrayBuffer>;
}

interface Command {
  /** Time at which the command was due. Its latency is measured from this time. */
  readonly dueMs: number;
  index: number;
}

/**
 * Simulated clients that generate a steady load, like the real ones in cluster/workload.ts. Commands become due whether
 * or not there is a leader. Unacknowledged commands are resent immediately to a new leader.
 */
export class VirtualClients {
  readonly #host: ClientHost;
  readonly #load: Load;
  /** Commands that are due but not yet sent to the current leader, oldest first. */
  #waiting: Command[] = [];
  /** Unacknowledged commands sent to the leader, in log order. */
  #sent: Command[] = [];
  #leader: NodeId | null = null;
  #term = -1;
  readonly #acknowledged: Acknowledgement[] = [];

  constructor(host: ClientHost, load: Load) {
    this.#host = host;
    this.#load = load;
  }

  start(): void {
    const { cluster, random } = this.#host;
    this.#planNext(cluster.nowMs + random() * (1000 / this.#load.clientLoadPerSecond));
  }

  /** Acknowledgements in chronological order. */
  get acknowledged(): readonly Acknowledgement[] {
    return this.#acknowledged;
  }

  /** Time of the latest acknowledgement, or -Infinity if there is none. */
  get lastAcknowledgedMs(): number {
    return this.#acknowledged.at(-1)?.atMs ?? -Infinity;
  }

  /** When the oldest unacknowledged command was due, or null if there is none. */
  get oldestOpenMs(): number | null {
    return (this.#sent[0] ?? this.#waiting[0])?.dueMs ?? null;
  }

  observe(fact: Fact): void {
    if (fact.type === 'roleChanged' && fact.role === 'leader') this.proposeSoon();
  }

  /** Proposes the waiting commands after the current event, during which a new leader may still be initialising. */
  proposeSoon(): void {
    const { cluster } = this.#host;
    cluster.plan(cluster.nowMs, () => {
      this.#propose();
    });
  }

  /** Acknowledges the commands up to log index `index`, if `node` is the leader they were sent to. */
  applied(node: NodeId, index: number): void {
    if (node !== this.#leader) return;
    const { cluster } = this.#host;
    const core = cluster.core(node);
    if (core?.role !== 'leader' || core.currentTerm !== this.#term) return;
    let done = 0;
    for (const { dueMs, index: at } of this.#sent) {
      if (at > index) break;
      this.#acknowledged.push({ atMs: cluster.nowMs, latencyMs: cluster.nowMs - dueMs });
      done += 1;
    }
    this.#sent.splice(0, done);
  }

  #planNext(dueMs: number): void {
    this.#host.cluster.plan(dueMs, () => {
      const { clientLoadPerSecond, arrivals } = this.#load;
      const { random } = this.#host;
      this.#planNext(dueMs + betweenMs(clientLoadPerSecond, arrivals === 'poisson' ? random : null));
      this.#waiting.push({ dueMs, index: 0 });
      this.#propose();
    });
  }

  #propose(): void {
    const { cluster } = this.#host;
    const { leader } = cluster;
    const core = leader === null ? null : cluster.core(leader);
    if (leader === null || core?.canPropose !== true) return;
    if (leader !== this.#leader || core.currentTerm !== this.#term) {
      this.#waiting = [...this.#sent, ...this.#waiting];
      this.#sent = [];
      this.#leader = leader;
      this.#term = core.currentTerm;
    }
    for (const command of this.#waiting) {
      command.index = core.lastLogIndex + 1;
      this.#sent.push(command);
      cluster.step(leader, { type: 'propose', command: this.#host.command?.() ?? COMMAND });
    }
    this.#waiting = [];
  }
}
