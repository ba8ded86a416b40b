import { durationMs, plainNumber, shareIn } from '../../shared/basics/quantity';
import { LabError } from '../../shared/basics/errors';
import { oneOf } from '../../shared/basics/issues';

/** The headings of a long list of flags, in the order of help. */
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

/** A flag of a command: its help, and how its value is read. */
export interface Flag<Value> {
  /** The placeholder of its value in help, such as `<ms>`; null for a switch. */
  readonly placeholder: string | null;
  readonly about: string;
  /** The heading that help lists it under; see `grouped`. */
  readonly group?: FlagGroup;
  /** What holds without the flag, in words. */
  readonly defaultInWords?: string;
  /** What holds without the flag. */
  readonly absent: Value;
  /** All values there are, where they can be listed. A switch with choices also takes a value after `=`. */
  readonly choices?: readonly string[];
  /**
   * The value of one or more uses of the flag.
   * @param name with its dashes, for errors
   * @throws LabError `bad-argument`
   */
  readonly read: (texts: readonly string[], name: string) => Value;
}

/** The flags of a command by name, in the order of its help: `electionTimeout` is typed as `--election-timeout`. */
export type Flags = Readonly<Record<string, Flag<unknown>>>;

/** What the flags of a command line say. */
export type Values<Of extends Flags> = {
  readonly [Name in keyof Of]: Of[Name] extends Flag<infer Value> ? Value : never;
};

interface Limits {
  readonly min: number;
  readonly max: number;
}

/** A flag that may be given once, and is undefined where it is not. */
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

/** The same flag, with the value that holds without it. `inWords` where help is to say more than the value. */
export function withDefault<Value>(
  given: Flag<Value | undefined>,
  absent: Value,
  inWords = String(absent),
): Flag<Value> {
  return {
    ...given,
    absent,
    defaultInWords: inWords,
    read: (texts, name) => given.read(texts, name) ?? absent,
  };
}

/** The same flag, with what help says of its default, where that depends on other things. */
export function describeDefault<Value>(inWords: string, given: Flag<Value>): Flag<Value> {
  return { ...given, defaultInWords: inWords };
}

/** The same flags, which help and the man page list under one heading. */
export function grouped<Of extends Flags>(group: FlagGroup, flags: Of): Of {
  return Object.fromEntries(Object.entries(flags).map(([key, each]) => [key, { ...each, group }])) as Of;
}

/** A switch. One that is on without being there is turned off by `--no-…`. */
export function onOff(about: string, absent = false): Flag<boolean> {
  return { placeholder: null, about, absent, read: (texts) => texts.at(-1) === 'true' };
}

/** Any text, unchanged. */
export function text(placeholder: string, about: string): Flag<string | undefined> {
  return flag(placeholder, about, (given) => given);
}

/** Any number of texts: the flag may be repeated. */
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

/** @param unit completes "a number of …" */
export function number(unit: string, limits: Limits, about: string): Flag<number | undefined> {
  const allowed = `a number of ${unit} from ${limits.min} to ${limits.max}`;
  return flag('<n>', about, (given, name) => {
    const value = plainNumber(given);
    return isWithin(value, limits) ? value : refuse(name, given, allowed);
  });
}

/** A duration in ms: `15`, `15ms` or `0.15s`. */
export function milliseconds(limits: Limits, about: string): Flag<number | undefined> {
  const allowed = `a number of milliseconds from ${limits.min} to ${limits.max}, or a duration such as 0.15s`;
  return flag('<ms>', about, (given, name) => {
    const value = durationMs(given);
    return isWithin(value, limits) ? value : refuse(name, given, allowed);
  });
}

/** A probability or a share: `0.05` or `5%`. */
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
