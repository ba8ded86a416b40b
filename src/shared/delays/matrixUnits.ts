import { LabError } from '../basics/errors';
import { timeHeaderOf } from './timeColumn';

/** This file finds the unit of a matrix's cells in its title and its labels. */

export interface Unit {
  /** The unit as the file spells it. */
  readonly name: string;
  readonly ms: number;
}

/** Matches a bracketed word after a site name, as in `london (ms)`. */
const SUFFIX = /[[(](\p{L}{1,20})[\])]$/u;
/** How many characters on each side of a word decide whether it is a unit. */
const CONTEXT = 30;
/** Matches the units that are also ordinary words or parts of names. */
const WORDLIKE = /^(?:[un]?s|secs?|seconds)$/i;
const AFTER_NUMBER = /(?<![\p{L}\d])\d+[ -]?$/u;
/** Matches what introduces a unit: `in `, `RTT, `, `p50_`, `latency (`. */
const INTRODUCTION =
  /(?<!\p{L})(?:in|units?|rtts?|latency|latencies|delays?|pings?|times?|trips?|way|values|median|mean|average|avg|p\d+)[ _,:=/([-]+$/iu;
/** Matches what can follow a unit, unlike the `east` of `us east`. */
const CONTINUATION =
  /^(?: *(?:$|[\n)\],;:(]|\.(?!\w))| (?:between|from|to|over|for|by|per|at|of|across|measured)\b)/i;

/**
 * Returns the unit that a title or corner cell states: `RTT (ms)`, `in seconds`, `rtt_us`, but not `over 60 s` or
 * `to us east`.
 *
 * @throws LabError `bad-file` if it states two
 */
export function unitInCaption(caption: string): Unit | undefined {
  const text = caption
    .replaceAll(/([a-z])([A-Z])/g, '$1 $2')
    .replaceAll(/_[UN]S\b/g, (end) => end.toLowerCase());
  let stated: Unit | undefined;
  for (const { 0: word, index } of text.matchAll(/(?<![\p{L}\d])\p{L}+(?![\p{L}\d])/gu)) {
    const [unit, end] = [unitNamed(word), index + word.length];
    const before = text.slice(Math.max(0, index - CONTEXT), index);
    if (unit === undefined || !isStated(before, word, text.slice(end, end + CONTEXT))) continue;
    if (stated !== undefined && stated.ms !== unit.ms)
      throw new LabError(
        'bad-file',
        `The title names two units, ${stated.name} and ${word}. Keep only that of the cells.`,
      );
    stated = unit;
  }
  return stated;
}

function isStated(before: string, word: string, after: string): boolean {
  if (AFTER_NUMBER.test(before)) return false;
  if (!WORDLIKE.test(word)) return true;
  // A bracket needs a space before it, because `site(s)` is a plural.
  if (/(?:^|\n|(?<!\S)\(|\[)$/.test(before) && /^(?:$|[\n)\]])/.test(after)) return true;
  // `Latency: us to eu` and `RTT us, eu` name places.
  if (word === 'us' && /(?<!\bin) $/i.test(before) && /^(?:,| to\b| from\b)/i.test(after)) return false;
  return INTRODUCTION.test(before) && (word.length > 2 || CONTINUATION.test(after));
}

/** Returns the unit in each label. Among labels without a unit, `(us)` is a country. */
export function unitsOfColumns(labels: readonly string[]): (Unit | undefined)[] {
  const units = labels.map(unitOfLabel);
  return units.includes(undefined) ? units.map((unit) => (unit?.name === 'us' ? undefined : unit)) : units;
}

export function withoutUnit(label: string): string {
  return unitOfLabel(label) === undefined ? label : label.replace(SUFFIX, '').trimEnd();
}

function unitOfLabel(label: string): Unit | undefined {
  const word = SUFFIX.exec(label)?.[1];
  return word === undefined ? undefined : unitNamed(word);
}

/** In capitals, `US` and `NS` are places. */
function unitNamed(name: string): Unit | undefined {
  const ms = /^(?![UN]S$)[a-zA-Zµμ]+$/.test(name) ? timeHeaderOf(name).unitMs : null;
  return ms === null ? undefined : { name, ms };
}
