import { capitalised } from '../../shared/basics/format';
import { canonical } from '../../shared/basics/same';
import { KIND_TRAITS } from '../../shared/experiment/experimentKinds';
import { statementOf } from '../../shared/experiment/liveSettings';
import { taskOf } from '../../shared/pools/method';
import { areRivals, clusterKey, designBeside, designKey, sameCurve } from '../../shared/pools/design';
import { differencesOf, lostProtectionInWords } from '../../shared/pools/designNames';
import { hardwareInWords, type JudgedDesign } from '../../shared/pools/hardwareWords';
import { wayOf } from '../../shared/pools/pool';
import { judgedRange } from '../../shared/pools/rangeRows';
import { verdictInWords, whyNoneIsLeft } from '../../shared/verdict/reasonWords';
import type { Result } from '../../shared/pools/result';
import { faultsKey, setupOf } from '../../shared/pools/setup';
import type { Timeouts } from '../../shared/predict/advice';
import type { Goals } from '../../shared/predict/goals';
import {
  bestMeasured,
  chosenRange,
  chosenWithoutTraits,
  type JudgedRange,
} from '../../shared/predict/measuredRanges';
import { whyAllUnstable } from '../../shared/predict/stability';
import { withoutTraitsInWords } from '../../shared/predict/unstatedTraits';
import type { BestRange } from '../../shared/results/runs/comparison';
import { describeExperiment } from '../../shared/predict/description';
import { calculate } from '../predict/predict';

/** Returns what runs must share to be judged together: all but their design. */
function conditionsOf(result: Result): string {
  const setup = setupOf(result.experiment);
  const { stalls, writesPerSecond } = setup.settings;
  const method = [taskOf(result.experiment), wayOf(result)];
  return canonical([clusterKey(setup), faultsKey(setup.own), stalls, writesPerSecond, method]);
}

/**
 * Names the best of the runs on the baseline's hardware, by the rule and in the words of the Live screen. Returns null
 * unless each run has another design and they differ in nothing else, or if the trials are too few.
 */
export async function bestRun(
  results: readonly Result[],
  baseline: Result,
  goals?: Goals,
): Promise<BestRange | null> {
  const own = statementOf(baseline.experiment);
  const designs = results.map((result) => designBeside(result, own));
  const areDesigns =
    KIND_TRAITS[baseline.experiment.kind].elects &&
    new Set(results.map(conditionsOf)).size === 1 &&
    new Set(designs.map(designKey)).size === results.length;
  if (!areDesigns || designs.filter((design) => areRivals(design, own)).length < 2) return null;
  const all = await Promise.all(
    results.map(async (result): Promise<JudgedDesign> => {
      const { experiment } = result;
      const judged = judgedRange(
        result,
        await calculate('risksFor', [describeExperiment(experiment), experiment.kind, goals]),
        goals,
      );
      return { ...judged, settings: designBeside(result, own), experiment };
    }),
  );
  const judged = all.filter(({ settings }) => areRivals(settings, own));
  const differences = differencesOf(judged);
  const differing = ({ id }: JudgedRange) => differences[judged.findIndex((one) => one.id === id)] ?? [];
  const unstable = all.filter(({ risk }) => risk === 'unstable').map(({ id }) => id);
  const verdict = bestMeasured(judged);
  const chosen = verdict && chosenRange(verdict);
  const enough = chosenWithoutTraits(
    judged.filter(({ settings }) => sameCurve(settings, chosen?.settings ?? own)),
  );
  const withTraits = (why: string, advised: Timeouts | null): string =>
    enough === null ? why : `${why} ${withoutTraitsInWords(enough, advised)}`;
  const whyNone =
    whyAllUnstable(judged) ??
    (verdict?.losers.length === judged.length ? whyNoneIsLeft(verdict, differing) : null);
  if (whyNone !== null) {
    return {
      headline: 'No range is recommended.',
      why: withTraits(capitalised(whyNone), null),
      best: [],
      losers: judged.map(({ id }) => id),
      unstable,
    };
  }
  if (!chosen) return null;
  const { headline, why } = verdictInWords(verdict, {
    chosen,
    currentId: baseline.id,
    differencesOf: differing,
  });
  const hardware = hardwareInWords(
    chosen,
    all.filter((design) => !judged.includes(design)),
  );
  return {
    headline: `${headline}.`,
    why: [withTraits(why, chosen.timeouts), lostProtectionInWords(own, chosen.settings), hardware]
      .filter(Boolean)
      .join(' '),
    best: verdict.best.map(({ id }) => id),
    losers: verdict.losers.map(({ range }) => range.id),
    unstable,
  };
}
