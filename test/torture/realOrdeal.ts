import { setTimeout as delay } from 'node:timers/promises';
import type { Cluster } from '../../src/lab/cluster/cluster';
import { sendCommand } from '../../src/lab/cluster/sendCommand';
import { perform } from '../../src/lab/faults/actions';
import { placementOf } from '../../src/lab/processes/placement';
import { seededRandom, type Random } from '../../src/node/random';
import { LabError } from '../../src/shared/basics/errors';
import type { NodeId } from '../../src/shared/basics/ids';
import type { Action } from '../../src/shared/cluster/action';
import type { Operation } from '../../src/shared/cluster/clientCommand';
import { NodeWatch } from './nodeWatch';
import type { Ordeal, RealOrdealOptions } from './ordeal';
import { pick } from './pick';

const CLIENTS = 8;
const KEYS = ['a', 'b', 'c', 'd'];
/** Between two faults, ms at most. */
const FAULT_EVERY_MS = 1000;
const RECOVERS_WITHIN_MS = 60_000;

/** As in virtual time, on real processes, sockets and disks. The seed gives the same faults, never the same history. */
export async function realOrdeal(options: RealOrdealOptions, faults: number): Promise<Ordeal> {
  const { spawner, dataFolder, experiment } = options;
  const { signal } = new AbortController();
  const placement = placementOf({ spawner, dataFolder, signal, experiments: [experiment], maxClusters: 1 });
  try {
    const cluster = await placement.start(experiment, experiment.seed, dataFolder);
    return await underFaults(cluster, experiment.seed, faults);
  } finally {
    await placement.close();
  }
}

async function underFaults(cluster: Cluster, seed: number, faults: number): Promise<Ordeal> {
  const random = seededRandom(seed);
  const watch = new NodeWatch();
  watch.follow(cluster);
  const stop = new AbortController();
  try {
    const clients = Array.from({ length: CLIENTS }, (_, client) =>
      useStore(cluster, seededRandom(seed, client + 1), `${client}`, stop.signal),
    );
    for (let fault = 0; fault < faults; fault += 1) {
      await tryTo(cluster, anyFault(cluster, random));
      await delay(random() * FAULT_EVERY_MS);
    }
    for (const id of cluster.servers) await tryTo(cluster, { type: 'resume', node: id });
    await tryTo(cluster, { type: 'heal' });
    await tryTo(cluster, { type: 'restartAll' });
    // Megabytes per second can saturate a busy machine, and the time limit below would then measure that machine.
    await cluster.retune({ valueBytes: null });
    stop.abort();
    await Promise.all(clients);
    const problems: string[] = [];
    const untilMs = performance.now() + RECOVERS_WITHIN_MS;
    for (const key of KEYS) {
      while (
        (await sendCommand(cluster, { operation: { type: 'get', key }, through: null })).status !==
        'committed'
      ) {
        if (performance.now() > untilMs) {
          problems.push(`${key} cannot be read when all faults have ended.`);
          break;
        }
        await delay(50);
      }
    }
    const { report } = cluster.safety;
    problems.push(...watch.problems, ...report.violations.map(({ text }) => `${text}.`));
    return { report, problems, compactions: watch.compactions };
  } finally {
    // After an error, too, clients send nothing to a cluster that is stopped.
    stop.abort();
    await cluster.stop();
  }
}

/** One operation after another, until told to stop. */
async function useStore(cluster: Cluster, random: Random, name: string, stop: AbortSignal): Promise<void> {
  for (let count = 1; !stop.aborted; count += 1) {
    const key = pick(KEYS, random);
    const operation: Operation =
      random() < 0.5 ? { type: 'get', key } : { type: 'set', key, value: `${name}.${count}` };
    await sendCommand(cluster, { operation, through: null });
    await delay(10);
  }
}

function anyFault(cluster: Cluster, random: Random): Action {
  const { servers } = cluster;
  const any = (): NodeId => pick(servers, random);
  const node = random() < 0.5 ? (cluster.members.leader ?? any()) : any();
  const [from, to] = [node, any()];
  return pick<Action>(
    [
      { type: 'crash', node },
      { type: 'crash', node },
      { type: 'restartAll' },
      { type: 'restartAll' },
      { type: 'pause', node },
      { type: 'resume', node },
      { type: 'isolate', node },
      { type: 'cut', from, to, both: false },
      { type: 'heal' },
      { type: 'heal' },
      {
        type: 'condition',
        from,
        to,
        loss: random() * 0.5,
        delay: { kind: 'uniform', minMs: 0, maxMs: 100 },
        duplicate: random() * 0.5,
      },
      { type: 'add', node: null },
      { type: 'remove', node },
      { type: 'campaign', node },
      { type: 'transfer', to },
    ],
    random,
  );
}

/** What is impossible now, as restarting a server that runs, is left out. */
async function tryTo(cluster: Cluster, action: Action): Promise<void> {
  try {
    await perform(cluster, action);
  } catch (error) {
    if (!(error instanceof LabError) || error.code === 'node-failed') throw error;
  }
}
