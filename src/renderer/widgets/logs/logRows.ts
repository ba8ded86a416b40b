import { inRoom } from '../../../shared/basics/characters';
import type { NodeId } from '../../../shared/basics/ids';
import type { ClusterSnapshot, NodeSnapshot } from '../../../shared/cluster/clusterSnapshot';
import { isLoadKey } from '../../../shared/cluster/loadKeys';
import type { FollowerProgress, LogsView, NodeLog } from '../../../shared/cluster/logView';
import { count, UNKNOWN } from '../../basics/format';
import type { ShownLogs } from '../../state/logs/pastLogs';
import { nodeState, stateWord, type NodeState } from '../ring/nodeLook';
import { plainLine } from '../../../shared/basics/plainLine';

/** Maximum displayed length of a key or value, in characters. */
const VALUE_LENGTH = 10;

export interface LogRow {
  readonly id: NodeId;
  readonly state: NodeState;
  readonly word: string;
  /**
   * The node's most recently changed values ("x=5"), user keys first, then a count of the rest. Null if unknown, such
   * as after a crash.
   */
  readonly values: readonly string[] | null;
  /** Description of the node's log, used for screen readers and as a tooltip. */
  readonly about: string;
}

/** Returns the leader's matchIndex and nextIndex for each follower, or an empty list if there is no leader. */
export function leadersView(logs: LogsView, cluster: ClusterSnapshot | null): readonly FollowerProgress[] {
  return logs.nodes.find(({ id }) => id === cluster?.leader)?.followers ?? [];
}

/** Whether a node's process is not running, in which case its log shows the last known state. */
export function isStill({ process }: NodeSnapshot): boolean {
  return process !== 'running';
}

export function rowsOf(logs: ShownLogs, cluster: ClusterSnapshot): readonly LogRow[] {
  const progress = leadersView(logs, cluster);
  return logs.nodes.flatMap((log) => {
    const node = cluster.nodes.find(({ id }) => id === log.id);
    if (node === undefined) return [];
    const state = nodeState(node, cluster.leader);
    const gone = state === 'crashed' || state === 'starting';
    return {
      id: log.id,
      state,
      word: stateWord(state),
      values: gone || logs.reconstructed ? null : valuesOf(log),
      about: aboutLog(
        log,
        isStill(node),
        progress.find(({ id }) => id === log.id),
      ),
    };
  });
}

/** Formats a node's applied values. User keys come first, because the load generator's keys change constantly. */
function valuesOf({ values, keys }: NodeLog): readonly string[] {
  const loads = values.filter(({ key }) => isLoadKey(key));
  const others = values.filter(({ key }) => !isLoadKey(key));
  const told = [others, loads].flatMap((some) =>
    some.map(({ key, value }) => `${short(key)}=${short(value)}`).sort(),
  );
  return keys > values.length ? [...told, `and ${count(keys - values.length)} more`] : told;
}

function short(text: string): string {
  return inRoom(plainLine(text), VALUE_LENGTH);
}

function aboutLog(log: NodeLog, still: boolean, known: FollowerProgress | undefined): string {
  if (log.lastIndex === 0) return 'No entries.';
  const parts = [
    `ends with entry ${count(log.lastIndex)}`,
    `commit index ${still && log.commitIndex === 0 ? UNKNOWN : count(log.commitIndex)}`,
    ...(log.compactedIndex === 0
      ? []
      : [`entries up to ${count(log.compactedIndex)} were compacted into a snapshot`]),
    ...(log.replacedFrom === null ? [] : [`entries from ${count(log.replacedFrom)} will be replaced`]),
    ...(known === undefined
      ? []
      : [
          `the leader has matchIndex ${count(known.matchIndex)} and nextIndex ${count(known.nextIndex)} for it`,
        ]),
  ];
  return `The log ${parts.join('; ')}.`;
}
