import { describe, expect, it } from 'vitest';
import type { RunAgreement } from '../../../src/shared/predict/agreement';
import { DEFAULT_CONDITIONS } from '../../../src/shared/experiment/conditions';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { ownAmong, type OwnConditions } from '../../../src/shared/experiment/ownConditions';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import type { Measurement } from '../../../src/renderer/state/measurement/measurement';
import { NOTHING_PREDICTED, predictedFor } from '../../../src/renderer/state/measurement/predicted';
import { fakePrediction } from '../fakeLab';

const prediction = fakePrediction({ settings: DEFAULT_SETTINGS, elections: 5, seed: 1 }, true);
const ALIKE: OwnConditions = ownAmong(DEFAULT_CONDITIONS);
const inHand = { settings: DEFAULT_SETTINGS, own: ALIKE, prediction };
const run = { done: 3, experiment: experimentSchema.parse({}) } as Measurement;
const agreement = { predicted: { downtimesMs: [200], splitVoteRate: 0.1 } } as unknown as RunAgreement;

describe('the prediction under a measurement', () => {
  it('is that of the settings in hand before anything is measured, and until it is compared', () => {
    for (const measured of [null, run]) {
      const { downtimesMs, name } = predictedFor(measured, null, inHand);
      expect([downtimesMs, name]).toEqual([prediction.simulated!.downtimesMs, 'predicted']);
    }
  });

  it('is that of the run as it was, on its machine, once it is compared', () => {
    expect(predictedFor(run, agreement, inHand)).toEqual({
      downtimesMs: [200],
      splitShare: 0.1,
      name: 'predicted',
    });
  });

  it('follows the hand to other settings, and says that they are others', () => {
    const settings = { ...DEFAULT_SETTINGS, electionTimeoutMaxMs: 200 };
    const { downtimesMs, name } = predictedFor(run, agreement, { ...inHand, settings });
    expect([downtimesMs, name]).toEqual([prediction.simulated!.downtimesMs, 'predicted, new settings']);
  });

  it('says so when the cluster is no longer as it was measured', () => {
    const { name } = predictedFor(run, agreement, { ...inHand, own: { ...ALIKE, down: [5] } });
    expect(name).toBe('predicted, as it is now');
  });

  it('is nothing where it would leave out what a node has for itself', () => {
    const own = { ...ALIKE, nodeTimeouts: [{ node: 3, range: { minMs: 50, maxMs: 60 } }] };
    expect(predictedFor(run, null, { ...inHand, own })).toEqual(NOTHING_PREDICTED);
  });

  it('is nothing where nothing is predicted', () => {
    expect(predictedFor(null, null, { ...inHand, prediction: null })).toMatchObject({
      downtimesMs: [],
      splitShare: null,
    });
  });
});
