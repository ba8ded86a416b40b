import { LabError } from '../../shared/basics/errors';
import { isRecord } from '../../shared/basics/isRecord';
import { jsonOrNull } from '../../shared/basics/json';
import { plainLine } from '../../shared/basics/plainLine';
import { same } from '../../shared/basics/same';
import { durabilityOf } from '../../shared/experiment/chargedWrites';
import { experimentSchema } from '../../shared/experiment/experiment';
import { FAULT_PATHS, SETTING_COLUMNS } from '../../shared/settings/columns';
import { isAtAny } from '../../shared/settings/describe';
import { SETTINGS } from '../../shared/settings/settings';
import { COMPACT_COLUMNS } from './compactColumns';
import { asAsciiJson } from './experimentField';
import type { SettingFields } from './rowsOfRun';
import { firstNameOf, OTHER_SETTINGS_COLUMN, UNKNOWN_LABEL, type RunSettings } from './settingColumns';

/**
 * This file writes and reads the `other_settings` field of a compact CSV: `trials=300 conditions.down=[3]`. It has each
 * setting that is neither at its default nor told by a column, by its path in an experiment file, with a JSON value.
 */

/** A longer value is left out as unknown, so that the field fits a spreadsheet's cell. */
const LONGEST_VALUE = 8000;
const GROUPS = ['cluster', 'environment', 'conditions'];
const MEASURED_DELAY = /"kind":"(?:empirical|histogram)"/;
const PAIR = /^(\w+(?:\.\w+)?)=(.+)$/;
/** Matches the text between two spaces, where a space in a JSON string does not count. */
const WORD = /(?:"(?:\\.|[^"\\])*"?|[^\s"])+/g;

const DEFAULTS = valuesByPath(experimentSchema.parse({}));
/** The sites are part of `latency`, and fast mode is a `crash_mode`. The column `faults` has only words. */
const IN_COLUMNS = [
  ...SETTING_COLUMNS.filter(({ name }) => COMPACT_COLUMNS.includes(name)).map(({ path }) => path),
  ...[SETTINGS.places.path, 'fast'],
].filter((path) => !FAULT_PATHS.includes(path));

function valuesByPath(experiment: object): Map<string, unknown> {
  return new Map(
    Object.entries(experiment).flatMap(([key, value]: [string, unknown]) =>
      GROUPS.includes(key) && isRecord(value)
        ? Object.entries(value).map(([inner, own]) => [`${key}.${inner}`, own] as const)
        : [[key, value] as const],
    ),
  );
}

/** Returns a run's `other_settings`. It always has `trials`, so an empty field means that the settings are missing. */
export function otherSettingsField(run: RunSettings): string {
  const { experiment, unknownSettings = [], thinned, givenName = firstNameOf(run) } = run;
  // A simulation's thread count must not change the output.
  const concurrency = experiment.engine === 'simulation' ? undefined : experiment.concurrency;
  const isNeeded = (path: string, value: unknown, json: string): boolean => {
    if (path === SETTINGS.durability.path) return value !== durabilityOf(experiment);
    if (IN_COLUMNS.includes(path)) return MEASURED_DELAY.test(json);
    return path === 'trials' || path === 'seed' || !same(value, DEFAULTS.get(path) ?? null);
  };
  const pairs = [...valuesByPath({ ...experiment, name: givenName, concurrency })].flatMap(
    ([path, value]) => {
      if (value === undefined || isAtAny(path, unknownSettings)) return [];
      const json = asAsciiJson(value);
      if (!isNeeded(path, value, json)) return [];
      const isExact = json.length <= LONGEST_VALUE && !(thinned && MEASURED_DELAY.test(json));
      return `${path}=${isExact ? json : UNKNOWN_LABEL}`;
    },
  );
  return [...pairs, ...unknownSettings.map((path) => `${path}=${UNKNOWN_LABEL}`)].join(' ');
}

interface OtherSettings {
  readonly values: ReadonlyMap<string, unknown>;
  /** Paths of the settings that the field calls unknown. */
  readonly unknown: readonly string[];
}

/** Parses a run's `other_settings`, or returns null if no row has them. @throws LabError `bad-file` */
export function otherSettingsIn(fields: SettingFields): OtherSettings | null {
  const field = fields.get(OTHER_SETTINGS_COLUMN);
  if (field === undefined) return null;
  const where = `Line ${field.line}, column ${OTHER_SETTINGS_COLUMN}`;
  const values = new Map<string, unknown>();
  const unknown: string[] = [];
  for (const word of field.text.match(WORD) ?? []) {
    const [, path = '', text = ''] = PAIR.exec(word) ?? [];
    const value = jsonOrNull(text, where);
    if (text === UNKNOWN_LABEL) unknown.push(path);
    else if (value !== null) values.set(path, value);
    else {
      throw new LabError(
        'bad-file',
        `${where}: ${plainLine(word).slice(0, 60)} is not a setting such as trials=300. Clear this field to import the settings from the other columns only.`,
      );
    }
  }
  return { values, unknown };
}

/** Returns the fields of an experiment with the values of `other_settings` in their places, not yet validated. */
export function withOtherSettings(fields: Record<string, unknown>, others: OtherSettings | null): unknown {
  let all = fields;
  for (const [path, value] of others?.values ?? []) {
    const [key = '', inner] = path.split('.');
    const group = all[key];
    all = { ...all, [key]: inner === undefined ? value : { ...(isRecord(group) && group), [inner]: value } };
  }
  return all;
}
