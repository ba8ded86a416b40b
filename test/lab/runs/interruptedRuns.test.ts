// @module-tag slow
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { TrialNumbers } from '../../../src/lab/processes/trialNumbers';
import { GRACE_MS } from '../../../src/lab/runs/grace';
import { RunLog } from '../../../src/lab/runs/runLog';
import type { TrialEnding } from '../../../src/lab/trial/finishedTrial';
import { seededRandom } from '../../../src/node/random';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import type { MeasurementProgress } from '../../../src/shared/contract/measurement';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { progressOf } from '../../../src/shared/results/progress';
import type { TrialRecord } from '../../../src/shared/results/trialRecord';
import { trialWith } from '../trial/trials';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

interface Election {
  readonly terms: number;
  readonly termMs: number;
}

/** A stand-in for a trial on real nodes, in which all terms but the last are split. */
function standIn(trial: number, { terms, termMs }: Election, cutOff: AbortSignal): Promise<TrialEnding> {
  const startedMs = Date.now();
  const records = (splitTerms: number, downtimeMs: number | null) => ({
    trial: trialWith({ trial, splitTerms, downtimeMs }),
    terms: [],
  });
  return new Promise((resolve) => {
    const timer = setTimeout(() => {
      resolve({ isCutOff: false, records: records(terms - 1, terms * termMs) });
    }, terms * termMs);
    cutOff.addEventListener('abort', () => {
      clearTimeout(timer);
      const failed = Math.floor((Date.now() - startedMs) / termMs);
      resolve({ isCutOff: true, records: failed === 0 ? null : records(failed, null) });
    });
  });
}

interface Plan {
  readonly clusters?: number;
  readonly stopAtMs?: number;
  readonly timeLimitMs?: number;
  readonly experiment?: object;
}

async function run(electionOf: (trial: number) => Election, plan: Plan) {
  const { clusters = 1, stopAtMs, timeLimitMs, experiment: given } = plan;
  const experiment = experimentSchema.parse({ trials: 5000, ...given });
  const stored: TrialRecord[] = [];
  const progress: MeasurementProgress[] = [];
  const done = () => Promise.resolve();
  const append = (trial: TrialRecord) => Promise.resolve(void stored.push(trial));
  const recorder = {
    runId: 'run',
    folder: '/runs/run',
    append,
    finish: done,
    discard: done,
    vanishedError: () => null,
  };
  const log = new RunLog(experiment, recorder, (one) => progress.push(one), { timeLimitMs });
  const numbers = new TrialNumbers(experiment.trials, () => !log.wantsTrials);
  const stop = new AbortController();
  if (stopAtMs !== undefined)
    setTimeout(() => {
      stop.abort();
    }, stopAtMs);
  log.stopOn(stop.signal);
  log.begin();
  const runTrial = (trial: number) => log.runTrial((cutOff) => standIn(trial, electionOf(trial), cutOff));
  const cluster = async () => {
    while (await numbers.withNext(runTrial));
  };
  const ended = Promise.all(Array.from({ length: clusters }, cluster)).then(() =>
    log.end(stop.signal.aborted ? 'stopped' : 'done', null),
  );
  await vi.runAllTimersAsync();
  return { summary: await ended, stored, progress };
}

const lasting = (termMs: number, terms = 1): Election => ({ terms, termMs });

describe('the pooled trials of many short interrupted runs', () => {
  it.each([
    ['one cluster that is stopped', 2000, 600, { clusters: 1, stopAtMs: 1000 }],
    ['parallel clusters that are stopped', 300, 600, { clusters: 8, stopAtMs: 2000 }],
    ['parallel clusters with a time limit', 300, 600, { clusters: 8, timeLimitMs: 2000 }],
  ])('have the true split-vote rate and downtimes with %s', async (_, runs, termMs, plan) => {
    const random = seededRandom(7);
    const halfSplit = () => lasting(termMs, 1 + Math.floor(-Math.log2(1 - random())));
    const pooled: TrialRecord[] = [];
    for (let i = 0; i < runs; i += 1) pooled.push(...(await run(halfSplit, plan)).stored);
    const shareOf = (is: (trial: TrialRecord) => boolean) => pooled.filter(is).length / pooled.length;
    const threeSigma = 1.5 / Math.sqrt(pooled.length);
    expect(threeSigma).toBeLessThan(0.03);
    expect(Math.abs(shareOf(({ splitTerms }) => splitTerms > 0) - 1 / 2)).toBeLessThan(threeSigma);
    for (const terms of [2, 3]) {
      const longer = shareOf(({ downtimeMs }) => (downtimeMs ?? Infinity) > terms * termMs);
      expect(Math.abs(longer - 2 ** -terms)).toBeLessThan(threeSigma);
    }
  });

  it('have the true downtimes if one election timeout is longer than the grace period', async () => {
    const random = seededRandom(7);
    const cluster = { ...DEFAULT_SETTINGS, electionTimeoutMinMs: 2000, electionTimeoutMaxMs: 6000 };
    const plan = { clusters: 4, stopAtMs: 14_000, experiment: { cluster } };
    const downtimesMs: number[] = [];
    for (let i = 0; i < 300; i += 1) {
      const { stored } = await run(() => lasting(2000 + Math.floor(4000 * random())), plan);
      downtimesMs.push(...stored.map(({ downtimeMs }) => downtimeMs!));
    }
    const meanMs = downtimesMs.reduce((sum, ms) => sum + ms) / downtimesMs.length;
    expect(Math.abs(meanMs - 4000)).toBeLessThan((3 * 4000) / Math.sqrt(12 * downtimesMs.length));
  });
});

