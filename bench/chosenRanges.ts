import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { z } from 'zod';
import { randomCluster } from '../test/lab/predict/randomClusters';
import { buildBaseline } from './commandCost';
import { atMost, told, type Figure } from './figure';
import { ROOT } from './lab';
import { BASELINE } from './predictions';

const CLUSTERS = 50;
/** The largest sample, on other random numbers than any search's. */
const JUDGE = '--trials 100000 --seed 7';
/** The bound of `recommendRange.property` on a range's p99, against that of any other. */
const WORSE_P99 = 1.1;

const timeoutsSchema = z.object({ minMs: z.number(), maxMs: z.number(), heartbeatMs: z.number() });
const answerSchema = z.object({
  recommendation: z.object({ recommended: timeoutsSchema }),
  simulated: z.nullable(
    z.object({
      downtimeMs: z.object({ p99: z.nullable(z.number()) }),
      splitVoteRate: z.object({ value: z.number() }),
    }),
  ),
});

/** Compares the ranges that this checkout and the baseline recommend for random clusters. */
export async function chosenRanges(): Promise<Figure[]> {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  try {
    const baseline = await buildBaseline(folder, BASELINE);
    const changed: Figure[] = [];
    for (const [at, flags] of clusters().entries()) {
      const [theirs, ours] = [await settingFor(baseline, flags), await settingFor(ROOT, flags)];
      if (theirs === ours) continue;
      const cluster = flags.replaceAll(/--(election-timeout|heartbeat) \S+/g, '');
      const [before, now] = [await judged(`${cluster} ${theirs}`), await judged(`${cluster} ${ours}`)];
      changed.push(
        atMost(`cluster ${at + 1}: p99 ÷ ${BASELINE}`, now.p99Ms / before.p99Ms, WORSE_P99, '×'),
        told(`  ${theirs} → ${ours}`, `${before.splitVotes} → ${now.splitVotes} split votes`),
      );
    }
    return [told('changed ranges', `${changed.length / 2} of ${CLUSTERS}`), ...changed];
  } finally {
    await rm(folder, { recursive: true });
  }
}

/** Ranges per node get no recommendation. A load becomes a write rate, since `--json` would run it on the Raft core. */
function clusters(): string[] {
  return Array.from({ length: 2 * CLUSTERS }, (_, seed) => randomCluster(seed + 1))
    .filter((flags) => !flags.includes('--node-timeout'))
    .slice(0, CLUSTERS)
    .map((flags) => flags.replace('--load', '--write-rate').replace(/--arrivals \S+/, ''));
}

async function predict(root: string, flags: string): Promise<z.infer<typeof answerSchema>> {
  const words = [join(root, 'out/main/cli.js'), 'predict', '--json', ...flags.split(' ').filter(Boolean)];
  return answerSchema.parse(JSON.parse((await promisify(execFile)(process.execPath, words)).stdout));
}

async function settingFor(root: string, flags: string): Promise<string> {
  const { minMs, maxMs, heartbeatMs } = (await predict(root, flags)).recommendation.recommended;
  return `--election-timeout ${minMs}-${maxMs} --heartbeat ${heartbeatMs}`;
}

async function judged(flags: string): Promise<{ p99Ms: number; splitVotes: string }> {
  const { simulated } = await predict(ROOT, `${flags} ${JUDGE}`);
  return {
    p99Ms: simulated?.downtimeMs.p99 ?? Infinity,
    splitVotes: `${(100 * (simulated?.splitVoteRate.value ?? 1)).toFixed(1)}%`,
  };
}
