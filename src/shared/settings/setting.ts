import { columnOf, type CsvValue } from '../basics/csv';
import { LabError, messageOf } from '../basics/errors';
import { isRecord } from '../basics/isRecord';
import { withDelayLabels } from '../delays/distribution';
import { experimentSchema, type Experiment } from '../experiment/experiment';
import { withUnit, type ValueForm } from './valueForms';

/**
 * The settings that a sweep can vary, in the order in which they are applied. Order matters: a failure implies a kind,
 * the kind determines which other settings apply, the width and a percentage heartbeat depend on the minimum timeout,
 * and the nodes that are down depend on the leader.
 */
export const SETTING_IDS = [
  'failure',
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
  'down',
  'latency',
  'places',
  'loss',
  'preVote',
  'checkQuorum',
  'transport',
  'blockingWrites',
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
  'writeRate',
  'stall',
  'stallsPerDay',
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

/** A quantity that a setting determines. Two axes of a sweep must not determine the same quantity. */
type Decides = 'timeoutMin' | 'timeoutMax' | SettingId;

/** The experiment fields that determine which settings apply. */
export type ExperimentFrame = Pick<Experiment, 'engine' | 'kind' | 'failure'>;

/** A setting's flag on the command line, which is named after the setting's id. */
interface FlagForm {
  /** The heading under which the help text lists the flag. */
  readonly group: 'Cluster' | 'Network' | 'Disk and timing' | 'Load' | 'Trial';
  /** Placeholder for the flag's value in the help text. A `delay` can also be read from a file. */
  readonly takes: `<${string}>` | 'switch' | 'delay';
}

/** Limits and step of a numeric form field, in the unit that the user types. */
export interface NumberField {
  readonly unit: string;
  readonly min: number;
  readonly max: number;
  /** The increment per arrow key press. */
  readonly step: number;
  readonly whole?: boolean;
}

/** Metadata and accessors for displaying one setting of an experiment. */
export interface Description {
  /** Display name for form fields and chart axes. */
  readonly label: string;
  /** Short explanation of the setting. */
  readonly about: string;
  /** The setting's path in an experiment file, such as `cluster.nodes`. */
  readonly path: string;
  /** The quantities that the setting determines. Empty if a sweep cannot vary the setting. */
  readonly decides: readonly Decides[];
  /**
   * When `describeSettings` lists the setting. `inFull`: in full lists, and in short ones if it is not the default.
   * `unlessDefault`: in short and full lists if it is not the default. `never`: another setting covers it.
   */
  readonly listed: 'always' | 'inFull' | 'unlessDefault' | 'never';
  /** Whether the setting applies to experiments of this engine and kind. */
  readonly belongsTo: (frame: ExperimentFrame) => boolean;
  readonly isDefault: (experiment: Experiment) => boolean;
  /** Returns the setting's value in an experiment as canonical text: equal texts mean equal values. */
  readonly read: (experiment: Experiment) => string;
  /** Formats the value for display, with its unit: "150–300 ms". Different values may produce the same text. */
  readonly valueInWords: (experiment: Experiment) => string;
  /** Formats the setting with its value as a part of a result's name: "5 nodes", "loss 5%", "no PreVote". */
  readonly phrase: (experiment: Experiment) => string;
  /** Whether a name can omit the setting. Defaults to having the value of a default cluster of the same system. */
  readonly isUsual?: (experiment: Experiment) => boolean;
  /** The setting's column in every CSV file of results, or null if other columns hold its value. */
  readonly column: { readonly name: string; readonly of: (experiment: Experiment) => CsvValue } | null;
}

/** A setting whose value can be written as a short string in a flag, a form field or a sweep axis. */
export interface Setting extends Description {
  readonly id: SettingId;
  /** The command-line flag. Undefined if the setting has no flag of its own. */
  readonly flag?: FlagForm;
  /** Limits and step of the setting's numeric form field. Undefined if there is none, or the form defines its own. */
  readonly field?: NumberField;
  /** The unit of the values, or null if they have none. */
  readonly unit: string | null;
  /** Description of the valid values for help and error messages, such as "on or off". */
  readonly allowed: string;
  /** Example values for a sweep, in the syntax that `expandValues` parses. */
  readonly example: string;
  /**
   * True if the setting is a circumstance, such as latency, rather than an operator's choice. A sweep prefers other
   * axes when it searches for the knee (the point of diminishing returns).
   */
  readonly given: boolean;
  /** Every valid value if the setting is an enumeration, otherwise null. */
  readonly options: readonly string[] | null;
  /**
   * Normalises a value to the spelling used in results. Idempotent.
   * @throws LabError `bad-argument` if the text is invalid; the message describes the valid values
   */
  readonly canonical: (text: string) => string;
  /** Whether the text is a single valid value. */
  readonly accepts: (text: string) => boolean;
  /** Returns a value's ascending sort key for the axes of a sweep map. Enumerations keep their declared order. */
  readonly order: (text: string) => number;
  /** Formats a value for a chart axis, without the unit: `150–300`. */
  readonly shown: (text: string) => string;
  /** Returns a copy of the experiment with the value applied. The result is not validated as a whole. */
  readonly apply: (text: string, experiment: Experiment) => Experiment;
}

const DEFAULTS = experimentSchema.parse({});

type Optional = 'listed' | 'belongsTo';

interface Definition<T>
  extends
    ValueForm<T>,
    Pick<Setting, 'label' | 'about' | 'path' | 'example' | 'flag' | 'field'>,
    Partial<Pick<Setting, Optional | 'decides' | 'given' | 'phrase' | 'isUsual'>> {
  /** Name of the setting's CSV column, or null for none. Defaults to the id in snake case. */
  readonly column?: string | null;
  /** Returns the CSV field. Defaults to a number or a boolean as it is, and otherwise to the canonical text. */
  readonly inCsv?: (experiment: Experiment) => CsvValue;
  readonly of: (experiment: Experiment) => T;
  readonly apply: (value: T, experiment: Experiment) => Experiment;
}

export function setting<T>(id: SettingId, definition: Definition<T>): Setting {
  const { label, unit, allowed, format, shown = format, order, of, apply } = definition;
  const { flag, field, column = columnOf(id) } = definition;
  const { inCsv = (experiment: Experiment) => csvValueOf(of(experiment), format) } = definition;
  const { inWords = (value: T) => withUnit(shown(value), unit) } = definition;
  const { inShort = inWords, isUsual } = definition;
  const { phrase = (experiment: Experiment) => labelled(label, inShort(of(experiment))) } = definition;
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
    column: column === null ? null : { name: column, of: inCsv },
    unit,
    allowed,
    example: definition.example,
    decides: definition.decides ?? [id],
    given: definition.given ?? false,
    options: definition.options ?? null,
    isDefault: (experiment) => read(experiment) === read(DEFAULTS),
    valueInWords: (experiment) => inWords(of(experiment)),
    phrase,
    ...(isUsual && { isUsual }),
    read,
    canonical: (text) => format(parse(text)),
    accepts,
    order: (text) => order(parse(text)),
    shown: (text) => shown(parse(text)),
    apply: (text, experiment) => apply(parse(text), experiment),
  };
}

