import { isDeepStrictEqual } from 'node:util';
import type { LogAnswer } from '../../shared/cluster/control/toLab';
import type { ReadLog } from '../../shared/cluster/control/toNode';
import type { EntryHolders, LogRange, LogsView } from '../../shared/cluster/logView';
import type { LogIndex, NodeId } from '../../shared/basics/ids';
import { LogsComposer, type ComposerPort } from './logsComposer';

/** Interval at which nodes are polled for their logs while a log view is open, ms. */
const READ_INTERVAL_MS = 100;
/** Above this number of nodes, the log polling interval grows in proportion to the cluster's size. */
const NODES_AT_FULL_PACE = 8;
/** Timeout for a node's answer to a log request, after which the node can be polled again, ms. */
const ANSWER_TIMEOUT_MS = 1000;

export interface LogReaderPort extends ComposerPort {
  ask(node: NodeId, request: ReadLog): void;
}

export interface LogWatch {
  show(range: LogRange): void;
  /** Returns the logs if they have changed since the last call; otherwise null. */
  take(): LogsView | null;
  end(): void;
}

/** Reads the nodes' logs on demand, and polls them only while a watch is open. */
export class LogReader {
  readonly #port: LogReaderPort;
  readonly #watches = new Set<Watch>();
  /** Callbacks of pending log requests, by request ID. */
  readonly #asked = new Map<number, (answer: LogAnswer | null) => void>();
  #lastRequestId = 0;

  constructor(port: LogReaderPort) {
    this.#port = port;
  }

  watch(range: LogRange): LogWatch {
    const watch = new Watch(this, this.#port, range, () => this.#watches.delete(watch));
    this.#watches.add(watch);
    return watch;
  }

  /** Reads all nodes' logs once. A node that does not answer is shown with its last known state. */
  async read(range: LogRange): Promise<LogsView> {
    const composer = new LogsComposer(this.#port);
    const running = this.#port.nodes.filter(({ process }) => process === 'running');
    await Promise.all(
      running.map(async ({ id }) => {
        const answer = await this.ask(id, range);
        if (answer !== null) composer.answered(id, answer);
      }),
    );
    return composer.compose(range);
  }

  /** Returns the nodes that have the entry at `index` in their log on disk, according to their last reports. */
  holders(index: LogIndex): EntryHolders {
    const { nodes, disks } = this.#port;
    return {
      index,
      holders: nodes.flatMap(({ id, status }) => {
        const disk = disks.of(id);
        const term = disk.termAt(index);
        if (term === 0 || index <= disk.compactedIndex) return [];
        return { node: id, term, sinceMs: disk.sinceMs(index), committed: index <= status.commitIndex };
      }),
    };
  }

  /** Requests a range of one node's log. Resolves to null if the node does not answer within a second. */
  ask(node: NodeId, range: LogRange): Promise<LogAnswer | null> {
    this.#lastRequestId += 1;
    const requestId = this.#lastRequestId;
    return new Promise((resolve) => {
      const end = (answer: LogAnswer | null): void => {
        clearTimeout(timeout);
        this.#asked.delete(requestId);
        resolve(answer);
      };
      const timeout = setTimeout(end, ANSWER_TIMEOUT_MS, null);
      this.#asked.set(requestId, end);
      this.#port.ask(node, { type: 'readLog', requestId, ...range });
    });
  }

  answered(answer: LogAnswer): void {
    this.#asked.get(answer.requestId)?.(answer);
  }

  /** Ends all watches and resolves pending requests with null. */
  stop(): void {
    for (const watch of [...this.#watches]) watch.end();
    for (const end of [...this.#asked.values()]) end(null);
  }
}

class Watch implements LogWatch {
  readonly #reader: LogReader;
  readonly #port: LogReaderPort;
  readonly #onEnd: () => void;
  readonly #composer: LogsComposer;
  readonly #timer: NodeJS.Timeout;
  readonly #open = new Set<NodeId>();
  #range: LogRange;
  #view: LogsView | null = null;
  #isTaken = true;

  constructor(reader: LogReader, port: LogReaderPort, range: LogRange, onEnd: () => void) {
    this.#reader = reader;
    this.#port = port;
    this.#range = range;
    this.#onEnd = onEnd;
    this.#composer = new LogsComposer(port);
    const pace = Math.max(1, port.nodes.length / NODES_AT_FULL_PACE);
    this.#timer = setInterval(() => {
      // Update the view on every tick, so that a slow node does not hold up the others.
      this.#compose();
      this.#askAll();
    }, READ_INTERVAL_MS * pace);
    this.#askAll();
  }

  show(range: LogRange): void {
    if (isDeepStrictEqual(range, this.#range)) return;
    this.#range = range;
    this.#open.clear();
    this.#askAll();
  }

  take(): LogsView | null {
    if (this.#isTaken) return null;
    this.#isTaken = true;
    return this.#view;
  }

  end(): void {
    clearInterval(this.#timer);
    this.#onEnd();
  }

  #askAll(): void {
    for (const { id, process } of this.#port.nodes) {
      if (process === 'running' && !this.#open.has(id)) void this.#ask(id);
    }
  }

  async #ask(node: NodeId): Promise<void> {
    const range = this.#range;
    this.#open.add(node);
    const answer = await this.#reader.ask(node, range);
    if (answer !== null) this.#composer.answered(node, answer);
    if (range !== this.#range) return;
    this.#open.delete(node);
    if (this.#open.size === 0) this.#compose();
  }

  #compose(): void {
    const view = this.#composer.compose(this.#range);
    if (this.#view !== null && isDeepStrictEqual(contentOf(view), contentOf(this.#view))) return;
    this.#view = view;
    this.#isTaken = false;
  }
}

/** Returns the view without its timestamps, which change with every answer, for comparing content. */
function contentOf({ nodes, ...view }: LogsView): unknown {
  return [view, nodes.map((log) => ({ ...log, atMs: 0 }))];
}
