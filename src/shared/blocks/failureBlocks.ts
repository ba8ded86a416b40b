import { FAILURES } from '../cluster/failures';
import {
  AVAILABILITY_ABOUT,
  outcomeInWords,
  worseTrialsInWords,
  type Availability,
} from '../results/availability';
import type { RunSummary } from '../results/runStatistics';
import type { FailureTable } from '../sweep/failureTable';
import type { SweepCell } from '../sweep/sweepData';
import { table, text, type Block, type Tone, type Value } from './blocks';

const TONES: Readonly<Record<Availability, Tone>> = {
  unaffected: 'good',
  recovers: 'strong',
  repeats: 'warn',
  stuck: 'bad',
};

/** More columns do not fit in a terminal or on a page. */
const DESIGNS_PER_TABLE = 4;

export const FAILURE_TABLE_KEY =
  'A cell has the outcome of its median trial. A time is the client downtime, and a percentage the share of time without commits.';

/** Formats the outcome of a named failure with its figure and any worse trials. Null if no trial has an outcome. */
export function availabilityCell({ availability, clients }: RunSummary): Value | null {
  if (availability === undefined) return null;
  // One trial has no median.
  const downtimeMs = clients?.downtimeMs.p50 ?? clients?.downtimeMs.max ?? null;
  return {
    text: outcomeInWords(availability, downtimeMs),
    tone: TONES[availability.outcome],
    detail: worseTrialsInWords(availability) ?? '',
    tip: AVAILABILITY_ABOUT[availability.outcome],
  };
}

interface Outcome {
  /** The cell's number, or null if its design cannot have the failure. */
  readonly cell: number | null;
  readonly value: Value;
}

interface FailureGrid {
  readonly head: readonly Value[];
  readonly rows: readonly { readonly name: Value; readonly outcomes: readonly Outcome[] }[];
}

function outcomeOf(cells: readonly (SweepCell | null)[], cell: number | null = null): Outcome {
  if (cell === null) return { cell, value: { text: 'does not apply', tone: 'soft' } };
  const result = cells[cell];
  const missing: Value =
    result?.state === 'failed' ? { text: 'could not run', tone: 'bad' } : { text: '…', tone: 'soft' };
  return { cell, value: (result && availabilityCell(result.summary)) ?? missing };
}

/** Lays out tables with a row per failure and a column per design. A single failure has a row per design instead. */
export function failureGrids(
  { failures, designs }: FailureTable,
  cells: readonly (SweepCell | null)[],
): FailureGrid[] {
  const names = failures.map((name): Value => ({ text: name, tip: FAILURES[name].about }));
  if (failures.length === 1 && designs.length > 1) {
    const rows = designs.map((design) => ({
      name: { text: design.label },
      outcomes: [outcomeOf(cells, design.cells[0])],
    }));
    return [{ head: [{ text: 'design' }, ...names], rows }];
  }
  return Array.from({ length: Math.ceil(designs.length / DESIGNS_PER_TABLE) }, (_, nth) => {
    const shown = designs.slice(nth * DESIGNS_PER_TABLE, (nth + 1) * DESIGNS_PER_TABLE);
    return {
      head: [{ text: 'failure' }, ...shown.map(({ label }) => ({ text: label }))],
      rows: names.map((name, row) => ({
        name,
        outcomes: shown.map((design) => outcomeOf(cells, design.cells[row])),
      })),
    };
  });
}

export function failureTables(failures: FailureTable, cells: readonly (SweepCell | null)[]): Block[] {
  const tables = failureGrids(failures, cells).map(({ head, rows }) =>
    table(
      head,
      rows.map(({ name, outcomes }) => [name, ...outcomes.map(({ value }) => value)]),
    ),
  );
  return [...tables, ...text(FAILURE_TABLE_KEY, 'soft')];
}
