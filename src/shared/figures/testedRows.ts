import type { CsvValue } from '../basics/csv';
import type { Tested } from '../settings/columns';
import type { ChartData } from './plot';

interface TestedRow {
  readonly fields: readonly CsvValue[];
  readonly tested: Tested | undefined;
}

/** Returns the rows of a chart's data with their settings. */
export function testedRows(rows: readonly TestedRow[]): Required<Pick<ChartData, 'rows' | 'tested'>> {
  return { rows: rows.map(({ fields }) => fields), tested: rows.map(({ tested }) => tested) };
}
