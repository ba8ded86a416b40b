import { operationSchema, type ClientCommand } from '../../../shared/cluster/clientCommand';
import { LabError } from '../../../shared/basics/errors';
import { MAX_NODES, nodeLetter, serverIds, type NodeId } from '../../../shared/basics/ids';
import { didYouMean } from '../../../terminal/commandLine/nearest';

export type TypedCommand =
  | { readonly type: 'client'; readonly command: ClientCommand }
  | { readonly type: 'logs'; readonly fromIndex: number | null }
  /** Kills a node, or the leader if `node` is null. */
  | { readonly type: 'kill'; readonly node: NodeId | null }
  /** Restarts a node, or all killed nodes if `node` is null. */
  | { readonly type: 'restart'; readonly node: NodeId | null }
  /** Adds a node to the cluster. If `node` is null, the next free ID is used. */
  | { readonly type: 'add'; readonly node: NodeId | null }
  /** Removes a node from the cluster, or the leader if `node` is null. */
  | { readonly type: 'remove'; readonly node: NodeId | null }
  | { readonly type: 'help' | 'exit' };

/** Syntax and description of each interactive command, as listed by `help`. */
export const TYPED_FORMS = [
  ['set KEY VALUE', 'write a value'],
  ['get KEY', 'read a value'],
  ['delete KEY', 'delete a key'],
  ['via NODE …', 'send the command to this node first: via B get x'],
  ['logs [ENTRY]', 'show the latest entries of all logs, or those from the given index'],
  ['kill [NODE]', 'kill a node, or the leader'],
  ['restart [NODE]', 'restart a killed node, or all of them'],
  ['add [NODE]', 'add a new or previously removed node to the cluster'],
  ['remove NODE', 'remove a node from the cluster, or the leader: remove leader'],
  ['help', 'show these commands'],
  ['exit', 'stop all nodes'],
] as const;

export const TYPED_NAMES: readonly string[] = TYPED_FORMS.map(([form]) => form.split(' ')[0] ?? '');

/**
 * Parses an interactive command. A key with spaces needs double quotes; a value is the rest of the line.
 *
 * @param nodes the highest node ID in the cluster
 * @returns null for an empty line
 * @throws LabError `bad-argument` if the command is unknown or malformed
 */
export function readTyped(line: string, nodes: number): TypedCommand | null {
  const [name, rest] = firstWord(line);
  switch (name.toLowerCase()) {
    case '':
      return null;
    case 'set':
    case 'get':
    case 'delete':
      return { type: 'client', command: { operation: operationOf(line), through: null } };
    case 'via': {
      const [letter, asked] = firstWord(rest);
      return { type: 'client', command: { operation: operationOf(asked), through: nodeOf(letter, nodes) } };
    }
    case 'logs':
      return { type: 'logs', fromIndex: rest === '' ? null : indexOf(rest) };
    case 'kill':
      return { type: 'kill', node: ['', 'leader'].includes(rest) ? null : nodeOf(rest, nodes) };
    case 'restart':
      return { type: 'restart', node: rest === '' ? null : nodeOf(rest, nodes) };
    case 'add':
      return { type: 'add', node: rest === '' ? null : nodeOf(rest, MAX_NODES) };
    case 'remove':
      if (rest === '') throw wrong('remove needs a node: remove C, or remove leader.');
      return { type: 'remove', node: rest === 'leader' ? null : nodeOf(rest, nodes) };
    case 'help':
    case 'exit':
      requireEnd(name, rest);
      return { type: name.toLowerCase() === 'help' ? 'help' : 'exit' };
    default:
      throw wrong(`Unknown command ${name}.${didYouMean(name, TYPED_NAMES)} Type help to list the commands.`);
  }
}

function operationOf(text: string): ClientCommand['operation'] {
  const [name, rest] = firstWord(text);
  const type = name.toLowerCase();
  const [key, value] = firstWord(rest);
  if (type !== 'set' && type !== 'get' && type !== 'delete')
    throw wrong('via NODE must be followed by set, get or delete: via B get x.');
  if (key === '') throw wrong(`${type} needs a key: ${type} x${type === 'set' ? ' 5' : ''}.`);
  if (type === 'set' && value === '')
    throw wrong(`set needs a value: set ${key} 5. Use "" for an empty value.`);
  if (type !== 'set') requireEnd(`${type} ${key}`, value);
  const parsed = operationSchema.safeParse(
    type === 'set' ? { type, key, value: unquoted(value) } : { type, key },
  );
  if (parsed.success) return parsed.data;
  throw wrong('A key must have 1 to 200 characters, and a value at most 2000.');
}

/** Splits text into its first word (or leading double-quoted string, without the quotes) and the rest. */
function firstWord(text: string): readonly [word: string, rest: string] {
  const [, quoted, word = '', rest = ''] = /^\s*(?:"([^"]*)"(?=\s|$)|(\S*))\s*(.*)$/s.exec(text) ?? [];
  return [quoted ?? word, rest.trimEnd()];
}

function unquoted(text: string): string {
  return /^".*"$/s.test(text) && text.length > 1 ? text.slice(1, -1) : text;
}

function nodeOf(letter: string, nodes: number): NodeId {
  const node = serverIds(nodes).find((id) => nodeLetter(id) === letter.toUpperCase());
  if (node !== undefined) return node;
  throw wrong(`Unknown node ${letter}: the nodes are A to ${nodeLetter(nodes)}.`);
}

function indexOf(text: string): number {
  const index = Number(text);
  if (Number.isSafeInteger(index) && index > 0) return index;
  throw wrong(`logs expects an entry index, as in logs 90; got ${text}.`);
}

function requireEnd(name: string, rest: string): void {
  if (rest !== '') throw wrong(`Unexpected ${rest} after ${name}. A key with spaces needs quotes.`);
}

function wrong(message: string): LabError {
  return new LabError('bad-argument', message);
}
