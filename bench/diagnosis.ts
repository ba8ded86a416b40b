import { createWriteStream } from 'node:fs';
import { mkdtemp, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { busyLog, type BusyLog } from '../test/tools/diagnose/busyLog';
import { medianRatios, usageOf, usageOfScript } from './commandCost';
import { atMost, type Figure } from './figure';
import { ROOT } from './lab';

const LOG = { elections: 500, linesBetween: 7400 };

const READ_LINES = `
  import { createReadStream } from 'node:fs';
  import { createInterface } from 'node:readline';
  let lines = 0;
  for (const path of process.argv.slice(2))
    for await (const line of createInterface({ input: createReadStream(path), crlfDelay: Infinity })) lines += 1;
  console.log(lines);
`;

/** `raft-lab diagnose` on 1 GB of etcd's JSON logs, start-up and advice included. */
export async function diagnosis(): Promise<Figure[]> {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  try {
    return [
      ...(await measured(folder, 'a file per member', LOG, [0, 1, 2])),
      ...(await measured(folder, 'one journal', { ...LOG, linesBetween: 6600, hasJournalPrefix: true }, [
        null,
      ])),
    ];
  } finally {
    await rm(folder, { recursive: true });
  }
}

/** @param members one for each file; null stands for all */
async function measured(
  folder: string,
  name: string,
  log: BusyLog,
  members: readonly (number | null)[],
): Promise<Figure[]> {
  const paths = members.map((_, place) => join(folder, `m${place + 1}.log`));
  let bytes = 0;
  for (const [place, path] of paths.entries()) {
    await pipeline(chunksOf(log, members[place] ?? null), createWriteStream(path));
    bytes += (await stat(path)).size;
  }
  const script = join(folder, 'readLines.mjs');
  await writeFile(script, READ_LINES);
  let peakKb = 0;
  const { cpu } = await medianRatios(
    async () => {
      const usage = await usageOf(ROOT, ['diagnose', ...paths]);
      peakKb = Math.max(peakKb, usage.peakKb);
      return usage;
    },
    () => usageOfScript(script, paths),
  );
  const what = `diagnose, ${(bytes / 1e9).toFixed(2)} GB with ${log.elections} elections in ${name}`;
  return [
    atMost(`${what}: CPU time ÷ that of readline`, cpu, 3, '×'),
    atMost(`${what}: peak memory`, peakKb / 1024, 300, 'MB'),
  ];
}

function* chunksOf(log: BusyLog, wanted: number | null): Generator<string> {
  let chunk = '';
  for (const [member, line] of busyLog(log)) {
    if (wanted === null || member === wanted) chunk += line;
    if (chunk.length < 1 << 16) continue;
    yield chunk;
    chunk = '';
  }
  yield chunk;
}
