import type { CsvValue } from '../basics/csv';
import { LabError } from '../basics/errors';
import { experimentSchema, type Experiment } from '../experiment/experiment';
import { withUnit, type ValueForm } from './valueForms';

/**
 * The settings that a sweep can vary, in the order in which they are applied: a kind decides what else there is, a
 * width adds to the shortest timeout, and a heartbeat's share is a share of that timeout.
 */
export const SETTING_IDS = [
  'kind',
  'nodes',
  'electionTimeout',
  'electionTimeoutMin',
  'electionTimeoutMax',
  'timeoutWidth',
  'heartbeat',
  'candidateTimeout',
  'nodeTimeouts',
  'leader',
  'latency',
  'places',
  'loss',
  'preVote',
  'checkQuorum',
  'load',
  'arrivals',
  'clients',
  'valueSize',
  'reads',
  'leaseReads',
  'keySkew',
  'durability',
  'crash',
  'outage',
  'observe',
  'trialCap',
  'synchronisedHeartbeat',
  'crashOffset',
  'persist',
  'timerNoise',
  'timerQuantum',
  'timerPhase',
  'clockDrift',
  'ownLatency',
  'reaction',
  'lossBursts',
  'extraEntries',
] as const;
export type SettingId = (typeof SETTING_IDS)[number];

/** What a setting decides. Two axes of a sweep may not decide the same. */
type Decides = 'timeoutMin' | 'timeoutMax' | SettingId;

/** What an experiment must be for some settings to mean anything. */
export type ExperimentFrame = Pick<Experiment, 'engine' | 'kind'>;

/** A setting's flag on the command line, which is named after the setting's id. */
export interface FlagForm {
  /** The heading in help. */
  readonly group: 'Cluster' | 'Network' | 'Disk and timing' | 'Load' | 'Trial';
  /** The value's placeholder in help. A `delay` may also come from a file. */
  readonly takes: `<${string}>` | 'switch' | 'delay';
}

/** A form's field for a number, in the unit that people type. */
export interface NumberField {
  readonly unit: string;
  readonly min: number;
  readonly max: number;
  /** What an arrow key adds. */
  readonly step: number;
  readonly whole?: boolean;
}

/** How a setting is described. */
export interface Description {
  /** As a field or a chart's axis is called. */
  readonly label: string;
  /** What it is, in a sentence. */
  readonly about: string;
  /** Its path in an experiment's file. */
  readonly path: string;
  /** Empty for what no sweep can vary. */
  readonly decides: readonly Decides[];
  /**
   * `always`; `inFull`: where there is room for all; `unlessDefault`: there, too, only where it is not the default.
   * `never`: another setting says the same.
   */
  readonly listed: 'always' | 'inFull' | 'unlessDefault' | 'never';
  /** Its words are clear without a label: "B→C cut". */
  readonly speaksForItself: boolean;
  /** Can such experiments be given it? */
  readonly belongsTo: (frame: ExperimentFrame) => boolean;
  readonly isDefault: (experiment: Experiment) => boolean;
  /** The value that an experiment has, in canonical form: equal texts mean equal values. */
  readonly read: (experiment: Experiment) => string;
  /** The value for people, with its unit: "150–300 ms". Different values can read alike. */
  readonly valueInWords: (experiment: Experiment) => string;
}

/** A setting that people can write in a word: in a flag, a field, or as a value that a sweep takes. */
export interface Setting extends Description {
  readonly id: SettingId;
  /** Absent: only files and sweeps can give the setting. */
  readonly flag?: FlagForm;
  /** Absent: forms have no number field for the setting. */
  readonly field?: NumberField;
  /** Its column in every row of trials.csv and cells.csv. Absent: none, or one that is part of a trial's record. */
  readonly rowColumn?: { readonly name: string; readonly of: (experiment: Experiment) => CsvValue };
  /** Null where a value needs none. */
  readonly unit: string | null;
  /** Completes "takes …". */
  readonly allowed: string;
  /** Values to start from, in the form that `expandValues` reads. */
  readonly example: string;
  /** What a cluster is given, and no operator chooses: a knee is looked for along something else. */
  readonly given: boolean;
  /** All values, where there are but a few; null otherwise. */
  readonly options: readonly string[] | null;
  /**
   * The one way in which a value is written in results; reading it again gives the same.
   * @throws LabError `bad-argument` with what is allowed
   */
  readonly canonical: (text: string) => string;
  /** Is this one value? */
  readonly accepts: (text: string) => boolean;
  /** By this a map orders the values, ascending; choices have their own order. */
  readonly order: (text: string) => number;
  /** A value as a chart's axis has it, its unit apart: `150–300`. */
  readonly shown: (text: string) => string;
  /** Its columns in every cells.csv, by field; a setting without has one where an axis varies it. */
  readonly columns: (experiment: Experiment) => Readonly<Record<string, CsvValue>>;
  /** The experiment with this value, not yet checked as a whole. */
  readonly apply: (text: string, experiment: Experiment) => Experiment;
}

const DEFAULTS = experimentSchema.parse({});

type Optional = 'listed' | 'speaksForItself' | 'belongsTo';

interface Definition<T>
  extends
    ValueForm<T>,
    Pick<Setting, 'label' | 'about' | 'path' | 'example' | 'flag' | 'field'>,
    Partial<Pick<Setting, Optional | 'decides' | 'given' | 'columns'>> {
  /** The name of `Setting.rowColumn`, for a value that fits into a cell as it is. */
  readonly column?: T extends CsvValue ? string : never;
  readonly of: (experiment: Experiment) => T;
  readonly apply: (value: T, experiment: Experiment) => Experiment;
}

export function setting<T>(id: SettingId, definition: Definition<T>): Setting {
  const { label, unit, allowed, format, shown = format, order, of, apply } = definition;
  const { flag, field, column } = definition;
  const { inWords = (value: T) => withUnit(shown(value), unit) } = definition;
  const parse = (text: string): T => {
    const value = definition.parse(text.trim());
    if (value !== null) return value;
    throw new LabError('bad-argument', `${label} must be ${allowed}; got "${text}".`);
  };
  const accepts = (text: string): boolean => {
    try {
      return definition.parse(text.trim()) !== null;
    } catch {
      return false;
    }
  };
  const read = (experiment: Experiment) => format(of(experiment));
  return {
    id,
    ...described(definition),
    ...(flag && { flag }),
    ...(field && { field }),
    ...(column !== undefined && {
      rowColumn: { name: column, of: of as (experiment: Experiment) => CsvValue },
    }),
    unit,
    allowed,
    example: definition.example,
    decides: definition.decides ?? [id],
    given: definition.given ?? false,
    columns: definition.columns ?? (() => ({})),
    options: definition.options ?? null,
    isDefault: (experiment) => read(experiment) === read(DEFAULTS),
    valueInWords: (experiment) => inWords(of(experiment)),
    read,
    canonical: (text) => format(parse(text)),
    accepts,
    order: (text) => order(parse(text)),
    shown: (text) => shown(parse(text)),
    apply: (text, experiment) => apply(parse(text), experiment),
  };
}

function described({
  label,
  about,
  path,
  listed = 'unlessDefault',
  speaksForItself = false,
  belongsTo = () => true,
}: Pick<Description, 'label' | 'about' | 'path'> & Partial<Pick<Description, Optional>>) {
  return { label, about, path, listed, speaksForItself, belongsTo };
}
