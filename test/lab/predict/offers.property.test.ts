// @module-tag slow
import { expect, it } from 'vitest';
import { crashExperiment } from '../../../src/lab/predict/failovers/crashExperiment';
import { improvementsFor } from '../../../src/lab/predict/choice/improvements';
import { chooseRange } from '../../../src/lab/predict/choice/recommendRange';
import { withShownFigures } from '../../../src/lab/predict/shownFigures';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { summarise } from '../../../src/lab/trial/summary';
import { cached } from '../../../src/shared/basics/cache';
import { FAILURE_NAMES } from '../../../src/shared/cluster/failures';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { whyNotFailureIn } from '../../../src/shared/experiment/failureTrials';
import { withTimeouts } from '../../../src/shared/predict/timeouts';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { describeExperiment } from '../../../src/shared/predict/description';
import { withChange } from '../../../src/shared/predict/improvement';
import { SETTINGS } from '../../../src/shared/settings/settings';
import { experimentIn } from '../../main/cli/raftLab';
import { IS_COUNT_GIVEN, seeds } from '../../seeds';
import { improvableCluster } from './randomClusters';

/** The seeds of a few clusters that between them get every kind of offer. */
const USUAL = [7, 11, 12, 19, 25, 26];
const CLUSTERS = (IS_COUNT_GIVEN ? seeds(USUAL.length) : USUAL).map(improvableCluster);
const TRIALS = 3;
const SAMPLE = { elections: 2000, seed: 1 };

/** Returns the cluster at its recommended range, and each offer with the design that it leads to. */
function offersFor(flags) {
  const cluster = describeExperiment(experimentIn(`--engine simulation ${flags}`));
  const question = clusterQuestion(cluster);
  const advised = withShownFigures(chooseRange(question).recommended, cluster, SAMPLE);
  const offers = improvementsFor(question, advised, SAMPLE).map(({ change, recommended }) => ({
    change,
    design: withTimeouts(withChange(cluster, change), recommended),
  }));
  return { before: withTimeouts(cluster, advised), offers };
}

function isStuck(design, failure) {
  const base = crashExperiment(design, { trials: TRIALS, seed: 1 });
  if (whyNotFailureIn(failure, base) !== null) return false;
  return outcomeOf(experimentSchema.parse(SETTINGS.failure.apply(failure, base))) === 'stuck';
}

function outcomeOf(experiment) {
  const trials = [...simulateTrials({ experiment })].map(({ trial }) => trial);
  return summarise(trials, null).availability!.outcome;
}

const addedStuckFailures = (before, after) =>
  FAILURE_NAMES.filter((failure) => isStuck(after, failure) && !isStuck(before, failure));

const known = new Map();
const offered = (flags) => cached(known, flags, offersFor);
const usualOffers = () =>
  USUAL.map(improvableCluster)
    .map(offered)
    .flatMap(({ before, offers }) => offers.map((offer) => ({ ...offer, before })));

it.each(CLUSTERS)('no offer adds a failure in which the cluster is stuck: %s', (flags) => {
  const { before, offers } = offered(flags);
  const added = offers.flatMap(({ change, design }) =>
    addedStuckFailures(before, design).map((failure) => ({ change, failure })),
  );
  expect(added).toEqual([]);
});

it('the usual clusters get offers of every kind', () => {
  const kinds = usualOffers().map(
    ({ change }) => `${change.kind}${change.checkQuorum ? ' with CheckQuorum' : ''}`,
  );
  expect(new Set(kinds)).toEqual(
    new Set([
      'pre-vote',
      'pre-vote with CheckQuorum',
      'voter',
      'voter with CheckQuorum',
      'no-blocking-writes',
      'disk',
    ]),
  );
});

it('without its CheckQuorum, each offer that brings it would be stuck with one hub', () => {
  const added = usualOffers()
    .filter(({ change }) => change.checkQuorum)
    .map(({ before, design }) => addedStuckFailures(before, { ...design, checkQuorum: false }));
  expect(added).toEqual([['one-hub'], ['one-hub'], ['one-hub']]);
});

it('lease reads without CheckQuorum are stuck with one hub too', () => {
  const flags = `--engine simulation --nodes 5 --latency 1 --trials ${TRIALS} --failure one-hub --lease-reads`;
  expect(outcomeOf(experimentIn(flags))).toBe('stuck');
});
