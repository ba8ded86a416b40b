import { beforeEach, expect, it } from 'vitest';
import type { Cluster } from '../../src/lab/cluster/cluster';
import type { LogWatch } from '../../src/lab/cluster/logReader';
import { sendCommand } from '../../src/lab/cluster/sendCommand';
import { perform } from '../../src/lab/faults/actions';
import type { NodeId } from '../../src/shared/basics/ids';
import type { CommandOutcome, Operation } from '../../src/shared/cluster/clientCommand';
import type { EntryView, LogsView, NodeLog } from '../../src/shared/cluster/logView';
import { startCluster, until } from './support';

let cluster: Cluster;
let watch: LogWatch;
let logs: LogsView | null;

beforeEach(async () => {
  ({ cluster } = await startCluster({ nodes: 3, durability: 'os' }));
  watch = cluster.logs.watch({ fromIndex: 1, count: 50 });
  logs = null;
});

const leader = (): Promise<NodeId> => until('a leader', () => cluster.members.leader);
const set = (value: string): Operation => ({ type: 'set', key: 'x', value });
const ask = (operation: Operation, through: NodeId | null = null): Promise<CommandOutcome> =>
  sendCommand(cluster, { operation, through });

/** Waits until a node's log, as somebody who watches sees it, is as wanted. */
function shown(what: string, node: NodeId, isWanted: (log: NodeLog) => boolean): Promise<NodeLog> {
  return until(what, () => {
    logs = watch.take() ?? logs;
    const log = logs?.nodes.find(({ id }) => id === node);
    return log !== undefined && isWanted(log) && log;
  });
}

const has = (log: NodeLog, index: number, { command }: Pick<EntryView, 'command'>): boolean =>
  JSON.stringify(log.entries[index - 1]?.command) === JSON.stringify(command);

it('a committed command is in all logs, and the leader knows which nodes have it', async () => {
  const leads = await leader();
  const outcome = await ask(set('1'));
  expect(outcome).toMatchObject({ status: 'committed', index: 2, term: 1, answeredBy: leads, detours: [] });
  const entry = { command: set('1') };
  for (const id of cluster.servers)
    await shown('the entry, applied', id, (log) => has(log, 2, entry) && log.appliedIndex === 2);
  const { followers } = await shown('the followers', leads, (log) =>
    Boolean(log.followers?.every(({ matchIndex, nextIndex }) => matchIndex === 2 && nextIndex === 3)),
  );
  expect(followers).toHaveLength(2);
  const follower = cluster.servers.find((id) => id !== leads)!;
  expect(await ask({ type: 'get', key: 'x' }, follower)).toMatchObject({
    status: 'committed',
    value: '1',
    detours: [{ node: follower, why: 'redirected' }],
  });
  const { holders } = cluster.logs.holders(2);
  expect(holders.map(({ node, term }) => [node, term])).toEqual(cluster.servers.map((id) => [id, 1]));
  expect(holders.every(({ sinceMs }) => sinceMs !== null)).toBe(true);
});

it('an isolated leader’s entry is marked once another is committed at its index, then replaced', async () => {
  const old = await leader();
  await perform(cluster, { type: 'isolate', node: old });
  // The client waits for its answer in vain, and sends the command to the next leader.
  const outcome = await ask(set('2'), old);
  expect(outcome).toMatchObject({
    status: 'committed',
    detours: [{ node: old, why: 'gone', isCutOff: true }],
  });
  const doomed = await shown('the mark', old, ({ replacedFrom }) => replacedFrom === 2);
  expect(doomed.entries[1]).toEqual({ term: 1, command: set('2') });
  expect(doomed.commitIndex).toBe(1);

  await perform(cluster, { type: 'crash', node: old });
  const down = await shown('its disk', old, ({ followers }) => followers === null);
  expect(down).toMatchObject({ entries: doomed.entries, replacedFrom: 2 });

  await perform(cluster, { type: 'heal' });
  await perform(cluster, { type: 'restart', node: old });
  const healed = await shown('the new entries', old, (log) => log.replacedFrom === null && log.lastIndex > 2);
  expect(healed.entries[1]).toMatchObject({ command: { type: 'leader' } });
});

it('a command’s outcome is unknown if its leader crashes along with a majority', async () => {
  const leads = await leader();
  const others = cluster.servers.filter((id) => id !== leads);
  await Promise.all(others.map((node) => perform(cluster, { type: 'crash', node })));
  const asked = ask(set('3'));
  await shown('the entry on the leader', leads, (log) => has(log, 2, { command: set('3') }));
  await perform(cluster, { type: 'crash', node: leads });
  expect(await asked).toMatchObject({ status: 'unknown', detours: [{ node: leads, why: 'gone' }] });
  expect((await asked).detours[0]).not.toHaveProperty('isCutOff');
  expect(await ask(set('4'))).toMatchObject({ status: 'refused', detours: [] });
});
