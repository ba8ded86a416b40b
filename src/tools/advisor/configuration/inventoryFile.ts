import { isRecord } from '../../../shared/basics/isRecord';
import { withoutComments } from '../../../shared/systems/withoutComments';
import { sectionsOf } from './sections';

/** One part of the definition of an Ansible group. An inventory may define a group in several places. */
export interface GroupPart {
  readonly name: string;
  readonly hosts: { readonly pattern: string; readonly variables: string }[];
  readonly children: string[];
  readonly variables: string[];
}

export interface InventoryFile {
  readonly parts: readonly GroupPart[];
  /** Variables whose group the text does not define, as in an excerpt or an appended file of `group_vars`. */
  readonly loose: readonly string[];
}

const HEADER = /^\[([\w.-]+)(?::(\w+))?\]/;
const HOST = /^[\w.:[\]-]+(?<!:)(?=$|\s+\w+=)/;
/** Matches the lines of a paste that are not part of the file: blanks, fences, omissions and the command that printed it. */
const FILLER = /^(?:|```\w*|\.{3}|-{3}|\$ cat \S+)$/;

/** Parses an inventory in INI format. Any other text has no parts. */
export function iniInventory(text: string): InventoryFile {
  const none = { parts: [], loose: [] };
  let part = emptyPart('all');
  let kind: string | undefined;
  const parts = [part];
  const defined = new Set(['all', 'ungrouped']);
  const lines = withoutComments(text)
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => !FILLER.test(line));
  for (const line of lines) {
    const header = HEADER.exec(line);
    if (header !== null) {
      part = emptyPart(header[1] ?? '');
      kind = header[2];
      parts.push(part);
      if (kind !== 'vars') defined.add(part.name);
    } else if (kind === 'vars') {
      part.variables.push(line);
    } else {
      const name = HOST.exec(line)?.[0];
      if (name === undefined) return none;
      if (kind === 'children') part.children.push(name);
      else part.hosts.push({ pattern: name, variables: line.slice(name.length) });
    }
  }
  if (parts.length === 1) return none;
  const undefinedParts = parts.filter(({ name }) => !defined.has(name));
  return { parts, loose: undefinedParts.map(({ variables }) => variables.join('\n')) };
}

const emptyPart = (name: string): GroupPart => ({ name, hosts: [], children: [], variables: [] });

export function yamlInventory(documents: readonly unknown[]): InventoryFile {
  const entries = documents.flatMap(entriesOf);
  const others = entries.filter(([, value]) => !isGroup(value));
  return { parts: entries.flatMap(partsOf), loose: sectionsOf(Object.fromEntries(others)) };
}

function partsOf([name, group]: readonly [string, unknown]): GroupPart[] {
  if (!isGroup(group)) return [];
  const children = entriesOf(group['children']);
  const hosts = entriesOf(group['hosts']).map(([pattern, variables]) => ({
    pattern,
    variables: sectionsOf(variables).join('\n'),
  }));
  return [
    { name, hosts, children: children.map(([child]) => child), variables: [...sectionsOf(group['vars'])] },
    ...children.flatMap(partsOf),
  ];
}

function isGroup(value: unknown): value is Readonly<Record<string, unknown>> {
  return isRecord(value) && ['hosts', 'children', 'vars'].some((key) => key in value);
}

function entriesOf(value: unknown): [string, unknown][] {
  return isRecord(value) ? Object.entries(value) : [];
}
