import { createWriteStream, existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { readPieces } from '../src/lab/basics/inputFile';
import { checkTrace } from '../src/tools/check/checkTrace';
import type { ClientEvent } from '../src/shared/safety/clientEvent';
import { asTrace } from '../src/shared/safety/traceFormat';
import { simulatedClients, type Workload } from '../test/lab/linearizability/simulatedClients';
import { BASELINE, buildBaseline, hasBaseline, medianRatios, usageOf } from './commandCost';
import { atLeast, atMost, told, type Figure } from './figure';
import { ROOT } from './lab';

const TIMEOUTS = { seed: 1, clients: 10, timeouts: 0.02, operations: 1_000_000 };
const MILLIONS: Readonly<Record<string, Workload>> = {
  'a value per write': TIMEOUTS,
  'five values and cas': { ...TIMEOUTS, values: 5, types: ['get', 'put', 'cas'] },
};

/** `raft-lab check` on client histories, reading and start-up included. */
export async function checker(): Promise<Figure[]> {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  try {
    return [...(await againstBaseline(folder)), ...(await scaling(folder))];
  } finally {
    await rm(folder, { recursive: true });
  }
}

async function againstBaseline(folder: string): Promise<Figure[]> {
  if (!(await hasBaseline())) return [told('check', `not run: no Git history with ${BASELINE} here`)];
  const baseline = await buildBaseline(folder);
  const speedUp = async (
    name: string,
    events: Iterable<ClientEvent> | null,
    exitCode: number,
    target: number,
  ): Promise<Figure> => {
    const what = `check, ${name}: CPU time of commit ${BASELINE} ÷ now`;
    if (events === null) return told(what, 'not run: it is not in RAFT_LAB_TEST_DATA');
    const words = ['check', await written(folder, events)];
    const { cpu } = await medianRatios(
      () => usageOf(ROOT, words, exitCode),
      () => usageOf(baseline, words, exitCode),
    );
    return atLeast(what, 1 / cpu, target, '×');
  };
  return [
    await speedUp(
      '200,000 operations on 100 keys',
      simulatedClients({ seed: 1, operations: 200_000, clients: 10, keys: 100 }),
      0,
      2.5,
    ),
    await speedUp('2,000 on one key with a stale read', withStaleRead(), 1, 10),
    await speedUp('Porcupine’s c50-bad', await publicHistory('porcupine/kv/c50-bad.txt'), 1, 10),
  ];
}

async function scaling(folder: string): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const [name, workload] of Object.entries(MILLIONS)) {
    const usageAt = async (operations: number): ReturnType<typeof usageOf> =>
      usageOf(ROOT, [
        'check',
        '--strict',
        await written(folder, simulatedClients({ ...workload, operations })),
      ]);
    const quarter = await usageAt(workload.operations / 4);
    const whole = await usageAt(workload.operations);
    const what = `check, 1,000,000 operations on one key, 10 clients, 2% timeouts, ${name}`;
    figures.push(
      atMost(`${what}: CPU time ÷ that of 250,000`, whole.cpuUs / quarter.cpuUs, 4.4, '×'),
      atMost(`${what}: peak memory`, whole.peakKb / 1024, 500, 'MB'),
    );
  }
  return figures;
}

/** A read near the end returns what one 100 reads earlier did. */
function withStaleRead(): ClientEvent[] {
  const events = [...simulatedClients({ seed: 1, operations: 2000, clients: 10 })];
  const reads = events.flatMap((event) =>
    event.type === 'answered' && event.value != null ? [{ ...event, original: event }] : [],
  );
  const [stale, earlier] = [reads.at(-100), reads.at(-200)];
  return events.map((event) =>
    event === stale?.original ? { ...event, value: earlier?.value ?? null } : event,
  );
}

/** The baseline cannot read EDN, so both are given the history as a trace. */
async function publicHistory(name: string): Promise<ClientEvent[] | null> {
  const path = join(process.env['RAFT_LAB_TEST_DATA'] ?? '', 'histories', name);
  if (!existsSync(path)) return null;
  const events: ClientEvent[] = [];
  await checkTrace([{ name, bytes: readPieces(path) }], {
    onEvent(event) {
      if ('client' in event) events.push(event);
    },
  });
  return events;
}

async function written(folder: string, events: Iterable<ClientEvent>): Promise<string> {
  const path = join(folder, 'history.jsonl');
  function* lines(): Generator<string> {
    for (const event of events) yield asTrace([event]);
  }
  await pipeline(lines(), createWriteStream(path));
  return path;
}
