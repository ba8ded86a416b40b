import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { MeasurementProgress } from '../../../src/shared/contract/measurement';
import { ecdf, histogram, niceStep } from '../../../src/shared/basics/histogram';
import {
  downtimes,
  isRunning,
  measurementOf,
  NO_MEASUREMENTS,
  reduceMeasurements,
  type Measurements,
} from '../../../src/renderer/state/measurement/measurement';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { FakeLab } from '../fakeLab';

/** Progress as a lab tells it, a frame every 100 ms, until the run is over. */
async function progressOf(trials: number, seed = 1): Promise<{ lab: FakeLab; told: MeasurementProgress[] }> {
  const lab = new FakeLab({ settings: { latency: { kind: 'fixed', ms: 15 } } });
  lab.advance(1500);
  await lab.measure({ trials, crash: 'kill', seed });
  const told: MeasurementProgress[] = [];
  while (told.at(-1)?.state !== 'done') {
    lab.advance(100);
    told.push(lab.frame().measure!);
  }
  return { lab, told };
}

const fold = (from: Measurements, told: readonly MeasurementProgress[]): Measurements =>
  told.reduce(reduceMeasurements, from);

describe('the state of a running measurement', () => {
  it('collects each trial once, with the cumulative rate after it', async () => {
    const { told } = await progressOf(12);
    const { current } = fold(NO_MEASUREMENTS, [...told.slice(0, 5), told[4]!, ...told.slice(5)]);
    expect(current?.trials.map((t) => t.trial)).toEqual(Array.from({ length: 12 }, (_, i) => i + 1));
    expect(current?.rates.map((r) => r.n)).toEqual(Array.from({ length: 12 }, (_, i) => i + 1));
    expect(current?.rates.at(-1)).toEqual(current?.summary.splitVoteRate);
    expect(current?.spread.trials).toBe(12);
    expect(current?.state).toBe('done');
    expect(isRunning(current)).toBe(false);
  });

  it('is unchanged when a finished run is reported repeatedly', async () => {
    const { told } = await progressOf(2);
    const done = fold(NO_MEASUREMENTS, told);
    expect(reduceMeasurements(done, { ...told.at(-1)!, newTrials: [] })).toBe(done);
  });

  it('reads a run from disk', async () => {
    const { lab } = await progressOf(4);
    const run = await lab.loadRun(lab.runs[0]!.runId);
    expect(measurementOf(run)).toMatchObject({ done: 4, total: 4, state: 'done' });
    expect(measurementOf(run)?.rates.map((r) => r.n)).toEqual([1, 2, 3, 4]);
    expect(measurementOf({ ...run, summary: { ...run.summary, trials: 3 } })?.state).toBe('stopped');
    expect(measurementOf({ ...run, summary: { ...run.summary, trials: 0 } })).toBeNull();
    const precise = experimentSchema.parse({ trials: 20_000, precision: { halfWidth: 0.01 } });
    expect(measurementOf({ ...run, experiment: precise })?.total).toBe(4);
    expect(measurementOf({ ...run, experiment: { ...precise, precision: null } })?.total).toBe(4);
  });

  it('sorts downtimes and omits capped trials', () => {
    const trial = (downtimeMs: number | null) => ({ downtimeMs }) as never;
    expect(downtimes([trial(30), trial(null), trial(4)])).toEqual([4, 30]);
  });
});

describe('a histogram', () => {
  it('has nothing to show without values', () => {
    expect(histogram([], 10)).toBeNull();
  });

  it('has round edges', () => {
    expect(histogram([151, 178, 203, 299], 10)).toEqual({
      start: 140,
      width: 20,
      counts: [1, 1, 0, 1, 0, 0, 0, 1],
    });
  });

  it('puts a single value in one bin', () => {
    expect(histogram([170], 10)?.counts).toEqual([1]);
  });

  it('counts every value once, within the maximum number of bins', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.double({ min: 0, max: 60_000, noNaN: true }), { minLength: 1 }),
        fc.integer({ min: 2, max: 40 }),
        (values, most) => {
          const bins = histogram(values, most)!;
          expect(bins.counts.length).toBeLessThanOrEqual(most);
          expect(bins.counts.reduce((sum, n) => sum + n, 0)).toBe(values.length);
          expect(bins.start).toBeLessThanOrEqual(Math.min(...values));
        },
      ),
    );
  });

  it.each([
    [0.03, 0.05],
    [1, 1],
    [1.2, 2],
    [26, 50],
    [700, 1000],
  ])('rounds the step %d to %d', (wanted, step) => {
    expect(niceStep(wanted)).toBeCloseTo(step, 9);
  });
});

describe('the empirical distribution', () => {
  it('rises by one value at a time, up to the uncensored fraction', () => {
    expect(ecdf([1, 2, 4], 100, 4)).toEqual([
      { x: 1, y: 0.25 },
      { x: 2, y: 0.5 },
      { x: 4, y: 0.75 },
    ]);
  });

  it('thins many values without losing the last', () => {
    const steps = ecdf(
      Array.from({ length: 1000 }, (_, i) => i),
      10,
    );
    expect(steps).toHaveLength(10);
    expect(steps.at(-1)).toEqual({ x: 999, y: 1 });
  });
});
