import { capitalised, plural } from '../basics/format';
import { skippedInSweep } from '../experiment/skippedFaults';
import type { SweepShown } from '../figures/sweepLines';
import { unknownOutcomesInSweep } from '../results/unknownOutcomes';
import { sweepAnswer } from '../sweep/answer';
import { fixedDesign, sweepAssumptions } from '../sweep/baseFacts';
import { cappedInSweep } from '../sweep/cappedCells';
import { remarksOnSettings } from '../sweep/settingRemarks';
import type { SweepData } from '../sweep/sweepData';
import { remarksOnSweep } from './machineRemarks';
import { VERDICT_TERMS } from './verdictTerms';

/** Returns the sentences that limit a sweep's figures, apart from those in its answer. */
export function warningsOnSweep({ sweep, cells }: Pick<SweepData, 'sweep' | 'cells'>): string[] {
  return [
    cappedInSweep(sweep, cells),
    unknownOutcomesInSweep(cells),
    ...skippedInSweep(cells),
    ...remarksOnSweep({ sweep, cells }),
  ].filter((sentence) => sentence !== null);
}

/**
 * Returns the paragraphs that a saved picture of a sweep needs to be read alone: the sweep's answer, settings and
 * warnings, and the meaning of its marks and terms.
 *
 * @param about the chart's subtitle, which explains its outlines
 */
export function sweepCaption(
  { sweep, cells, metric }: Pick<SweepShown, 'sweep' | 'cells' | 'metric'>,
  about: string,
  isFinished: boolean,
): string[] {
  const known = cells.filter((cell) => cell !== null);
  const trials = known.reduce((sum, { summary }) => sum + summary.trials, 0);
  const how = sweep.base.engine === 'simulation' ? 'in simulation' : 'on real nodes';
  const answer = trials === 0 ? null : sweepAnswer(sweep, cells, metric, isFinished);
  // An answer names the assumptions and remarks on the settings itself.
  const fixed = [...fixedDesign(sweep), ...(answer ? [] : sweepAssumptions(sweep))];
  const paragraphs = [
    [capitalised(`${[...fixed, `${plural(trials, 'trial')} ${how}`].join(', ')}.`)],
    answer ? [answer.headline, answer.why] : remarksOnSettings(sweep),
    warningsOnSweep({ sweep, cells: known }),
    [metric.about, about],
  ].map((sentences) => sentences.join(' ').trim());
  return [...paragraphs, termsExplained(paragraphs.join(' '))].filter((paragraph) => paragraph !== '');
}

function termsExplained(words: string): string {
  const explained: string[] = [];
  for (const [word, meaning] of VERDICT_TERMS)
    if ([words, ...explained].some((used) => used.includes(word)))
      explained.push(`${capitalised(word)}: ${meaning}.`);
  return explained.join(' ');
}
