import type { Experiment } from '../../shared/experiment/experiment';
import { statementOf } from '../../shared/experiment/liveSettings';
import { sameDesign } from '../../shared/pools/design';
import type { Labelled } from '../../shared/pools/designNames';
import { verdictOnDesigns } from '../../shared/pools/designVerdict';
import type { JudgedDesign } from '../../shared/pools/hardwareWords';
import { withTimeouts, type Timeouts } from '../../shared/predict/timeouts';
import type { Goals } from '../../shared/predict/goals';
import type { Verdict } from '../../shared/verdict/verdict';
import { calculate } from '../predict/predict';

/**
 * Reaches the verdict that Live would on stored results. The search for the recommended range takes a few tenths of a
 * second, and so runs only if it can matter: in a tie, or for a doubt.
 *
 * @param current an experiment with the design in use, which need not have been measured
 * @param beside the other designs of the table, which cannot win
 */
export async function storedVerdict(
  rivals: readonly JudgedDesign[],
  current: Experiment,
  beside: readonly Labelled[] = [],
  goals?: Goals,
): Promise<Verdict<JudgedDesign> | null> {
  const own = statementOf(current);
  const idAt = (timeouts?: Timeouts) =>
    rivals.find(({ settings }) => sameDesign(settings, timeouts ? withTimeouts(own, timeouts) : own))?.id;
  const verdict = verdictOnDesigns(rivals, { currentId: idAt() }, beside);
  if (verdict === null || (verdict.best.length < 2 && rivals.every(({ doubt }) => !doubt))) return verdict;
  const advised = await calculate('advisedOnLive', [current, goals]);
  if (advised === null) return verdict;
  const recommended = { recommendedId: idAt(advised.timeouts), recommendedP50Ms: advised.p50Ms };
  return verdictOnDesigns(rivals, { ...verdict.subjects, ...recommended }, beside);
}
