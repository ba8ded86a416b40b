import { capitalised } from '../../shared/basics/format';
import { canonical } from '../../shared/basics/same';
import { KIND_TRAITS } from '../../shared/experiment/experimentKinds';
import { taskOf } from '../../shared/pools/method';
import { competes, wayOf } from '../../shared/pools/pool';
import { judgedRange } from '../../shared/pools/rangeRows';
import { verdictInWords, whyNoneIsLeft } from '../../shared/pools/rangeVerdictWords';
import type { Result } from '../../shared/pools/result';
import { timeoutsOf, type Timeouts } from '../../shared/predict/advice';
import { bestMeasured, chosenRange, chosenWithoutTraits } from '../../shared/predict/measuredRanges';
import { whyAllUnstable } from '../../shared/predict/stability';
import { withoutTraitsInWords } from '../../shared/predict/unstatedTraits';
import type { BestRange } from '../../shared/results/runs/comparison';
import { describeExperiment } from '../../shared/predict/description';
import { risks } from '../predict/predict';

/**
 * Names the best of several runs by the rule and in the words of the Live screen. Returns null unless each run has
 * other timeouts and they differ in nothing else, or if the trials are too few.
 */
export async function bestRun(results: readonly Result[], baseline: Result): Promise<BestRange | null> {
  const kinds = (keyOf: (result: Result) => unknown): number =>
    new Set(results.map((result) => canonical(keyOf(result)))).size;
  const areRivals =
    KIND_TRAITS[baseline.experiment.kind].elects &&
    results.every((result) => competes(result, baseline)) &&
    kinds((result) => [taskOf(result.experiment), wayOf(result)]) === 1 &&
    kinds(({ experiment }) => timeoutsOf(experiment.cluster)) === results.length;
  if (!areRivals) return null;
  const judged = await Promise.all(
    results.map(async (result) => {
      const { experiment } = result;
      return judgedRange(result, await risks(describeExperiment(experiment), experiment.kind), null);
    }),
  );
  const unstable = judged.filter(({ risk }) => risk === 'unstable').map(({ id }) => id);
  const verdict = bestMeasured(judged);
  const enough = chosenWithoutTraits(judged);
  const withTraits = (why: string, advised: Timeouts | null): string =>
    enough === null ? why : `${why} ${withoutTraitsInWords(enough, advised)}`;
  const whyNone =
    whyAllUnstable(judged) ?? (verdict?.losers.length === judged.length ? whyNoneIsLeft(verdict) : null);
  if (whyNone !== null) {
    return {
      headline: 'No range is recommended.',
      why: withTraits(capitalised(whyNone), null),
      best: [],
      losers: judged.map(({ id }) => id),
      unstable,
    };
  }
  const chosen = verdict && chosenRange(verdict);
  if (!chosen) return null;
  const current = timeoutsOf(baseline.experiment.cluster);
  const { headline, why } = verdictInWords(verdict, { chosen, current, recommended: null });
  return {
    headline: `${headline}.`,
    why: withTraits(why, chosen.timeouts),
    best: verdict.best.map(({ id }) => id),
    losers: verdict.losers.map(({ range }) => range.id),
    unstable,
  };
}
