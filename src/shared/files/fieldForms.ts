import { LabError } from '../basics/errors';
import { isRecord } from '../basics/isRecord';
import { durationMs, plainNumber, rangeMs, shareIn } from '../basics/quantity';
import { DISTRIBUTION_HELP, parseDistribution } from '../delays/distribution';
import { parsePlaces, placesGiven, PLACES_HELP } from '../delays/placesText';

/** A text shorthand that experiment files accept for the fields whose names `fits` matches. */
interface FieldForm {
  readonly fits: (name: string) => boolean;
  readonly read: (text: string) => unknown;
  /** Description of the valid values for error messages, such as "true or false". */
  readonly takes: string;
}

const oneOf =
  (...names: readonly string[]) =>
  (name: string): boolean =>
    names.includes(name);

/** Wraps a parser so that it returns null instead of throwing a LabError. */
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

/** Fields that stay text even if they look numeric: a name, and the values of a sweep's axis. */
const TEXTS = { fits: oneOf('name', 'values') };

const DELAYS: FieldForm = {
  fits: oneOf('latency', 'ownLatency', 'reaction', 'persist', 'stall', 'timerNoise', 'delay'),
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
    fits: oneOf('preVote', 'checkQuorum', 'blockingWrites', 'leaseReads', 'synchronisedHeartbeat', 'cut'),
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

/** Recursively converts text shorthands to the schema's form. Invalid text is left for the schema to reject. */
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

/** Describes the valid values of a field that was given an invalid one. Null if the schema's own message is better. */
export function takenInstead(name: string, given: unknown): string | null {
  const form = formOf(name);
  if (form === undefined) return null;
  const text = typeof given === 'number' && form === DELAYS ? String(given) : given;
  const isRefused = typeof text === 'string' ? form.read(text) === null : form === DELAYS && !isRecord(text);
  return isRefused ? form.takes : null;
}

export function mayBeText(name: string): boolean {
  return formOf(name) !== undefined;
}

function formOf(name: string): FieldForm | undefined {
  return FORMS.find(({ fits }) => fits(name));
}
