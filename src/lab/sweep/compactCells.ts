import { columnOf, VERSION_COLUMN, type CsvValue } from '../../shared/basics/csv';
import { experimentSchema } from '../../shared/experiment/experiment';
import { doubtOn } from '../../shared/predict/doubtfulTrials';
import { headlinesOfKind, type Metric } from '../../shared/results/metrics';
import { inOneField, SETTING_COLUMNS } from '../../shared/settings/columns';
import { hasFailures } from '../../shared/sweep/grid';
import { metricsOf } from '../../shared/sweep/readings';
import { COMPACT_COLUMNS, MOST_COMPACT_COLUMNS } from '../runs/compactColumns';
import { OTHER_SETTINGS_COLUMN, SWEEP_COLUMN } from '../runs/settingColumns';
import { formatRows, rowsOfCells, type CellRow, type SweepOfCells } from './cellsCsv';

const DEFAULTS = experimentSchema.parse({});

/**
 * Formats the main columns of cells.csv: what was varied, the headline results with their intervals, the settings that
 * Live shows, and any other setting that is not at its default. Settings for which no column is left share one.
 *
 * @param cells all cells of the sweep, in order
 */
export function formatCompactCells(file: SweepOfCells, cells: readonly CellRow[]): string {
  const { sweep } = file;
  const metrics = metricsOf(sweep);
  const leading = new Set([
    'cell',
    ...sweep.axes.map(({ parameter }) => columnOf(parameter)),
    ...['state', 'trials', 'clean'],
    ...(hasFailures(sweep) ? ['availability'] : []),
    ...cells.flatMap(({ experiment }) => headlinesOfKind(experiment.kind, metrics)).flatMap(withInterval),
    'recommended',
  ]);
  const closing = ['doubt', VERSION_COLUMN, SWEEP_COLUMN];
  const settings = statedColumns(cells).filter((name) => !leading.has(name));
  const room = MOST_COMPACT_COLUMNS - leading.size - closing.length;
  const shared = settings.length > room ? settings.splice(room - 1) : [];
  const rows = rowsOfCells(file, cells).map((row, at) =>
    new Map(row)
      .set(OTHER_SETTINGS_COLUMN, inOneColumn(shared, row))
      .set('doubt', (cells[at] && doubtOn({ ...cells[at], of: cells[at] })) ?? null),
  );
  return formatRows(
    [...leading, ...settings, ...(shared.length > 0 ? [OTHER_SETTINGS_COLUMN] : []), ...closing],
    rows,
  );
}

function withInterval({ id, columns }: Metric): string[] {
  const bounds = id === 'p50' || id === 'p99' ? [`downtime_${id}_low_ms`, `downtime_${id}_high_ms`] : [];
  return [...columns.filter((name) => name !== undefined), ...bounds];
}

function statedColumns(cells: readonly CellRow[]): string[] {
  return SETTING_COLUMNS.filter(({ name, of }) =>
    cells.some(({ experiment }) => {
      const value = of(experiment);
      return value !== null && (COMPACT_COLUMNS.includes(name) || value !== of(DEFAULTS));
    }),
  ).map(({ name }) => name);
}

function inOneColumn(names: readonly string[], row: ReadonlyMap<string, CsvValue>): string {
  return inOneField(
    names.flatMap((name) => {
      const value = row.get(name) ?? null;
      return value === null ? [] : `${name}=${value}`;
    }),
  );
}
