import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { BrowserWindow } from 'electron';
import { parse } from 'csv-parse/sync';
import { nodeLetter } from '../../shared/basics/ids';
import type { CommandOutcome, Operation } from '../../shared/cluster/clientCommand';
import type { ClusterSnapshot } from '../../shared/cluster/clusterSnapshot';
import type { NodeLog } from '../../shared/cluster/logView';
import { DEFAULT_SETTINGS, type ClusterSettings } from '../../shared/cluster/settings';
import type { LabApi, LabFrame } from '../../shared/contract/contract';
import type { MeasurementRequest } from '../../shared/contract/measurement';
import type { HostedLab } from '../../service/windows/rpc';
import type { Desktop } from './desktop';

/** Cluster settings for the self-test, with long timeouts because build machines are slow. */
const SETTINGS: ClusterSettings = {
  ...DEFAULT_SETTINGS,
  nodes: 3,
  electionTimeoutMinMs: 500,
  electionTimeoutMaxMs: 1000,
  heartbeatMs: 100,
};
const POLL_MS = 20;
const TRIALS = 2;
const WRITES_AT_ONCE = 100;
/** A 6 kB write (3 bytes per character), repeated to reach the nodes' compaction threshold of 8 MiB. */
const FILLER: Operation = { type: 'set', key: 'filler', value: '€'.repeat(2000) };
const MARKER = { key: 'marker', value: 'written before the compaction' };

type Step = <T>(name: string, work: () => Promise<T>) => Promise<T>;

export interface Findings {
  /** Greatest timer lateness in the trials, ms. Not checked against a limit, because build machines may be busy. */
  readonly maxTimerLateMs: number;
}

/** Runs the self-test's steps through the API that a window uses. The caller enforces the time limit. */
export async function runSteps({ lab, showWindow, nodesStarted }: Desktop, step: Step): Promise<Findings> {
  const window = await step('load the window', async () => {
    const loaded = await showWindow();
    if (!loaded.isVisible()) throw new Error('The window is not visible.');
    return loaded;
  });
  const client = await step('start the nodes', async () => {
    await nodesStarted();
    await lab.service.api.startCluster(SETTINGS);
    return new LabClient(lab);
  });
  const { api } = client;
  const first = await step('elect a leader', () => client.leaderAfterTerm(0));
  await step('crash the leader and elect another', async () => {
    await api.act({ type: 'crashLeader' });
    await client.leaderAfterTerm(first.term);
    await api.act({ type: 'restartAll' });
  });
  await step('compact the logs', () => compact(client));
  await step('restart from the snapshots', () => restore(client));
  const findings = await step('measure and export CSV', () => measureAndExport(client, window));
  await step('measure in fast mode', () => measure(client, { fast: true }));
  await step('simulate in a worker thread', () => api.reproduceFigure16({ line: 1, trials: 100, seed: 1 }));
  await step('read the scenarios', async () => {
    if ((await api.listScenarios()).scenarios.length === 0) throw new Error('No scenarios are installed.');
  });
  return findings;
}

async function compact(client: LabClient): Promise<void> {
  await client.until(() => client.cluster?.nodes.every(({ process }) => process === 'running'));
  await client.api.watchLogs({ fromIndex: null, count: 1 });
  await client.commit({ type: 'set', ...MARKER });
  while (!client.everyLog(({ compactedIndex }) => compactedIndex > 0)) {
    await Promise.all(Array.from({ length: WRITES_AT_ONCE }, () => client.commit(FILLER)));
  }
  // A node reports a compaction before it has rewritten its file. A later entry is durable only after that.
  const { index } = await client.commit(FILLER);
  await client.until(() => {
    client.requireNoCrash();
    return client.everyLog(({ durableIndex }) => durableIndex >= index);
  });
}