describe('a stopped run', () => {
  it('starts no further trial, and keeps those that finish in the grace period', async () => {
    const { summary } = await run(() => lasting(400, 3), { clusters: 3, stopAtMs: 100 });
    expect(summary).toMatchObject({ trials: 3, capped: 0, unfinished: 0 });
  });

  it('counts its unfinished split votes beside the one trial that had none', async () => {
    const plan = { clusters: 24, stopAtMs: 5000 };
    const { summary, progress } = await run((trial) => lasting(150, trial === 3 ? 1 : 200), plan);
    expect(summary).toMatchObject({ trials: 25, capped: 24, unfinished: 24 });
    expect(summary.splitVoteRate.successes).toBe(24);
    expect(progress.at(-1)).toMatchObject({ state: 'stopped', elapsedMs: 5000 + GRACE_MS });
  });

  it('leaves out the trials that started much later than an unfinished one, even if they finished', async () => {
    const plan = { clusters: 2, stopAtMs: 8500 };
    const { summary, stored } = await run((trial) => lasting(1000, trial === 0 ? 99 : 1), plan);
    expect(stored.map(({ trial }) => trial)).toEqual([0, 1, 2, 3]);
    expect(summary).toMatchObject({ capped: 1, unfinished: 1 });
  });

  it('does not know the outcome of a first term that is cut off, and records no trial for it', async () => {
    const { summary } = await run(() => lasting(9000), { stopAtMs: 100 });
    expect(summary).toMatchObject({ trials: 0, unfinished: 1, runFolder: null });
  });
});

it('a run that ends by itself keeps all its trials in start order, and has no count of unfinished ones', async () => {
  const cluster = { ...DEFAULT_SETTINGS, electionTimeoutMinMs: 5000, electionTimeoutMaxMs: 9000 };
  const plan = { clusters: 4, experiment: { trials: 4, cluster } };
  const { summary, stored } = await run((trial) => lasting(900 - 100 * trial), plan);
  expect(stored.map(({ trial }) => trial)).toEqual([0, 1, 2, 3]);
  expect(summary).not.toHaveProperty('unfinished');
});

describe('the progress of a run with a time limit', () => {
  const wordsAt = (progress: MeasurementProgress[], ms: number) =>
    progressOf(progress.findLast(({ elapsedMs }) => elapsedMs <= ms)!).words;

  it('counts down the time if that ends the run, also while no trial ends', async () => {
    const { progress } = await run((trial) => lasting(100, trial < 50 ? 1 : 900), { timeLimitMs: 30_000 });
    expect(wordsAt(progress, 0)).toBe('0 trials · 30 s left');
    expect(wordsAt(progress, 8000)).toBe('50 trials · 22 s left');
    expect(wordsAt(progress, 30_500)).toBe('50 trials · finishing');
    expect(progress.at(-1)).toMatchObject({ state: 'done', elapsedMs: 30_000 + GRACE_MS, share: 1 });
  });

  it('counts the trials if they end the run', async () => {
    const { progress } = await run(() => lasting(250), { timeLimitMs: 30_000, experiment: { trials: 100 } });
    expect(wordsAt(progress, 20_000)).toBe('80 of 100 · 5 s left');
  });

  it('never falls when more trials turn out to be needed, and never lags behind the time', async () => {
    const experiment = { precision: { halfWidth: 0.03 } };
    const plan = { clusters: 2, timeLimitMs: 30_000, experiment };
    const { progress } = await run((trial) => lasting(100, trial < 60 ? 1 : 1 + (trial % 2)), plan);
    const shares = progress.map((one) => progressOf(one).share);
    expect(shares).toEqual(shares.toSorted((a, b) => a - b));
    expect(progress.filter(({ elapsedMs }, i) => shares[i]! < Math.min(1, elapsedMs / 30_000))).toEqual([]);
    expect(progress.some(({ elapsedMs }, i) => shares[i]! > elapsedMs / 30_000 + 0.1)).toBe(true);
  });
});
