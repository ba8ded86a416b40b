import type { TraceEvent } from '../../shared/safety/traceView';

/** Counts the events of a trace, collects its nodes and clients, and records which nodes appear in which file. */
export class Participants {
  events = 0;
  /** Node names, in order of first appearance. */
  readonly nodes = new Set<string>();
  readonly clients = new Set<string>();
  readonly #nodesByFile = new Map<string, Set<string>>();
  readonly #members: Set<string>;

  constructor(members: readonly string[] = []) {
    this.#members = new Set(members);
  }

  take(event: TraceEvent, file: string): void {
    this.events += 1;
    if (!('node' in event)) {
      this.clients.add(event.client);
      return;
    }
    this.nodes.add(event.node);
    this.#nodesByFile.set(file, (this.#nodesByFile.get(file) ?? new Set<string>()).add(event.node));
    if (event.type === 'started') for (const member of event.members ?? []) this.#members.add(member);
  }

  hasNodesIn(file: string): boolean {
    return this.#nodesByFile.has(file);
  }

  /** Returns the nodes of the truncated `files` and the members with no events: all may have lost events. */
  nodesCutOffIn(files: readonly string[]): readonly string[] {
    if (files.length === 0) return [];
    const silent = [...this.#members].filter((member) => !this.nodes.has(member));
    return [...new Set([...files.flatMap((file) => [...(this.#nodesByFile.get(file) ?? [])]), ...silent])];
  }
}
