import { LabError } from '../../shared/basics/errors';
import { duration } from '../../shared/basics/format';
import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import { monotonicMs } from '../../shared/basics/time';
import type { Hosting } from '../../shared/cluster/control/hosted';
import { Backlog } from './backlog';
import { Host } from './host';
import type { ForkedProcess, HostProcess, Spawner } from './spawner';

/** Host stalls that end within this time of each other share one warning, as a machine stall hits all hosts, ms. */
const SAME_STALL_MS = 1000;

/**
 * Runs the nodes of many clusters in one host process per node id, so messages still cross process boundaries. To a
 * cluster, each node instance looks like a process. If a host dies or hangs, all its instances end, and the next fork
 * starts a new host.
 */
export class NodeHosts implements Spawner {
  stalledUntilMs = -Infinity;
  readonly #backlog = new Backlog(monotonicMs());
  readonly #forkHost: (name: string) => HostProcess;
  readonly #hosts = new Map<NodeId, Host>();

  /**
   * @param signal aborted when the run is being stopped
   * @throws LabError `unsupported` if the spawner is for an external system
   */
  constructor(
    spawner: Spawner,
    readonly hosting: Hosting,
    private readonly signal: AbortSignal,
    private readonly warn: (text: string) => void,
  ) {
    if (spawner.forkHost === undefined)
      throw new LabError('unsupported', 'Only the built-in nodes can share processes.');
    this.#forkHost = spawner.forkHost.bind(spawner);
  }

  fork(_name: string, node: NodeId): ForkedProcess {
    return (this.#hosts.get(node) ?? this.#start(node)).add();
  }

  /** Returns the lab's load since the previous call, 0 to 1, as `Backlog` defines it. */
  readonly takeBusyShare = (): number => this.#backlog.takeShare(monotonicMs());

  /** Kills the host processes, except that empty ones are released for reuse if the spawner supports that. */
  async close(): Promise<void> {
    const hosts = [...this.#hosts.values()];
    this.#hosts.clear();
    await Promise.all(hosts.map((host) => host.close()));
  }

  #start(node: NodeId): Host {
    const who = `The process that hosts node ${nodeLetter(node)}`;
    const host = new Host(this.#forkHost(`raft-lab host ${nodeLetter(node)}`), this.hosting, {
      signal: this.signal,
      stalled: (forMs) => {
        if (monotonicMs() - this.stalledUntilMs > SAME_STALL_MS)
          this.warn(`${who} stalled for ${duration(forMs)}: unfinished trials are retried.`);
        this.stalledUntilMs = monotonicMs();
      },
      handled: (sentMs) => {
        // The trials that the reports have woken run later in this turn of the event loop.
        setImmediate(() => {
          this.#backlog.handled(sentMs, monotonicMs());
        });
      },
      exited: (wasUnresponsive) => {
        if (!this.#hosts.delete(node) || this.signal.aborted) return;
        this.warn(
          `${who} ${wasUnresponsive ? 'stopped responding' : 'died'}: it is restarted, and unfinished trials are retried.`,
        );
      },
    });
    this.#hosts.set(node, host);
    return host;
  }
}
