// @module-tag essential
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { expect, it } from 'vitest';
import { perform } from '../../src/lab/faults/actions';
import { runOnLiveCluster } from '../../src/lab/processes/runOnLiveCluster';
import { RunRecorder } from '../../src/lab/runs/recorder';
import { experimentSchema } from '../../src/shared/experiment/experiment';
import { folderForTest } from '../folders';
import { startCluster, until } from './support';

it('five processes commit through a partition, and a measurement of them ends in a CSV', async () => {
  const { cluster } = await startCluster({ nodes: 5 });
  const nodes = () => cluster.snapshot().nodes;
  await until('a leader', () => cluster.members.leader);
  expect(new Set(nodes().map(({ pid }) => pid)).size).toBe(5);

  const cutOff = cluster.members.leader!;
  await perform(cluster, { type: 'partitionLeader' });
  await until('a leader of the majority', () => ![null, cutOff].includes(cluster.members.leader));
  await perform(cluster, { type: 'propose', key: 'x', value: '1' });
  const committed = await until('a commit that the old leader lacks', () => {
    const highest = Math.max(...nodes().map(({ commitIndex }) => commitIndex));
    return highest > nodes()[cutOff - 1]!.lastLogIndex && highest;
  });
  await perform(cluster, { type: 'heal' });
  await until('that commit on every node', () =>
    nodes().every(({ commitIndex }) => commitIndex >= committed),
  );

  const runs = folderForTest();
  const experiment = experimentSchema.parse({ trials: 3, cluster: cluster.tuning.settings });
  const recorder = await RunRecorder.create(runs, experiment, { version: '0.0.0' });
  const { signal } = new AbortController();
  const summary = await runOnLiveCluster(cluster, experiment, {
    recorder,
    signal,
    onProgress: () => undefined,
  });
  expect(summary).toMatchObject({ trials: 3, capped: 0 });

  const csv = await readFile(join(runs, recorder.runId, 'trials.csv'), 'utf8');
  const rows = parse<Record<string, string>>(csv, { columns: true });
  expect(rows).toMatchObject(
    Array(3).fill({ nodes: '5', alive: '4', crash_mode: 'kill', outcome: 'recovered' }),
  );
  for (const row of rows) {
    expect(row['new_leader']).not.toBe(row['old_leader']);
    expect(Number(row['downtime_ms'])).toBeGreaterThan(0);
  }
});
