import { interval, percent, UNKNOWN } from '../../../shared/basics/format';
import { plainLine } from '../../../shared/basics/plainLine';
import type { RunInfo } from '../../../shared/results/runs/run';
import type { SweepInfo } from '../../../shared/sweep/sweepData';
import { sweepAssumptions } from '../../../shared/sweep/baseFacts';
import { axesInWords, progressInWords } from '../../../shared/sweep/sweepList';
import { listedSettings } from '../../../shared/results/runs/settingsLine';
import { decimal } from '../../../shared/blocks/cells';
import type { Labelled } from '../../../shared/results/labels';
import { KIND_WORDS } from '../../../shared/experiment/experimentKinds';
import { givenNameOf } from '../../../shared/results/runs/title';
import { whyNoRate } from '../../../shared/results/headlineRate';
import { inexactSettingsInWords, knownPlannedTrials } from '../../../shared/results/runs/inexactSettings';
import { colors } from '../../../terminal/io/colours';
import { availabilityCell } from '../../../shared/blocks/failureBlocks';

/** Formats the name of a run or sweep, followed by its status marks and tags. */
export function headLine({ name, pinned, tags }: Labelled, marks: readonly string[]): string {
  const all = [...(pinned ? ['pinned'] : []), ...marks, ...tags.map(plainLine)];
  return `${colors.bold(plainLine(name))}${all.length === 0 ? '' : `  ${colors.dim(all.join(' · '))}`}`;
}

/** Formats a run for a listing: three lines, plus one each for damage and unknown settings. */
export function runLine(info: RunInfo): string {
  const { runId, experiment, imported, summary, damage } = info;
  const unknown = damage?.settings === 'lost' ? null : inexactSettingsInWords([info]);
  const settings = damage?.settings === 'lost' ? 'settings n/a' : listedSettings(info).join(' · ');
  const marks = [...(damage === null ? [] : ['damaged']), ...(imported === null ? [] : ['imported'])];
  const { splitVoteRate } = summary ?? {};
  const p50Ms = summary?.downtimeMs.p50 ?? null;
  const split =
    splitVoteRate?.value == null || whyNoRate(experiment.kind, summary) !== null
      ? UNKNOWN
      : `${percent(splitVoteRate.value)} (${interval(splitVoteRate)})`;
  const figures = `split votes ${split} · downtime p50 ${p50Ms === null ? UNKNOWN : `${decimal(p50Ms, 1)} ms`}`;
  const outcome = summary && availabilityCell(summary)?.text;
  // A generated name would repeat the settings beside it.
  const name = givenNameOf(info) ?? KIND_WORDS[experiment.kind].title;
  return [
    `${headLine({ ...info, name }, marks)}  ${colors.dim(settings)}`,
    `  ${colors.dim(plainLine(runId))}`,
    ...(damage === null ? [] : [`  ${damage.words}`]),
    ...(unknown === null ? [] : [`  ${unknown}`]),
    `  ${trialsInRun(info)} · ${outcome ?? figures}`,
  ].join('\n');
}

/** Formats a run's trial count: `300 trials`, or `22 of 300 trials` if a fixed-length run stopped early. */
function trialsInRun(info: RunInfo): string {
  const { summary } = info;
  if (summary === null) return `${UNKNOWN} trials`;
  const requested = knownPlannedTrials(info);
  const isWhole = summary.trials === requested || requested === null;
  return `${summary.trials}${isWhole ? '' : ` of ${requested}`} trials`;
}

/** Formats a sweep for a listing: three lines, plus one if the sweep is damaged. */
export function sweepLine(info: SweepInfo): string {
  const { sweepId, sweep, trialsDone, damage } = info;
  const axes = axesInWords(info);
  // A sweep without axes has lost its definition, so its base is a placeholder.
  const assumed = axes === '' ? '' : `  ${colors.dim(sweepAssumptions(sweep).join(' · '))}`;
  return [
    headLine(info, damage === null ? [] : ['damaged']) + assumed,
    `  ${colors.dim(plainLine(sweepId))}`,
    ...(damage === null ? [] : [`  ${damage}`]),
    `  ${axes === '' ? 'axes n/a' : axes} · ${sweep.base.engine} · ${trialsDone} trials · ${progressInWords(info)}`,
  ].join('\n');
}
