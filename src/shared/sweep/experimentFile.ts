import type { Document } from 'yaml';
import type { z } from 'zod';
import { LabError } from '../basics/errors';
import { shortened } from '../basics/issues';
import { isRecord } from '../basics/isRecord';
import { statedWrite, withDefaultDisk } from '../experiment/chargedWrites';
import { keepAsTyped, readYaml } from '../files/yamlText';
import { experimentSchema, type Experiment } from '../experiment/experiment';
import { FAILURE_TRIALS } from '../experiment/failureTrials';
import { defaultSeed } from '../experiment/seed';
import { clusterSettingsSchema } from '../cluster/settings';
import { durationMs } from '../basics/quantity';
import { overruledSettings } from '../settings/overruled';
import { SETTING_IDS, SETTINGS, type SettingId } from '../settings/settings';
import { measuredSystemSchema } from '../cluster/wantedCluster';
import { systemCluster, systemParameter, wholeCluster } from '../files/clusterFields';
import { withFieldsRead } from '../files/fieldForms';
import { failureOfBase } from './axis';
import { withFilesRead, type ReadDelays } from './namedFiles';
import { sweepSchema, withDefaultCapOfCells, type Sweep } from './sweep';
import { parseFile, type FileForm } from '../files/parseFile';
import { withDefaultHeartbeat } from '../experiment/liveSettings';
import { withDefaultCap } from '../experiment/trialCap';

/** This file parses experiment and sweep files in YAML or JSON. Errors give the file's name, line and column. */

const EMPTY = 'write the settings that differ from the defaults, or {} for none.';

const prepare = (document: Document.Parsed): void => {
  keepAsTyped(document.get('name', true));
};

const EXPERIMENT: FileForm<Experiment> = {
  schema: experimentSchema,
  empty: EMPTY,
  prepare,
  complete: withDefaults,
  refused: overruledIn,
};

const SWEEP: FileForm<Sweep> = {
  schema: sweepSchema,
  empty: EMPTY,
  prepare,
  complete: completeSweep,
  refused: (given, { base }) =>
    overruledIn(isRecord(given) ? given['base'] : null, base).map((issue) => ({
      ...issue,
      path: ['base', ...issue.path],
    })),
};

/** Stands in for the reader of `empirical:FILE` in the window, which gets a file's text without its folder. */
const noFiles: ReadDelays = (file) => {
  throw new LabError(
    'bad-file',
    `Only the command line reads a file that another one names, such as "${shortened(file)}". Use raft-lab run or raft-lab sweep, or remove it and load it with its field's file icon.`,
  );
};

/**
 * Parses an experiment file in YAML or JSON.
 * @param trials number of trials to use if the file states none
 * @throws LabError `bad-file` that lists the first problems, each with its line and column
 */
export function parseExperiment(text: string, name: string, trials?: number, read = noFiles): Experiment {
  let written: unknown;
  const complete = (given: unknown): unknown => {
    written = given;
    const fields = withDefaults(given);
    return isRecord(fields) ? { trials, ...fields } : fields;
  };
  const load = (given: unknown): unknown => withFilesRead(given, read);
  const parsed = withWrittenDisk(parseFile(text, name, { ...EXPERIMENT, load, complete }), written);
  const experiment = states(written, 'heartbeat') ? parsed : withDefaultHeartbeat(parsed);
  return states(written, 'trialCap') ? experiment : withDefaultCap(experiment);
}

/**
 * Parses a sweep file in YAML or JSON. Its `base` has the format of an experiment file.
 *
 * @param instead overrides for fields of `base`, applied before the defaults that depend on them
 * @param later flags that the caller will apply to the result; needed here to choose the default disk settings
 * @throws LabError `bad-file`, as `parseExperiment` does
 */
export function parseSweep(
  text: string,
  name: string,
  instead: Partial<Pick<Experiment, 'engine' | 'system'>> = {},
  later: { readonly fast?: boolean | undefined; readonly durability?: string | undefined } = {},
  read = noFiles,
): Sweep {
  let base: unknown;
  const complete = (given: unknown): unknown => {
    base = isRecord(given) ? (given['base'] ?? {}) : null;
    return completeSweep(
      isRecord(given) && isRecord(base) ? { ...given, base: { ...base, ...instead } } : given,
    );
  };
  const load = (given: unknown): unknown => withFilesRead(given, read);
  const parsed = parseFile(text, name, { ...SWEEP, load, complete });
  const isVaried = parsed.axes.some(({ parameter }) => parameter === 'durability');
  const isFast = later.fast === true && parsed.base.system === undefined;
  const given: Experiment = isFast ? { ...parsed.base, fast: true } : parsed.base;
  const sweep = { ...parsed, base: withWrittenDisk(given, base, isVaried || later.durability !== undefined) };
  return states(base, 'trialCap') ? sweep : withDefaultCapOfCells(sweep);
}

/**
 * Resolves the disk of a file's experiment. Without `flush`, fast mode flushes only if it is given a durability.
 *
 * @param written the file's raw fields
 * @param isDurabilityGiven whether an axis or a flag will replace the file's durability
 */
