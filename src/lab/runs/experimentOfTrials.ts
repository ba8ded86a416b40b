import type { z } from 'zod';
import { LimitError } from '../../shared/basics/limits';
import { parseLimitedJson } from '../../shared/basics/json';
import { LabError, messageOf } from '../../shared/basics/errors';
import { issuesInWords } from '../../shared/basics/issues';
import { DEFAULT_SETTINGS, timingOf, type ClusterSettings } from '../../shared/cluster/settings';
import { MAX_CLIENT_LOAD } from '../../shared/cluster/load';
import { parseDistribution } from '../../shared/delays/distribution';
import { parsePlaces } from '../../shared/delays/placesText';
import { crashOf, experimentSchema, type Experiment } from '../../shared/experiment/experiment';
import { MAX_TRIALS } from '../../shared/experiment/fields';
import { KIND_TRAITS } from '../../shared/experiment/experimentKinds';
import { storedExperimentSchema } from '../../shared/migrations/experiment';
import { latencyInFull } from '../../shared/migrations/trials';
import type { RunSummary } from '../../shared/results/runStatistics';
import type { StoredTrial } from '../../shared/results/trialRecord';
import { columnOf, type CsvValue } from '../../shared/basics/csv';
import { SAME_IN_A_RUN } from '../../shared/results/trialColumns';
import { SETTINGS } from '../../shared/settings/settings';
import { experimentSetup } from '../trial/trialContext';
import { withAppendedSettings } from './appendedSettings';
import { COMPACT_COLUMNS } from './compactColumns';
import { experimentInField, type ExperimentCopy } from './experimentField';
import { otherSettingsIn, withOtherSettings } from './otherSettings';
import type { SettingFields } from './rowsOfRun';
import { APPENDED_COLUMNS, INNER_COLUMNS, OTHER_SETTINGS_COLUMN } from './settingColumns';
import { asWritten } from './trialsCsv';
import { plainValue, type TrialRow } from './trialReader';

/** Tolerance for comparing imported numbers, which spreadsheets round to about ten digits. */
const RELATIVE_TOLERANCE = 1e-6;
const DEFAULTS = experimentSchema.parse({});

interface TrialsFile {
  readonly first: TrialRow;
  readonly fields: SettingFields;
  /** Replaces the name in the file, if it has one. */
  readonly name?: string;
  /** Lower bound on the number of trials requested, since the file may lack rows. */
  readonly trials: number;
  readonly summary: RunSummary;
}

export interface RecoveredExperiment extends ExperimentCopy {
  /** Paths of the settings that the CSV did not record. */
  readonly unknownSettings: readonly string[];
}

/**
 * Recovers the experiment of a trials CSV from its `experiment` column. Uses the other columns if that field is
 * missing, as it is in a compact CSV.
 *
 * @throws LabError `bad-file` if the experiment is invalid or the columns contradict each other
 */
export function experimentOfTrials(file: TrialsFile): RecoveredExperiment {
  const { fields, name, trials } = file;
  const json = fields.get('experiment');
  if (json === undefined) return fromColumns(file);
  const refuse = (why: string): LabError =>
    new LabError(
      'bad-file',
      `Line ${json.line}, column experiment: ${why}. Clear this field to import the settings from the other columns only.`,
    );
  let written: unknown;
  try {
    written = parseLimitedJson(json.text, `Line ${json.line}, column experiment`);
  } catch (error) {
    if (error instanceof LimitError) throw error;
    throw refuse('this is not valid JSON; a spreadsheet may have truncated it');
  }
  const copy = experimentInField(written);
  if ('problem' in copy) throw refuse(copy.problem);
  const contradiction = contradictionOf(copy, file);
  if (contradiction !== null) throw refuse(contradiction);
  const requested = Math.min(MAX_TRIALS, Math.max(trials, copy.experiment.trials));
  return {
    ...copy,
    experiment: { ...copy.experiment, name: name ?? copy.experiment.name, trials: requested },
    unknownSettings: [],
  };
}

/** Describes the first column whose value differs from the experiment, or returns null if all match. */
function contradictionOf({ experiment, thinned }: ExperimentCopy, file: TrialsFile): string | null {
  const { fields } = file;
  const first = file.first.trial;
  const { cluster, engine, kind } = experiment;
  // The rows of a compact CSV have no seed.
  const seed = first.seed === null ? null : experiment.seed;
  const crashMode = crashOf(experiment);
  const { latencyLabel } = experimentSetup(experiment);
  // Thinning can move the median of a histogram.
  const isAlike = thinned === true && withoutMedians(first.latency) === withoutMedians(latencyLabel);
  const latency = isAlike ? first.latency : latencyLabel;
  const expected = asWritten({ ...first, ...cluster, latency, seed, crashMode, engine, kind });
  const differing = [
    ...SAME_IN_A_RUN.map((field) => ({
      name: columnOf(field),
      found: plainValue(String(first[field])),
      wanted: plainValue(String(expected[field])),
    })),
    { name: 'latency', found: thinned ? null : valueIn(fields, 'latency'), wanted: latencyInFull(cluster) },
    ...INNER_COLUMNS.map(({ name, of }) => ({ name, found: valueIn(fields, name), wanted: of(experiment) })),
    // A spreadsheet reads a text such as 1000:20 as a time, and thinning can change the label of a delay.
    ...APPENDED_COLUMNS.map(({ name, of }) => ({
      name,
      found: valueIn(fields, name),
      wanted: plainValue(String(of(experiment) ?? '')),
    })).filter(({ wanted }) => typeof wanted !== 'string'),
  ].find(({ found, wanted }) => found !== null && !isSame(found, wanted));
  if (differing === undefined) return null;
  const { name, found, wanted } = differing;
  return `it has ${JSON.stringify(wanted)} where column ${name} has ${JSON.stringify(found)}`;
}

