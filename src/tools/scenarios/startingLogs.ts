import { diskOf, type Scenario } from '../../shared/scenario/scenario';
import type { WrittenEntry } from '../../shared/scenario/expectation';
import { serverIds, type NodeId } from '../../shared/basics/ids';
import { encodeCommand } from '../../node/kv/command';
import type { Entry, RestoredState } from '../../node/raft/types';
import { openWal } from '../../node/storage/wal';
import { logPathIn } from '../../lab/cluster/disks';

/** Base client ID for a scenario's initial log entries, above the IDs of all running clients. */
const FIRST_CLIENT_ID = 4_000_000;

/** Returns a node's persistent state (term, vote and log) at the start of the scenario. */
export function startingState({ cluster }: Scenario, node: NodeId): RestoredState {
  const { term, log } = diskOf(cluster, node);
  return { currentTerm: term, votedFor: null, entries: log.map((entry, i) => entryOf(entry, i + 1)) };
}

/** Encodes an initial log entry identically on every node. Each index gets its own client ID to avoid deduplication. */
function entryOf({ term, set }: WrittenEntry, index: number): Entry {
  const stamp = { clientId: FIRST_CLIENT_ID + index, sequence: term };
  return {
    term,
    command: encodeCommand(set === null ? { type: 'noop', ...stamp } : { type: 'put', ...stamp, ...set }),
  };
}

/**
 * Writes each node's initial term and log to disk, unless durability is `memory`. Call before the nodes start.
 *
 * @throws LabError `io` if a log cannot be written
 */
export async function writeStartingLogs(scenario: Scenario, dataFolder: string): Promise<void> {
  const { durability, nodes } = scenario.cluster;
  if (durability === 'memory') return;
  for (const id of serverIds(nodes)) {
    const { entries, ...hardState } = startingState(scenario, id);
    if (hardState.currentTerm === 0) continue;
    await new Promise<void>((resolve, reject) => {
      const { wal } = openWal({
        path: logPathIn(dataFolder, id),
        durability,
        onDurable: () => {
          resolve(wal.close());
        },
        onError: reject,
      });
      wal.append({ sequence: 1, hardState, log: { fromIndex: 1, entries } });
    });
  }
}
