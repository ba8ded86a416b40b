import type { Cluster } from '../../src/lab/cluster/cluster';
import { nodeLetter, type NodeId } from '../../src/shared/basics/ids';

/** Checks of real nodes that the safety checker does not make: time never goes backwards, and no node dies by itself. */
export class NodeWatch {
  readonly problems = new Set<string>();
  /** Number of compactions and installed snapshots, which shows whether the settings exercised them. */
  compactions = 0;

  follow({ events }: Cluster): void {
    const latestMs = new Map<string, number>();
    const compacted = new Map<NodeId, number>();
    const stamped = (node: NodeId, what: string, atMs: number): void => {
      const subject = `The ${what} of ${nodeLetter(node)}`;
      if (atMs < (latestMs.get(subject) ?? -Infinity)) this.problems.add(`${subject} go back in time.`);
      latestMs.set(subject, atMs);
    };
    events.onFact(({ node, atMs, fact }) => {
      // The transport and the timers stamp their own facts, which can be reported out of step with the core's.
      if (fact.type !== 'voteLost' && fact.type !== 'timerFired') stamped(node, 'facts', atMs);
    });
    events.onLog(({ node, started, writes, compactedIndex }) => {
      for (const { durableMs } of writes) if (durableMs !== null) stamped(node, 'writes', durableMs);
      if (!started && compactedIndex > (compacted.get(node) ?? 0)) this.compactions += 1;
      compacted.set(node, compactedIndex);
    });
    events.onEvent(({ text }) => {
      this.told(text);
    });
  }

  /** Takes the text of an event of a cluster or a run. */
  told(text: string): void {
    if (text.includes(' died: ')) this.problems.add(text);
  }
}
