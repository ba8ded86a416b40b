import { LabError } from '../../shared/basics/errors';
import type { CliContext } from '../io/output';
import type { Flags, Values } from './flag';
import { readWords } from './words';

/** What a command takes in addition to its flags. */
export interface Operands<Value> {
  /** As help shows it: `<file>`, `[file]`, `[...runs]`; empty for nothing. */
  readonly usage: string;
  /** All there are, where they can be listed. */
  readonly choices?: readonly string[];
  /** Undefined for too few or too many. */
  readonly read: (words: readonly string[]) => Value | undefined;
}

export const nothing: Operands<null> = {
  usage: '',
  read: (words) => (words.length === 0 ? null : undefined),
};

/** Exactly one word. */
export function one(name: string, choices?: readonly string[]): Operands<string> {
  return {
    usage: `<${name}>`,
    ...(choices && { choices }),
    read: ([word, ...more]) => (more.length === 0 ? word : undefined),
  };
}

/** One word or none: null. */
export function atMostOne(name: string): Operands<string | null> {
  return { usage: `[${name}]`, read: ([word = null, ...more]) => (more.length === 0 ? word : undefined) };
}

export function several(names: string): Operands<readonly string[]> {
  return { usage: `[...${names}]`, read: (words) => words };
}

interface Definition<Of extends Flags, Given> {
  readonly takes: Operands<Given>;
  readonly flags: Of;
  /** Command lines without `raft-lab`. */
  readonly examples: readonly string[];
  /** Resolves to the exit code. `typed` has the keys of the flags that the command line names. */
  readonly run: (
    flags: Values<Of>,
    given: Given,
    context: CliContext,
    typed: readonly string[],
  ) => number | Promise<number>;
}

/** A command, whatever its flags are. */
export interface Command {
  readonly takes: Operands<unknown>;
  readonly flags: Flags;
  readonly examples: readonly string[];
  /** Reads the words after the command's name and does what they say. @throws LabError */
  readonly start: (name: string, words: readonly string[], context: CliContext) => Promise<number>;
}

/** A command as the list of all commands has it. */
export interface ListedCommand {
  /** Shown in the list of all commands, and at the top of the command's own help. */
  readonly about: string;
  /** Whether the computer is kept from sleeping while the command runs. */
  readonly blocksSleep?: true;
  /** Loads the command's flags and code, which takes longer than most commands run. */
  readonly load: () => Promise<Command>;
}

/** Joins a command's flags and operands to the work that needs them. */
export function command<Of extends Flags, Given>(definition: Definition<Of, Given>): Command {
  const { takes, flags, examples, run } = definition;
  return {
    takes,
    flags,
    examples,
    async start(name, words, context) {
      const { values, operands, typed } = readWords(name, flags, words);
      const given = takes.read(operands);
      if (given === undefined) throw wrongOperands(name, takes.usage, operands);
      return run(values, given, context, typed);
    },
  };
}

function wrongOperands(name: string, usage: string, operands: readonly string[]): LabError {
  const problem =
    operands.length === 0 ? 'Missing argument' : `Unexpected argument "${operands.at(-1) ?? ''}"`;
  const form = `raft-lab ${[name, usage].filter((part) => part !== '').join(' ')}`;
  return new LabError('bad-argument', `${problem}. Usage: ${form} [flags]. See raft-lab help ${name}.`);
}
