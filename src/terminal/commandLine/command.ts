import { LabError } from '../../shared/basics/errors';
import type { CliContext } from '../io/output';
import type { Flags, Values } from './flag';
import { readWords } from './words';

export interface Operands<Value> {
  /** Usage text shown in help, such as `<file>`, `[file]` or `[...runs]`. Empty if the command takes no operands. */
  readonly usage: string;
  /** The allowed values, if they can be listed. */
  readonly choices?: readonly string[];
  /** Parses the operands. Returns undefined if there are too few or too many. */
  readonly read: (words: readonly string[]) => Value | undefined;
}

export const nothing: Operands<null> = {
  usage: '',
  read: (words) => (words.length === 0 ? null : undefined),
};

export function one(name: string, choices?: readonly string[]): Operands<string> {
  return {
    usage: `<${name}>`,
    ...(choices && { choices }),
    read: ([word, ...more]) => (more.length === 0 ? word : undefined),
  };
}

/** Declares one optional operand, which parses to null if it is omitted. */
export function atMostOne(name: string): Operands<string | null> {
  return { usage: `[${name}]`, read: ([word = null, ...more]) => (more.length === 0 ? word : undefined) };
}

export function several(names: string): Operands<readonly string[]> {
  return { usage: `[...${names}]`, read: (words) => words };
}

interface Definition<Of extends Flags, Given> {
  readonly takes: Operands<Given>;
  readonly flags: Of;
  /** Example command lines for help, without the leading `raft-lab`. */
  readonly examples: readonly string[];
  /**
   * Runs the command and returns its exit code. `typed` lists the keys of the flags given on the command line, and
   * `texts` has their values as typed.
   */
  readonly run: (
    flags: Values<Of>,
    given: Given,
    context: CliContext,
    typed: readonly string[],
    texts: ReadonlyMap<string, readonly string[]>,
  ) => number | Promise<number>;
}

/** A CLI command with the types of its flags and operands erased. */
export interface Command {
  readonly takes: Operands<unknown>;
  readonly flags: Flags;
  readonly examples: readonly string[];
  /** Parses the arguments after the command's name, runs the command and returns its exit code. @throws LabError */
  readonly start: (name: string, words: readonly string[], context: CliContext) => Promise<number>;
}

/** An entry in the table of CLI commands, with a loader for the command's code. */
export interface ListedCommand {
  /** One-line description, shown in the command list and at the top of the command's own help. */
  readonly about: string;
  /** Whether the computer is kept from sleeping while the command runs. */
  readonly blocksSleep?: true;
  /** Imports the command's flags and code on demand, because importing takes longer than most commands run. */
  readonly load: () => Promise<Command>;
}

export function command<Of extends Flags, Given>(definition: Definition<Of, Given>): Command {
  const { takes, flags, examples, run } = definition;
  return {
    takes,
    flags,
    examples,
    async start(name, words, context) {
      const { values, operands, typed, texts } = readWords(name, flags, words);
      const given = takes.read(operands);
      if (given === undefined) throw wrongOperands(name, takes.usage, operands);
      return run(values, given, context, typed, texts);
    },
  };
}

function wrongOperands(name: string, usage: string, operands: readonly string[]): LabError {
  const problem =
    operands.length === 0 ? 'Missing argument' : `Unexpected argument "${operands.at(-1) ?? ''}"`;
  const form = `raft-lab ${[name, usage].filter((part) => part !== '').join(' ')}`;
  return new LabError('bad-argument', `${problem}. Usage: ${form} [flags]. See raft-lab help ${name}.`);
}
