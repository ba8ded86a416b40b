import { KIND_TRAITS } from '../../shared/experiment/experimentKinds';
import { statementOf } from '../../shared/experiment/liveSettings';
import { areRivals, designBeside, designKey } from '../../shared/pools/design';
import { designVerdictInWords, onUnstatedTraits, tableKey } from '../../shared/pools/designVerdict';
import type { JudgedDesign } from '../../shared/pools/hardwareWords';
import { wayOf } from '../../shared/pools/pool';
import { judgedRange } from '../../shared/pools/rangeRows';
import type { Result } from '../../shared/pools/result';
import { describeExperiment } from '../../shared/predict/description';
import type { Goals } from '../../shared/predict/goals';
import type { BestRange } from '../../shared/results/runs/comparison';
import { sentences } from '../../shared/verdict/reasonWords';
import { trustedWinner } from '../../shared/verdict/verdict';
import { calculate } from '../predict/predict';
import { storedVerdict } from './storedVerdict';

const idsOf = (designs: readonly JudgedDesign[]): string[] => designs.map(({ id }) => id);

/**
 * Names the best of the runs with the baseline's hardware and traits, by the rule and in the words of the Live screen.
 * Returns null unless each run has another design and they differ in nothing else, or if the trials are too few.
 */
export async function bestRun(
  results: readonly Result[],
  baseline: Result,
  goals?: Goals,
): Promise<BestRange | null> {
  const current = statementOf(baseline.experiment);
  const designs = results.map((result) => designBeside(result, current));
  const areDesigns =
    KIND_TRAITS[baseline.experiment.kind].elects &&
    new Set(results.map((result) => `${tableKey(result)} ${wayOf(result)}`)).size === 1 &&
    new Set(designs.map(designKey)).size === results.length;
  if (!areDesigns || designs.filter((design) => areRivals(design, current)).length < 2) return null;
  const all = await Promise.all(
    results.map(async (result): Promise<JudgedDesign> => {
      const { experiment } = result;
      const risks = await calculate('risksFor', [describeExperiment(experiment), experiment.kind, goals]);
      return { ...judgedRange(result, risks, goals), settings: designBeside(result, current), experiment };
    }),
  );
  const rivals = all.filter(({ settings }) => areRivals(settings, current));
  const others = all.filter((design) => !rivals.includes(design));
  const verdict = await storedVerdict(rivals, baseline.experiment, others, goals);
  if (verdict === null) return null;
  const { winner, losers } = verdict;
  // A run with too few trials may yet win.
  if (winner === undefined && losers.length < rivals.length) return null;
  const { headline, why } = designVerdictInWords(verdict, { current, others });
  const isTrusted = verdict.doubts.length === 0;
  return {
    headline: `${headline}.`,
    why: sentences(why, onUnstatedTraits(verdict)),
    best: isTrusted ? idsOf(verdict.best) : [],
    losers: isTrusted ? idsOf(winner ? losers.map(({ range }) => range) : rivals) : [],
    unstable: idsOf(all.filter(({ risk }) => risk === 'unstable')),
    recommended: trustedWinner(verdict)?.id ?? null,
    isConfirmed: verdict.reason.kind === 'confirmed',
    doubted: idsOf(verdict.doubts),
  };
}
