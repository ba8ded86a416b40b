import { durationMs, plainNumber, shareIn } from '../../shared/basics/quantity';
import { LabError } from '../../shared/basics/errors';
import { oneOf } from '../../shared/basics/issues';

/** The headings that help groups flags under, in display order. */
export const FLAG_GROUPS = [
  'Sweep',
  'System',
  'Goal',
  'Connection',
  'Polling',
  'Cluster',
  'Network',
  'Disk and timing',
  'Load',
  'Trial',
  'Run',
  'Distribution',
  'Output',
] as const;
export type FlagGroup = (typeof FLAG_GROUPS)[number];

/** A command-line flag: its help text, default value and parser. */
export interface Flag<Value> {
  /** Placeholder for the flag's value in help, such as `<ms>`. Null for a boolean switch. */
  readonly placeholder: string | null;
  readonly about: string;
  /** The heading that help lists the flag under; see `grouped`. */
  readonly group?: FlagGroup;
  /** The flag's default as shown in help. */
  readonly defaultInWords?: string;
  /** Set for a switch whose default depends on other flags, so that help shows its `--no-…` form too. */
  readonly showsBothForms?: true;
  /** The value used when the flag is not given. */
  readonly absent: Value;
  /** The allowed values, if they can be listed. A switch with choices also accepts a value after `=`. */
  readonly choices?: readonly string[];
  /**
   * Parses the flag's value. `texts` has one element per occurrence on the command line.
   * @param name the flag's name with its dashes, for error messages
   * @throws LabError `bad-argument`
   */
  readonly read: (texts: readonly string[], name: string) => Value;
}

/** A command's flags by camelCase key, in help order. The key `electionTimeout` defines `--election-timeout`. */
export type Flags = Readonly<Record<string, Flag<unknown>>>;

export type Values<Of extends Flags> = {
  readonly [Name in keyof Of]: Of[Name] extends Flag<infer Value> ? Value : never;
};

interface Limits {
  readonly min: number;
  readonly max: number;
}

/** Defines a flag that may be given at most once. Its value is undefined if it is omitted. */
export function flag<Value>(
  placeholder: string,
  about: string,
  read: (text: string, name: string) => Value,
  choices?: readonly string[],
): Flag<Value | undefined> {
  return {
    placeholder,
    about,
    absent: undefined,
    ...(choices && { choices }),
    read([text = '', ...more], name) {
      if (more.length > 0) throw new LabError('bad-argument', `${name} can be given only once.`);
      return read(text.trim(), name);
    },
  };
}

/** PowerShell passes an unquoted `a,b` to a script as `a b`. This is the advice where a space may be part of an item. */
export const QUOTE_LISTS =
  'Separate a list with commas and quote it, or PowerShell turns the commas into spaces.';

/** Splits a list at its commas, or else at the spaces that PowerShell made of them. */
export function itemsIn(list: string): string[] {
  return list
    .trim()
    .split(list.includes(',') ? ',' : /\s+/)
    .map((item) => item.trim());
}

/** Returns a copy of the flag that defaults to `absent`. */
export function withDefault<Value>(given: Flag<Value | undefined>, absent: Value): Flag<Value> {
  return {
    ...given,
    absent,
    defaultInWords: String(absent),
    read: (texts, name) => given.read(texts, name) ?? absent,
  };
}

/** Returns a copy of the flag whose help shows `inWords` as the default. The parsed value is unaffected. */
export function describeDefault<Value>(inWords: string, given: Flag<Value>): Flag<Value> {
  return { ...given, defaultInWords: inWords };
}

/** Returns copies of the flags that help and the man page list under the heading `group`. */
export function grouped<Of extends Flags>(group: FlagGroup, flags: Of): Of {
  return Object.fromEntries(Object.entries(flags).map(([key, each]) => [key, { ...each, group }])) as Of;
}

/** Defines a boolean switch that defaults to `absent`. The `--no-…` form turns it off. */
export function onOff(about: string, absent = false): Flag<boolean> {
  return { placeholder: null, about, absent, read: (texts) => texts.at(-1) === 'true' };
}

export function text(placeholder: string, about: string): Flag<string | undefined> {
  return flag(placeholder, about, (given) => given);
}

/** Defines a repeatable flag that collects the text of every occurrence. */
export function texts(placeholder: string, about: string): Flag<readonly string[]> {
  return { placeholder, about, absent: [], read: (given) => given };
}

export function choice<Value extends string>(
  choices: readonly Value[],
  about: string,
  placeholder = '<kind>',
): Flag<Value | undefined> {
  const read = (given: string, name: string): Value =>
    choices.find((candidate) => candidate === given) ?? refuse(name, given, oneOf(choices));
  return flag(placeholder, about, read, choices);
}

export function integer(limits: Limits, about: string): Flag<number | undefined> {
  const allowed = `a whole number from ${limits.min} to ${limits.max}`;
  return flag('<n>', `${about}, ${limits.min} to ${limits.max}`, (given, name) => {
    const value = plainNumber(given);
    return isWithin(value, limits) && Number.isInteger(value) ? value : refuse(name, given, allowed);
  });
}

/** Defines a numeric flag. @param unit plural noun that completes "a number of …" in error messages */
export function number(unit: string, limits: Limits, about: string): Flag<number | undefined> {
  const allowed = `a number of ${unit} from ${limits.min} to ${limits.max}`;
  return flag('<n>', about, (given, name) => {
    const value = plainNumber(given);
    return isWithin(value, limits) ? value : refuse(name, given, allowed);
  });
}

/** Defines a duration flag that accepts `15`, `15ms` or `0.15s` and parses to ms. */
export function milliseconds(limits: Limits, about: string): Flag<number | undefined> {
  const allowed = `a number of milliseconds from ${limits.min} to ${limits.max}, or a duration such as 0.15s`;
  return flag('<ms>', about, (given, name) => {
    const value = durationMs(given);
    return isWithin(value, limits) ? value : refuse(name, given, allowed);
  });
}

/** Defines a flag for a probability or fraction, written as `0.05` or `5%`. */
export function share(limits: Limits, about: string): Flag<number | undefined> {
  const allowed = `a probability from ${limits.min} to ${limits.max}, or a percentage such as 5%`;
  return flag('<p>', `${about}, ${limits.min} to ${limits.max} or a percentage`, (given, name) => {
    const value = shareIn(given);
    return isWithin(value, limits) ? value : refuse(name, given, allowed);
  });
}

function isWithin(value: number | null, { min, max }: Limits): value is number {
  return value !== null && value >= min && value <= max;
}

function refuse(name: string, given: string, allowed: string): never {
  throw new LabError('bad-argument', `${name} must be ${allowed}; got "${given}".`);
}
