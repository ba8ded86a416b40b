import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdtemp, readFile, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { parse } from 'csv-parse/sync';
import { median } from 'simple-statistics';
import { listRuns } from '../src/lab/runs/library';
import type { ClusterSettings } from '../src/shared/cluster/settings';
import { atMost, told, type Figure } from './figure';
import { delay, ROOT } from './lab';
import { measureCommand } from './measureCommand';
import { launchDesktop } from './measureOnDesktop';

const ROUNDS = 5;
const POLL_MS = 50;
const PATIENCE_MS = 120_000;
const RANGES = ['150-300', '150-500'];
const CLUSTERS: Readonly<Record<string, Partial<ClusterSettings>>> = {
  '--nodes 5 --latency 15': {},
  '--nodes 3 --latency 0.3 --pre-vote --check-quorum': {
    nodes: 3,
    latency: { kind: 'fixed', ms: 0.3 },
    preVote: true,
    checkQuorum: true,
  },
};

/** Compares Export of Live's table with `report --csv ranges`, right after a start, when nothing is predicted yet. */
export async function exportTable(): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const [flags, cluster] of Object.entries(CLUSTERS)) {
    const profile = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
    try {
      figures.push(...(await compare(profile, flags, cluster)));
    } finally {
      await rm(profile, { recursive: true, maxRetries: 10 });
    }
  }
  return figures;
}

async function compare(profile: string, flags: string, cluster: Partial<ClusterSettings>): Promise<Figure[]> {
  const runs = join(profile, 'runs');
  for (const range of RANGES)
    await measureCommand(ROOT, `--fast ${flags} --load 2 --trials 500 --election-timeout ${range}`, runs);
  const rounds: Record<'commandMs' | 'dialogMs' | 'savedMs', number>[] = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    const [theirs, ours] = [join(profile, `command-${round}.csv`), join(profile, `app-${round}.csv`)];
    rounds.push({ commandMs: await byCommand(runs, theirs), ...(await byApp(profile, cluster, ours)) });
    if ((await predictionsIn(ours)) !== (await predictionsIn(theirs)))
      throw new Error('The app and the command line have saved different predictions.');
  }
  const ms = (time: keyof (typeof rounds)[number]): number =>
    Math.round(median(rounds.map((one) => one[time])));
  return [
    atMost(`${flags}: Export ÷ command line`, ms('savedMs') / ms('commandMs'), 1.5, '×'),
    told('  in ms', `${ms('savedMs')} ÷ ${ms('commandMs')}, and ${ms('dialogMs')} until the dialog`),
  ];
}

async function byCommand(runs: string, path: string): Promise<number> {
  const folders = (await listRuns(runs)).map(({ runId }) => join(runs, runId));
  const words = [join(ROOT, 'out/main/cli.js'), 'report', ...folders, '--csv', 'ranges', '--out', path];
  const startedMs = performance.now();
  await promisify(execFile)(process.execPath, words);
  return performance.now() - startedMs;
}

/** Presses `E` as soon as the table lists the stored runs. The save dialog is answered without delay. */
async function byApp(profile: string, cluster: Partial<ClusterSettings>, path: string) {
  const app = await launchDesktop(ROOT, profile, { cluster });
  try {
    const asked = await app.evaluateHandle(({ dialog }, filePath) => {
      const moment = { ms: NaN };
      dialog.showSaveDialog = () => {
        moment.ms = Date.now();
        return Promise.resolve({ canceled: false, filePath });
      };
      return moment;
    }, path);
    const page = await app.firstWindow();
    await page
      .locator('table.ranges tbody tr:not(.predicted) button')
      .nth(RANGES.length - 1)
      .waitFor();
    const pressedMs = Date.now();
    await page.keyboard.press('e');
    while (!existsSync(path) && Date.now() - pressedMs < PATIENCE_MS) await delay(POLL_MS);
    return {
      dialogMs: (await asked.jsonValue()).ms - pressedMs,
      savedMs: (await stat(path)).ctimeMs - pressedMs,
    };
  } finally {
    await app.close();
  }
}

async function predictionsIn(path: string): Promise<string> {
  const rows = parse<Record<string, string>>(await readFile(path), { columns: true });
  return JSON.stringify(
    rows.map((row) => Object.entries(row).filter(([name]) => /^(predicted|bad_day)_/.test(name))),
  );
}
