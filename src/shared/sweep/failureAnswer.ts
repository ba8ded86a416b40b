import { capitalised, count, inSeries } from '../basics/format';
import type { FailureName } from '../cluster/failures';
import { keepsWritesGoing, type AvailabilityStatistics } from '../results/availability';
import type { SweepAnswer } from './effect';
import { valuePhrase, type Design, type FailureTable } from './failureTable';
import type { SweepCell } from './sweepData';

/** This file answers a sweep with named failures: which designs keep writes going in all of them. */

/** With more designs than this, a sentence counts them, and the table has the rest. */
const MOST_NAMED = 4;
const NUMBER_WORDS = ['three', 'four', 'five', 'six', 'seven', 'eight'];

interface Outcome {
  readonly failure: FailureName;
  /** Undefined if the cell could not run, because no leader lasts even without the failure. */
  readonly availability: AvailabilityStatistics | undefined;
}

interface JudgedDesign extends Design {
  readonly outcomes: readonly Outcome[];
  readonly survives: boolean;
}

/** Returns null until every cell has a trial or has failed. */
export function failureAnswer(table: FailureTable, cells: readonly (SweepCell | null)[]): SweepAnswer | null {
  const possible = table.designs.filter((design) => design.cells.some((cell) => cell !== null));
  const results = possible.flatMap((design) =>
    design.cells.flatMap((cell) => (cell === null ? [] : [cells[cell]])),
  );
  if (results.some((cell) => cell?.summary.availability === undefined && cell?.state !== 'failed'))
    return null;
  const designs = possible.map((design): JudgedDesign => {
    const outcomes = table.failures.flatMap((failure, row) => {
      const cell = design.cells[row] ?? null;
      return cell === null ? [] : { failure, availability: cells[cell]?.summary.availability };
    });
    return { ...design, outcomes, survives: outcomes.every(isSurvived) };
  });
  const survivors = designs.filter(({ survives }) => survives);
  const others = designs.filter(({ survives }) => !survives);
  const why = [
    ...(others.length > MOST_NAMED ? [] : others.map((design) => withDesign(design, troubleInWords(design)))),
    ...calmestInWords(survivors),
    ...doubtsInWords(survivors),
  ];
  return { headline: headlineOf(table, designs, survivors), why: why.join(' ') };
}

function isSurvived({ availability }: Outcome): boolean {
  return availability !== undefined && keepsWritesGoing(availability.outcome);
}

function headlineOf(
  { failures, axes }: FailureTable,
  designs: readonly JudgedDesign[],
  survivors: readonly JudgedDesign[],
): string {
  const all = failuresInWords(failures);
  if (designs.length === 1)
    return `Writes ${survivors.length === 1 ? 'keep' : 'do not keep'} going in ${all}.`;
  if (survivors.length === 0) return `No design keeps writes going in ${all}.`;
  if (survivors.length === designs.length) return `Every design keeps writes going in ${all}.`;
  for (const [at, axis] of axes.entries()) {
    const place = survivors[0]?.places[at] ?? 0;
    if (designs.some(({ places, survives }) => (places[at] === place) !== survives)) continue;
    const value = valuePhrase(axis, place);
    return axis.parameter === 'checkQuorum' && axis.values[place] === 'on'
      ? `Only ${value} keeps writes going in ${all}.`
      : `Writes keep going in ${all} only with ${value}.`;
  }
  return survivors.length > MOST_NAMED
    ? `${count(survivors.length)} of ${count(designs.length)} designs keep writes going in ${all}.`
    : `Writes keep going in ${all} only with ${survivors.map(({ phrase }) => phrase).join(', or with ')}.`;
}

function failuresInWords(failures: readonly FailureName[]): string {
  if (failures.length === 1) return inSeries(failures);
  return failures.length === 2 ? 'both failures' : `all ${NUMBER_WORDS[failures.length - 3] ?? ''} failures`;
}

function withDesign({ phrase }: Design, clause: string): string {
  return `${phrase === '' ? capitalised(clause) : `With ${phrase}, ${clause}`}.`;
}

function troubleInWords({ outcomes }: JudgedDesign): string {
  if (outcomes.some(({ availability }) => availability === undefined))
    return 'no leader lasts until the failure';
  const clauses = (
    [
      ['stuck', 'nothing commits'],
      ['repeats', 'outages repeat'],
    ] as const
  ).flatMap(([outcome, words]) => {
    const failures = outcomes.filter(({ availability }) => availability?.outcome === outcome);
    return failures.length === 0 ? [] : `${words} in ${inSeries(failures.map(({ failure }) => failure))}`;
  });
  return clauses.join(', and ');
}

/** Names the design in which the fewest failures cause an outage, if there is one such among several. */
function calmestInWords(survivors: readonly JudgedDesign[]): string[] {
  const outagesOf = ({ outcomes }: JudgedDesign): number =>
    outcomes.filter(({ availability }) => availability?.outcome !== 'unaffected').length;
  const [calmest, next] = survivors.toSorted((a, b) => outagesOf(a) - outagesOf(b));
  if (calmest === undefined || next === undefined || outagesOf(calmest) === outagesOf(next)) return [];
  // A design that cannot have a failure has fewer outages for that reason alone.
  if (survivors.some(({ outcomes }) => outcomes.length !== calmest.outcomes.length)) return [];
  return [withDesign(calmest, 'the fewest failures cause an outage')];
}

/** Names the failures in which a surviving design did not keep writes going in every trial. */
function doubtsInWords(survivors: readonly JudgedDesign[]): string[] {
  const doubtful = survivors.flatMap(({ outcomes }) =>
    outcomes.filter(
      ({ availability }) => availability && availability.trials.stuck + availability.trials.repeats > 0,
    ),
  );
  const failures = [...new Set(doubtful.map(({ failure }) => failure))];
  return failures.length === 0
    ? []
    : [`That holds for the median trial: some trials of ${inSeries(failures)} did not recover.`];
}
