import type { SystemId } from '../../../shared/systems';
import { isLogLine } from '../../../shared/systems/logLines';
import { withoutComments } from '../../../shared/systems/withoutComments';
import { boundariesFor, cut, SCRIPT_BOUNDARIES, withCaptions, type Part } from './captions';
import { checkReading, HOST_COST, type Host } from './host';
import { hostsIn } from './hosts';
import { checkHostVariables, openValuesIn, timingIn, type OpenValues } from './openValues';
import { asTyped, repaired, unindented } from './pastedText';
import { programsIn } from './script';
import { sectionsIn, sectionsOf, treesIn } from './sections';
import { serverMarks, type ServerMarks } from './serverMarks';

/** This file splits a paste of several servers' files into hosts. */

interface File extends Part, ServerMarks {
  readonly setsTiming: boolean;
}

type ServerFiles = [File, ...File[]];

/** Matches the name of a file that applies to every server, even if the paste does not show a server loading it. */
const FOR_ALL_HOSTS = /(?<![a-z])(?:common|shared)(?![a-z])/i;
/** Matches the options of a file that tell a server from a client. */
const ROLE =
  /(?<![\w.-])(?:server|client)"?\s*[=:{][\s{]*(?:"?enabled"?\s*[=:]\s*)?(?:true|false)|process[._]roles.*/gi;

interface Paste {
  /** Empty for a paste that describes one server, or does not tell its servers apart. */
  readonly hosts: readonly Host[];
  readonly open?: OpenValues;
  /** The most servers that the marks in a paste with open values may stand for. */
  readonly count?: number;
}

/**
 * Lists the hosts that a paste of one or more files names, or else the values that it leaves open.
 *
 * @param trees the repaired paste as parsed by `treesIn`
 * @throws LabError `bad-argument` for Ansible's variables of one host
 */
export function hostsInPaste(id: SystemId, pasted: string, trees: readonly unknown[] | null): Paste {
  const listed = hostsIn(repaired(pasted), trees);
  const text = withCaptions(unindented(asTyped(pasted)));
  checkHostVariables(id, text);
  const isScript = trees === null && listed.some(({ command }) => command !== undefined);
  const isParsed = trees !== null && !repeatsDocuments(text, trees);
  if (listed.length > 0 && (isParsed || (trees === null && !isScript))) return { hosts: listed };

  const whole = serverMarks(text);
  // A script that starts servers in the background runs them all in one shell, whatever its comments say.
  const boundaries = isScript && /(?<!&)& ?$/m.test(text) ? SCRIPT_BOUNDARIES : boundariesFor(whole.names);
  let count = whole.count;
  for (const boundary of boundaries) {
    const files = filesOf(id, cut(text, boundary));
    const servers = byServer(serverFiles(files, whole));
    count = Math.max(count, servers.length);
    const hosts = hostsOf(id, servers, files);
    const fewest = servers.every(([{ isPlain }]) => isPlain) ? whole.names.length : whole.count;
    if (hosts !== null && hosts.length >= fewest) return { hosts };
    // A finer boundary would only hide the file whose owner is unknown.
    if (servers.length >= Math.max(2, whole.count)) break;
  }
  if (isScript && !sharesUnitValues(id, listed)) return { hosts: listed };
  // A single parsed file may list its servers' names apart from the values that they share.
  const isOneFile = isParsed && trees.length === 1 && count === whole.count;
  const open = isOneFile ? openInFile(id, text, trees) : openValuesIn(id, text, count);
  return { hosts: listed, open, count };
}

/** Finds the open values in a parsed file, in which only some members of a list may have a value beside their name. */
function openInFile(id: SystemId, text: string, trees: readonly unknown[]): OpenValues {
  const entries = trees.every(Array.isArray)
    ? trees.flat().map((item) => sectionsOf(item).join('\n'))
    : sectionsIn(text, 0, trees);
  const members = entries.filter((entry) => serverMarks(entry).name !== undefined).join('\n');
  const ofMembers = openValuesIn(id, members, serverMarks(members).names.length, []);
  return new Map([...openValuesIn(id, entries.join('\n'), 1, entries), ...ofMembers]);
}

/** Whether YAML holds several files in a way in which parsing keeps only the last. */
function repeatsDocuments(text: string, trees: readonly unknown[]): boolean {
  const repeats = (part: string, pattern: RegExp): boolean => {
    const keys = part.match(pattern) ?? [];
    return new Set(keys).size < keys.length;
  };
  const documents = trees.length > 1 ? text.split(/^---/m) : [text];
  return repeats(text, /^services:/gm) || documents.some((document) => repeats(document, /^[\w-]+:/gm));
}

/** Describes the parts of a cut. Returns none if the cut leaves the text whole, or goes through a block. */
function filesOf(id: SystemId, parts: readonly Part[]): File[] {
  if (parts.length < 2) return [];
  checkReading(parts.length * HOST_COST);
  const isClosed = (text: string): boolean => text.split('{').length === text.split('}').length;
  if (!parts.every(({ text }) => isClosed(withoutComments(text)))) return [];
  return parts.map((part) => ({
    ...part,
    ...serverMarks(part.text),
    setsTiming: timingIn(id, part.text).size > 0,
  }));
}

/**
 * Picks the files that each stand for a server: those that name one, and their like. Without different names, these are
 * the files that set a timing option, and their like.
 */