function withoutMedians(label: string): string {
  return label.replaceAll(/ median=[\d.e-]+/g, '');
}

function isSame(a: CsvValue, b: CsvValue): boolean {
  if (typeof a !== 'number' || typeof b !== 'number' || Number.isInteger(b)) return a === b;
  return Math.abs(a - b) <= RELATIVE_TOLERANCE * Math.max(1, b);
}

function valueIn(fields: SettingFields, column: string): CsvValue {
  return plainValue(fields.get(column)?.text ?? '');
}

function fromColumns({ first: row, fields, name, trials, summary }: TrialsFile): RecoveredExperiment {
  const first = row.trial;
  const { unknown: unknownLinks, ...links } = linksOf(fields.get('latency')?.text ?? first.latency, row.line);
  const cluster: Record<string, unknown> = {
    ...DEFAULT_SETTINGS,
    nodes: first.nodes,
    ...timingOf(first),
    ...links,
    loss: first.loss,
  };
  if (!fields.has('client_load_per_second') && !valueIn(fields, 'clients')) {
    cluster['clientLoadPerSecond'] = clientLoadOf(first, summary);
  }
  const { kind, engine, crashMode, seed } = first;
  const failure = fields.get('failure')?.text;
  const given: Record<string, unknown> = {
    kind,
    ...(failure !== undefined && { failure }),
    name,
    engine,
    cluster,
    ...(crashMode === 'drop' ? { fast: true } : { crash: crashMode }),
    // A trial of a failure can end before its observation time.
    observeMs: failure === undefined ? observeMsOf(first) : valueIn(fields, 'observe_ms'),
    seed: seed ?? undefined,
    trials,
  };
  for (const column of INNER_COLUMNS) {
    const value = valueIn(fields, column.name);
    if (value === null || value === column.of(DEFAULTS)) continue;
    const [, clusterKey] = column.path.split('.');
    if (clusterKey === undefined) given[column.path] = value;
    else cluster[clusterKey] = value;
  }
  const others = otherSettingsIn(fields);
  const checked = (schema: z.ZodType<Experiment>, wanted: Record<string, unknown>): Experiment => {
    const parsed = schema.safeParse(withOtherSettings(wanted, others));
    if (parsed.success) return parsed.data;
    throw new LabError(
      'bad-file',
      `Line ${fields.get(OTHER_SETTINGS_COLUMN)?.line ?? row.line}: ${issuesInWords(parsed.error)}.`,
    );
  };
  const appended = withAppendedSettings(checked(experimentSchema, given), fields);
  const experiment = checked(storedExperimentSchema, appended.experiment);
  const missing = INNER_COLUMNS.filter(
    ({ name, of }) =>
      !fields.has(name) && of(experiment) !== null && (others === null || COMPACT_COLUMNS.includes(name)),
  );
  const unknown = new Set([
    ...unknownLinks,
    ...missing.map(({ path }) => path),
    ...appended.unknownSettings,
    ...(seed === null ? ['seed'] : []),
    ...(given['observeMs'] === null && experiment.observeMs !== null ? [SETTINGS.observe.path] : []),
    ...(others?.unknown ?? []),
  ]);
  return {
    experiment: { ...experiment, trials: Math.max(trials, experiment.trials) },
    unknownSettings: [...unknown].filter((path) => others?.values.has(path) !== true),
  };
}

/** Returns a trial's observation period, or null if its kind ends at recovery or the row lacks the value. */
function observeMsOf({ kind, observedMs }: StoredTrial): number | null {
  return KIND_TRAITS[kind].observes && observedMs !== null ? Math.round(observedMs) : null;
}

/**
 * Estimates the client load in commands per second, or 0 without clients. Rows do not record how many commands were
 * sent, so the estimate is the acknowledged rate, and at least 1.
 */
function clientLoadOf({ kind }: StoredTrial, { clients }: RunSummary): number {
  if (clients === undefined && kind !== 'workload') return 0;
  const acknowledged = Math.round(clients?.commandsPerSecond ?? 0);
  return Math.min(MAX_CLIENT_LOAD, Math.max(1, acknowledged));
}

interface Links extends Pick<ClusterSettings, 'latency' | 'places'> {
  /** Paths of those of the two settings that hold placeholders. */
  readonly unknown: readonly string[];
}

/** Parses the `latency` column. A setting with measured delays is unknown, because their label omits the values. */
function linksOf(field: string, line: number): Links {
  const isLabel = (text: string): boolean => /(empirical|histogram)\(/.test(text);
  const [within = '', ...rest] = field.split(/ (?!median=)/);
  const sites = rest.join(' ');
  try {
    const places = isLabel(sites) ? null : parsePlaces(sites);
    const latency = places === null && !isLabel(sites) ? field : within;
    return {
      latency: isLabel(latency) ? DEFAULT_SETTINGS.latency : parseDistribution(latency),
      ...(places !== null && { places }),
      unknown: [
        ...(isLabel(latency) ? [SETTINGS.latency.path] : []),
        ...(isLabel(sites) ? [SETTINGS.places.path] : []),
      ],
    };
  } catch (error) {
    throw new LabError('bad-file', `Line ${line}, column latency: ${messageOf(error)}`, { cause: error });
  }
}
