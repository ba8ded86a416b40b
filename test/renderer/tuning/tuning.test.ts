import { describe, expect, it } from 'vitest';
import { DEFAULT_SETTINGS, type ClusterSettings } from '../../../src/shared/cluster/settings';
import { withMinimum } from '../../../src/renderer/widgets/ui/rangeEdits';
import { retuneBetween } from '../../../src/shared/cluster/retune';
import { predictionRows, spuriousRow } from '../../../src/renderer/widgets/tuning/predictionRows';
import { predictedSplitShare } from '../../../src/shared/predict/predictedRate';
import type { Prediction } from '../../../src/shared/predict/prediction';
import { NOTHING_PREDICTED, predictedBy } from '../../../src/renderer/state/subject/predicted';
import { wilson } from '../../../src/shared/basics/proportion';
import { fakePrediction, summaryOf } from '../fakeLab';

const base = DEFAULT_SETTINGS;

describe('edited settings', () => {
  it('retune only what changed, and never what needs a restart', () => {
    expect(retuneBetween(base, base)).toBeNull();
    expect(
      retuneBetween(base, { ...base, nodes: 7, heartbeatMs: 50, latency: { kind: 'fixed', ms: 1 } }),
    ).toEqual({
      heartbeatMs: 50,
      latency: { kind: 'fixed', ms: 1 },
    });
  });

  it.each([
    [200, 300],
    [300, 600],
    [400, 800],
    [50_000, 60_000],
  ])('with a minimum of %i ms in place of 150–300 end at %i ms', (minMs, maxMs) => {
    expect(withMinimum({ minMs: 150, maxMs: 300 }, minMs)).toEqual({ minMs, maxMs });
  });
});

describe('the table of predictions and measurements', () => {
  const paper: ClusterSettings = { ...base, latency: { kind: 'fixed', ms: 15 } };
  const ask = (elections: number, settings = paper) => fakePrediction({ settings, elections, seed: 1 }, true);
  const by = (prediction: Prediction) => predictedBy(prediction);

  it('reads n/a where nothing is known', () => {
    for (const row of predictionRows(NOTHING_PREDICTED, null))
      expect([row.predicted, row.measured]).toEqual(['n/a', 'n/a']);
  });

  it('shows formula results immediately, and n/a for figures that need a simulation', () => {
    const rows = predictionRows(by(ask(0)), null);
    expect(rows.map((row) => row.predicted)).toEqual(['≈5%', 'n/a', 'n/a', 'n/a']);
    expect(by(ask(0)).source).toContain('Assumes equal logs');
  });

  it('prints a simulated rate as the recommendation does, with its confidence interval', () => {
    const shown = (elections: number) =>
      predictionRows(by(ask(elections)), null)
        .slice(0, 2)
        .map((row) => row.predicted);
    expect(shown(101)).toEqual(['5.0%', '2.1–11.1%']);
    expect(shown(10_000)).toEqual(['5.2%', '4.8–5.7%']);
  });

  it('shows a rate below what the simulation can show as an upper bound', () => {
    const [rate] = predictionRows({ ...by(ask(101)), splitShare: 1e-9 }, null);
    expect(rate?.predicted).toBe('<3.7%');
  });

  it('prefers the simulation, and takes the formula only if that expects a split vote among as many crashes', () => {
    expect(predictedSplitShare(ask(1000))).toBeCloseTo(0.052, 2);
    const local = ask(1000, base);
    expect(local.simulated?.summary.splitVoteRate.successes).toBe(0);
    const withFormula = (splitProbability) =>
      predictedSplitShare({ ...local, theory: { ...local.theory, splitProbability } });
    expect([null, 1e-6, 0.002].map(withFormula)).toEqual([0, 0, 0.002]);
  });

  it('gives each rate an interval that never reaches below zero', () => {
    const measured = (split: number, n: number) =>
      predictionRows(NOTHING_PREDICTED, { ...summaryOf([]), splitVoteRate: wilson(split, n) })
        .slice(0, 2)
        .map((row) => row.measured);
    expect(measured(0, 100)).toEqual(['0%', '0–3.7%']);
    expect(measured(1, 20)).toEqual(['5.0%', '0.89–23.6%']);
    const unseen = {
      ...ask(100, base),
      theory: { splitProbability: null, meanDowntimeMs: null, floorMs: null },
    };
    expect(predictionRows(by(unseen), null)[0]?.predicted).toBe('<3.7%');
  });

  it('shows the rate of spurious elections, highlighted above one a day', () => {
    const cost = (electionTimeoutMinMs: number) =>
      spuriousRow(ask(0, { ...base, electionTimeoutMinMs, heartbeatMs: electionTimeoutMinMs / 2 }).spurious);
    expect(cost(150)).toMatchObject({
      predicted: expect.stringMatching(/ per day$/) as string,
      often: false,
    });
    expect(cost(40)).toMatchObject({
      predicted: expect.stringMatching(/ per day$/) as string,
      often: true,
    });
    expect(cost(40).source).toMatch(
      /^More than one per day\. Late or lost heartbeats.*: none predicted\. Stalls .*24 per day/,
    );
  });

  it('shows n/a with the reason if the rate of spurious elections is unknown', () => {
    const unknown = { rate: null, basis: ['Not known yet.'] };
    expect(spuriousRow(unknown)).toMatchObject({ predicted: 'n/a', source: 'Not known yet.' });
    expect(spuriousRow(null).predicted).toBe('n/a');
  });
});