/** Returns why a text is no value of a setting, or '' if it is one. */
export function whyNotValue({ canonical }: Setting, text: string): string {
  try {
    canonical(text);
    return '';
  } catch (error) {
    return messageOf(error);
  }
}

/** Lowercases a label for use mid-sentence: `Election timeout` → `election timeout`. `PreVote` is unchanged. */
export function inSentence(label: string): string {
  return /^[A-Z][a-z]+[A-Z]/.test(label) ? label : `${label.charAt(0).toLowerCase()}${label.slice(1)}`;
}

function labelled(label: string, value: string): string {
  if (value === 'on') return inSentence(label);
  return value === 'off' || value === 'none' ? `no ${inSentence(label)}` : `${inSentence(label)} ${value}`;
}

/** An optional value that is absent gives an empty field, and a measured delay its count and median. */
function csvValueOf<T>(value: T, format: (value: T) => string): CsvValue {
  if (typeof value === 'number' || typeof value === 'boolean') return value;
  return isRecord(value) && value['is'] === null ? null : withDelayLabels(format(value));
}

function described({
  label,
  about,
  path,
  listed = 'unlessDefault',
  belongsTo = () => true,
}: Pick<Description, 'label' | 'about' | 'path'> & Partial<Pick<Description, Optional>>) {
  return { label, about, path, listed, belongsTo };
}