async function restore(client: LabClient): Promise<void> {
  const { nodes, term } = await client.leaderAfterTerm(0);
  for (const { id } of nodes) await client.api.act({ type: 'crash', node: id });
  await client.api.act({ type: 'restartAll' });
  await client.leaderAfterTerm(term);
  const { value } = await client.commit({ type: 'get', key: MARKER.key });
  if (value !== MARKER.value) throw new Error('A value that was written before the compaction is lost.');
}

/** Runs a short measurement to completion and returns its run ID. */
async function measure(client: LabClient, mode: Pick<MeasurementRequest, 'fast'> = {}): Promise<string> {
  const { runId } = await client.api.measure({ trials: TRIALS, crash: 'kill', seed: 1, ...mode });
  await client.until(() => client.measurement?.runId === runId && client.measurement.state !== 'running');
  if (client.measurement?.state !== 'done') {
    throw new Error(`The measurement did not finish. ${client.measurement?.problem ?? ''}`);
  }
  const { done } = client.measurement;
  if (done !== TRIALS) throw new Error(`The measurement finished ${done} of ${TRIALS} trials.`);
  return runId;
}

async function measureAndExport(client: LabClient, { webContents }: BrowserWindow): Promise<Findings> {
  const runId = await measure(client);
  const { path } = await client.api.exportRun({ runId, kind: 'trials' });
  await webContents.executeJavaScript(`window.raftLab.save(${JSON.stringify(path)})`);
  let saved = await client.api.followExport(path);
  while (saved.state === 'choosing' || saved.state === 'saving') saved = await client.api.followExport(path);
  if (saved.state !== 'completed' || saved.savedAs === null)
    throw new Error(`The CSV was not saved. ${saved.state === 'failed' ? saved.problem : ''}`);
  const rows = parse<Record<string, string>>(await readFile(saved.savedAs), { columns: true, bom: true });
  if (rows.length !== TRIALS)
    throw new Error(`The exported CSV has ${rows.length} trials instead of ${TRIALS}.`);
  const maxTimerLateMs = Math.max(...rows.map((row) => Number(row['max_timer_late_ms'])));
  if (Number.isNaN(maxTimerLateMs)) throw new Error('The exported CSV has no timer lateness.');
  return { maxTimerLateMs };
}

class LabClient {
  readonly api: LabApi;
  cluster: ClusterSnapshot | null = null;
  measurement: LabFrame['measure'] = null;
  #logs: readonly NodeLog[] = [];

  constructor(lab: HostedLab) {
    this.api = lab.connect({
      frame: ({ cluster, logs, measure }) => {
        this.cluster = cluster;
        this.measurement = measure;
        this.#logs = logs?.nodes ?? this.#logs;
        return Promise.resolve();
      },
    }).api;
  }

  async until(holds: () => boolean | undefined): Promise<void> {
    while (holds() !== true) await sleep(POLL_MS);
  }

  async leaderAfterTerm(term: number): Promise<ClusterSnapshot> {
    for (;;) {
      const { cluster } = this;
      const leader = cluster?.nodes.find(({ id }) => id === cluster.leader);
      if (cluster !== null && leader !== undefined && leader.currentTerm > term) return cluster;
      await sleep(POLL_MS);
    }
  }

  everyLog(holds: (log: NodeLog) => boolean): boolean {
    return this.#logs.length === SETTINGS.nodes && this.#logs.every(holds);
  }

  requireNoCrash(): void {
    const crashed = this.cluster?.nodes.find(({ process }) => process === 'crashed');
    if (crashed !== undefined) throw new Error(`Node ${nodeLetter(crashed.id)} ended unexpectedly.`);
  }

  /** Sends an operation until it is committed, retrying across leader changes. Throws if a node has crashed. */
  async commit(operation: Operation): Promise<Extract<CommandOutcome, { status: 'committed' }>> {
    for (;;) {
      const outcome = await this.api.command({ operation, through: null });
      if (outcome.status === 'committed') return outcome;
      await sleep(POLL_MS);
      this.requireNoCrash();
    }
  }
}