function serverFiles(files: readonly File[], whole: ServerMarks): readonly File[] {
  const traitsOf = ({ shapes, kinds }: File): readonly string[] => [...shapes, ...kinds];
  // A log without the options does not show that its server has the defaults.
  const telling = files
    .filter(({ name, label }) => name !== undefined || !FOR_ALL_HOSTS.test(label))
    .filter(({ setsTiming, text }) => setsTiming || !text.split('\n').some(isLogLine));
  const like = (seeds: readonly File[]): File[] => {
    const wanted = new Set(seeds.flatMap(traitsOf));
    return telling.filter((file) => traitsOf(file).some((trait) => wanted.has(trait)));
  };
  if (whole.names.length > 1) return like(telling.filter(({ name }) => name !== undefined));
  const seed = telling.find((file) => file.setsTiming && like([file]).length > 1);
  const servers = seed === undefined ? [] : like(like([seed]));
  // Headings that follow a server's own options are sections of that server's file.
  const [first] = files;
  return first !== undefined && first.count > 0 && !servers.includes(first) ? [] : servers;
}

/** Returns null unless the servers' files are several, and each timing value in the other files has a known owner. */
function hostsOf(id: SystemId, groups: readonly ServerFiles[], files: readonly File[]): Host[] | null {
  if (groups.length < 2) return null;
  const servers = groups.flat();
  const isServer = new Set(servers);
  const others = files.filter((file) => !isServer.has(file));
  checkReading(servers.length * others.reduce((sum, { text }) => sum + text.length, 0));
  const loads = (server: File, { label }: File): boolean =>
    FOR_ALL_HOSTS.test(label) ||
    (label.includes('/') &&
      server.text.split(/=-?|[\s"']/).includes(label) &&
      others.filter((other) => other.label === label).length === 1);
  if (others.some((other) => other.setsTiming && !servers.some((server) => loads(server, other))))
    return null;

  const hasOwnLabels = new Set(groups.map(([{ label }]) => label)).size === groups.length;
  const hasOwnNames = new Set(groups.map(([{ name }]) => name)).size === groups.length;
  const hosts = groups.map((group, at) => {
    const [{ name, label }] = group;
    const shared = others
      .filter((other) => !other.setsTiming || group.some((server) => loads(server, other)))
      .map(({ text }) => text);
    const shown = (hasOwnNames && name) || (hasOwnLabels && label) || `server ${at + 1}`;
    return hostsOfServer(id, group, shown, shared);
  });
  return hosts.some(({ length }) => length === 0) ? null : hosts.flat();
}

/** Groups the files that give one name, such as a unit and its environment file, unless their captions differ by host. */
function byServer(files: readonly File[]): ServerFiles[] {
  const groups: ServerFiles[] = [];
  for (const file of files) {
    const isSameServer = ({ name, label, shapes }: File): boolean =>
      name !== undefined && name === file.name && (label === file.label || shapes[0] !== file.shapes[0]);
    if (groups.find(([first]) => isSameServer(first))?.push(file) === undefined) groups.push([file]);
  }
  return groups;
}

/** Reads one server's files as if they were given alone. Returns no host if they still hold several servers. */
function hostsOfServer(
  id: SystemId,
  files: readonly File[],
  name: string,
  shared: readonly string[],
): Host[] {
  const text = repaired(files.map((file) => file.text).join('\n'));
  const active = withoutComments(text).replaceAll('\\\n', ' ');
  const unitCommand = active.match(/(?<=^[ \t]{0,20}ExecStart=).+/gm)?.join(' ');
  const trees = treesIn(text);
  const listed = unitCommand === undefined ? hostsIn(text, trees) : [];
  const isOneList = listed.length > 0 && trees !== null && !repeatsDocuments(text, trees);
  if (files.some(hasForeignDropIn)) return [];
  const isOpen = ({ count, isPlain, text: own, fewest }: File): boolean =>
    count > 1 && (!isPlain || openValuesIn(id, own, Math.max(1, fewest)).size > 0);
  if (!isOneList && files.some((file) => file.names.length > 1 || isOpen(file))) return [];
  if (listed.length > 0) {
    return listed.map((host) => ({
      ...host,
      name: listed.length > 1 ? `${host.name} (${name})` : name,
      shared: [...host.shared, ...shared],
    }));
  }
  const kinds =
    unitCommand === undefined
      ? files.flatMap(({ label }) => label.match(/[a-z][a-z\d]*/g) ?? [])
      : programsIn(unitCommand.replaceAll(/\.sh\b/g, ''));
  return [
    {
      name,
      ...(unitCommand === undefined && { form: 'file' }),
      kinds,
      command: [unitCommand, ...(active.match(ROLE) ?? [])].join(' '),
      layers: [sectionsIn(text, 0, trees)],
      shared,
    },
  ];
}

function hasForeignDropIn({ label, text }: File): boolean {
  const units = text.match(/(?<=\/)[\w@.-]{1,100}\.service(?=\.d\/)/g) ?? [];
  return label.endsWith('.service') && units.some((unit) => !label.endsWith(unit));
}

/** Whether commands that are lines of units or environment files, not of a script, would share a timing value. */
function sharesUnitValues(id: SystemId, commands: readonly Host[]): boolean {
  return commands.some(
    ({ command = '', shared }) =>
      /^(?:ExecStart=|\w+=["'][^"']*--name)/.test(command) && timingIn(id, shared.join('\n')).size > 0,
  );
}