function withWrittenDisk(parsed: Experiment, written: unknown, isDurabilityGiven = false): Experiment {
  const { flush = isDurabilityGiven || states(written, 'durability') } = parsed;
  const isWriteStated = states(written, 'persist') || parsed.assumesWrite === false;
  const stated = isWriteStated ? statedWrite(parsed.fast === true ? { ...parsed, flush } : parsed) : null;
  // Another durability can remove an assumed write time, but adds none.
  const isReplaced = isDurabilityGiven && parsed.engine === 'simulation';
  const cluster = isReplaced ? { ...parsed.cluster, durability: 'fsync' as const } : parsed.cluster;
  return withDefaultDisk({ ...parsed, cluster }, flush, stated);
}

/** @param written the raw fields of an experiment file, or of a sweep file's `base` */
function states(written: unknown, id: SettingId): boolean {
  const fieldOf = (fields: unknown, key: string): unknown => (isRecord(fields) ? fields[key] : undefined);
  return SETTINGS[id].path.split('.').reduce(fieldOf, written) !== undefined;
}

/** Whether a valid experiment or sweep file states a setting. Once parsed, a stated default equals an omitted one. */
export function statesSetting(text: string, name: string, id: SettingId): boolean {
  const { given } = readYaml(text, { name, empty: EMPTY, prepare });
  return states(isRecord(given) ? (given['base'] ?? given) : null, id);
}

function completeSweep(given: unknown): unknown {
  const read = withFieldsRead(given);
  if (!isRecord(read)) return read;
  const { base, axes } = read;
  const failure = Array.isArray(axes) ? failureOfBase(axes) : undefined;
  const completed = withDefaults(
    failure && isRecord(base ?? {}) ? { failure, ...(isRecord(base) && base) } : base,
  );
  const whole = { ...usualStopOf(completed), ...read, base: completed };
  if (!isRecord(base) || base['system'] === undefined || !Array.isArray(axes)) return whole;
  const ofSystem = axes.map((axis: unknown) =>
    isRecord(axis) ? { ...axis, parameter: systemParameter(axis['parameter'], axis['values']) } : axis,
  );
  return { ...whole, axes: ofSystem };
}

/** Returns the stopping rule of a sweep with failures that states none, and no field for any other sweep. */
function usualStopOf(base: unknown): Partial<Pick<Sweep, 'stop'>> {
  if (!isRecord(base) || base['failure'] === undefined) return {};
  return { stop: { trials: FAILURE_TRIALS[base['engine'] === 'simulation' ? 'simulation' : 'processes'] } };
}

type Described =
  | { readonly type: 'experiment'; readonly experiment: Experiment }
  | { readonly type: 'sweep'; readonly sweep: Sweep };

/** Parses a file as a sweep if it has `axes`, otherwise as an experiment. @throws LabError `bad-file` */
export function parseEither(text: string, name: string): Described {
  const { given } = readYaml(text, { name, empty: EMPTY, prepare });
  return isRecord(given) && 'axes' in given
    ? { type: 'sweep', sweep: parseSweep(text, name) }
    : { type: 'experiment', experiment: parseExperiment(text, name) };
}

/** Fills in defaults for the seed, for the kind of a failure and for the fields missing from `cluster`. */
function withDefaults(given: unknown): unknown {
  const fields = withFieldsRead(given ?? {});
  if (!isRecord(fields)) return fields;
  const seed = defaultSeed(fields['engine'] === 'simulation' ? 'simulation' : 'processes');
  const read: Record<string, unknown> = {
    seed,
    ...(fields['failure'] !== undefined && { kind: 'workload' }),
    ...fields,
  };
  const system = measuredSystemSchema.safeParse(read['system']);
  if (system.success) {
    const { cluster = {} } = read;
    return isRecord(cluster) ? { ...read, cluster: systemCluster(system.data, cluster) } : read;
  }
  return isRecord(read['cluster']) ? { ...read, cluster: wholeCluster(read['cluster']) } : read;
}

/** Refuses each setting in a file's `cluster` that the measured system overrides. */
function overruledIn(given: unknown, taken: Experiment): z.core.$ZodIssueCustom[] {
  const read = withFieldsRead(given);
  if (taken.system === undefined || !isRecord(read) || !isRecord(read['cluster'])) return [];
  const written = read['cluster'];
  const wanted = { ...taken, cluster: clusterSettingsSchema.parse(systemCluster(taken.system, written)) };
  return Object.entries(written).flatMap(([field, value]) => {
    const isKey = typeof value !== 'string' || durationMs(value) !== null;
    const id =
      field === 'electionTimeout'
        ? isKey
          ? 'electionTimeoutMin'
          : 'electionTimeout'
        : SETTING_IDS.find(
            (each) => each !== 'electionTimeout' && SETTINGS[each].path === `cluster.${field}`,
          );
    return overruledSettings(id === undefined ? [] : [id], wanted, taken).map((setting) => ({
      code: 'custom' as const,
      path: ['cluster', field],
      message: `${setting.why} It would be ${setting.taken}, not ${setting.given}: remove this key.`,
    }));
  });
}
