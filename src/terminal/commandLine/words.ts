import { LabError } from '../../shared/basics/errors';
import type { Flag, Flags, Values } from './flag';
import { didYouMean } from './nearest';

/** Converts a flag's key to its command-line form: `electionTimeout` becomes `--election-timeout`. */
export function typedName(key: string): string {
  return `--${key.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}

export class UnknownFlagError extends LabError {
  /** The flag's name with its dashes, and without the rest of the argument, which may contain a password. */
  readonly flagName: string;

  /** @param instead sentences on how else to ask what the flag asks; they replace the guess at a typing error */
  constructor(command: string, flags: Flags, word: string, instead: readonly string[] = []) {
    const [name = ''] = word.split(/[=:\s]/, 1);
    const hint =
      instead.length > 0 ? ` ${instead.join(' ')}` : didYouMean(name, Object.keys(flags).map(typedName));
    super('bad-argument', `Unknown flag ${name} for ${command}.${hint} See raft-lab help ${command}.`);
    this.flagName = name;
  }
}

/**
 * Parses the arguments after a command's name into flag values and operands. The argument after a flag is its value
 * even if it begins with dashes, unless it is another flag of the same command.
 *
 * @throws LabError `bad-argument`
 */
export function readWords<Of extends Flags>(
  command: string,
  flags: Of,
  words: readonly string[],
): {
  readonly values: Values<Of>;
  readonly operands: readonly string[];
  readonly typed: readonly string[];
  readonly texts: ReadonlyMap<string, readonly string[]>;
} {
  const given = new Map<string, string[]>();
  const operands: string[] = [];
  const left = [...words];
  for (let word = left.shift(); word !== undefined; word = left.shift()) {
    if (word === '--') operands.push(...left.splice(0));
    else if (!word.startsWith('-') || word === '-') operands.push(word);
    else {
      const found = findFlag(flags, word);
      if (found === null) throw new UnknownFlagError(command, flags, word);
      const isNextValue = found.value === undefined && left[0] !== undefined && !findFlag(flags, left[0]);
      const value = isSwitch(found.flag)
        ? switchValue(found)
        : (found.value ?? (isNextValue ? left.shift() : null));
      if (value == null) throw missingValue(command, found);
      given.set(found.key, [...(given.get(found.key) ?? []), value]);
    }
  }
  const values = Object.entries(flags).map(([key, { absent, read }]) => {
    const texts = given.get(key);
    return [key, texts === undefined ? absent : read(texts, typedName(key))];
  });
  return {
    values: Object.fromEntries(values) as Values<Of>,
    operands,
    typed: [...given.keys()],
    texts: given,
  };
}

interface FoundFlag {
  readonly key: string;
  /** The flag as typed, with its dashes. */
  readonly name: string;
  readonly flag: Flag<unknown>;
  /** The text after `=` in `--flag=value`. Undefined if the argument has no `=`. */
  readonly value: string | undefined;
}

/** Finds the flag named by an argument such as `--nodes`, `--nodes=3` or `--no-pre-vote`. Null if unknown. */
export function findFlag(flags: Flags, word: string): FoundFlag | null {
  const [name = ''] = word.split('=', 1);
  const value = word.includes('=') ? word.slice(name.length + 1) : undefined;
  for (const [key, flag] of Object.entries(flags)) {
    const typed = typedName(key);
    if (name === typed || (isSwitch(flag) && name === typed.replace('--', '--no-'))) {
      return { key, name, flag, value };
    }
  }
  return null;
}

function isSwitch({ placeholder }: Flag<unknown>): boolean {
  return placeholder === null;
}

/** Returns the text for a switch's parser: 'true', 'false' for the `--no-…` form, or the value after `=`. */
function switchValue({ key, name, flag, value }: FoundFlag): string {
  if (value === undefined) return String(name === typedName(key));
  if (flag.choices !== undefined && name === typedName(key)) return value;
  throw new LabError('bad-argument', `${name} is a switch and takes no value.`);
}

function missingValue(command: string, { name, flag }: FoundFlag): LabError {
  const form = `${name} ${flag.placeholder ?? ''}`;
  return new LabError('bad-argument', `${name} needs a value: ${form}. See raft-lab help ${command}.`);
}
