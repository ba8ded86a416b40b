import { LabError } from '../basics/errors';
import { isRecord } from '../basics/isRecord';
import { durationMs, plainNumber, rangeMs, shareIn } from '../basics/quantity';
import { DISTRIBUTION_HELP, parseDistribution } from '../delays/distribution';
import { parsePlaces, placesGiven, PLACES_HELP } from '../delays/placesText';

/** What people may write as text in a field of an experiment's file, by the field's name. */
interface FieldForm {
  readonly fits: (name: string) => boolean;
  /** The value; null if the text is not one. */
  readonly read: (text: string) => unknown;
  /** Completes "takes …". */
  readonly takes: string;
}

const oneOf =
  (...names: readonly string[]) =>
  (name: string): boolean =>
    names.includes(name);

/** Null for what the parser refuses, too. */
function unlessRefused<T>(parse: (text: string) => T): (text: string) => T | null {
  return (text) => {
    try {
      return parse(text);
    } catch (error) {
      if (error instanceof LabError) return null;
      throw error;
    }
  };
}

/** Fields whose text stays text, though it may be a number: a name, and the values of a sweep's axis. */
const TEXTS = { fits: oneOf('name', 'values') };

const DELAYS: FieldForm = {
  fits: oneOf('latency', 'ownLatency', 'reaction', 'persist', 'timerNoise', 'delay'),
  read: unlessRefused(parseDistribution),
  takes: `a delay: ${DISTRIBUTION_HELP.replace('a delay is ', '')}`,
};

const FORMS: readonly FieldForm[] = [
  DELAYS,
  { fits: oneOf('places'), read: unlessRefused(parsePlaces), takes: PLACES_HELP },
  {
    fits: oneOf('candidateTimeout', 'range'),
    read(text) {
      const range = rangeMs(text);
      return range && { minMs: range[0], maxMs: range[1] };
    },
    takes: 'a range such as 150-300',
  },
  {
    fits: oneOf('loss', 'reads', 'duplicate', 'crashOffset', 'halfWidth'),
    read: shareIn,
    takes: 'a fraction from 0 to 1, or a percentage such as 5%',
  },
  {
    fits: oneOf('preVote', 'checkQuorum', 'leaseReads', 'synchronisedHeartbeat', 'cut'),
    read: (text) =>
      /^(?:on|yes|true)$/i.test(text) ? true : /^(?:off|no|false)$/i.test(text) ? false : null,
    takes: 'true or false',
  },
  {
    fits: (name) => name.endsWith('Ms'),
    read: (text) => durationMs(text),
    takes: 'a number of ms, or a time such as 150ms or 0.15s',
  },
];

/** The value with its fields in the schema's form. Text without a meaning stays: the schema refuses it. */
export function withFieldsRead(value: unknown, name = ''): unknown {
  if (name === 'places' && isRecord(value)) return placesGiven(value);
  if (Array.isArray(value)) return value.map((item: unknown) => withFieldsRead(item, name));
  if (isRecord(value)) {
    return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, withFieldsRead(field, key)]));
  }
  if (typeof value === 'number' && DELAYS.fits(name)) return DELAYS.read(String(value)) ?? value;
  if (typeof value !== 'string' || TEXTS.fits(name)) return value;
  return formOf(name)?.read(value) ?? plainNumber(value) ?? value;
}

/** Completes "takes …" for a field that was given something else; null if its schema has better words. */
export function takenInstead(name: string, given: unknown): string | null {
  const form = formOf(name);
  if (form === undefined) return null;
  const text = typeof given === 'number' && form === DELAYS ? String(given) : given;
  const isRefused = typeof text === 'string' ? form.read(text) === null : form === DELAYS && !isRecord(text);
  return isRefused ? form.takes : null;
}

/** May a field of this name be written as text? */
export function mayBeText(name: string): boolean {
  return formOf(name) !== undefined;
}

function formOf(name: string): FieldForm | undefined {
  return FORMS.find(({ fits }) => fits(name));
}
