import { LabError } from '../../../shared/basics/errors';
import { SYSTEMS, type SystemId } from '../../../shared/systems';
import { KeysInText, type Assignment } from '../../../shared/systems/keysInText';
import { withoutComments } from '../../../shared/systems/withoutComments';
import { anyHeading, cut, fileHeading } from './captions';
import { checkReading, HOST_COST } from './host';

/** This file finds the timing options of which a paste does not show the value in force. */

/** The values that each such option may have. Null stands for its default. */
export type OpenValues = ReadonlyMap<string, readonly (Assignment | null)[]>;

/** Captures the folder from which a server loads every file, in the order of their names. */
const LOADED_FOLDER = /^(\/etc\/[^/]+\.d\/)[^/]+$/;

/** Returns the values that a text assigns, for each timing option that the text sets. */
export function timingIn(id: SystemId, text: string): Map<string, Assignment[]> {
  const { syntax, timingKeys } = SYSTEMS[id];
  const given = new KeysInText(text, [text], syntax);
  const all = timingKeys.map((key) => [key, given.assignmentsOf(key, false)] as const);
  return new Map(all.filter(([, assignments]) => assignments.length > 0));
}

/**
 * Returns the options that a text sets differently in several places, or less often than it may have servers.
 *
 * @param servers the number of servers that the text's marks imply
 * @param parts the places, within each of which the last value wins
 */
export function openValuesIn(
  id: SystemId,
  text: string,
  servers: number,
  parts = filesIn(text, servers),
): OpenValues {
  checkReading(parts.length * HOST_COST);
  const ofParts = parts.map((part) => timingIn(id, part));
  const open = [...timingIn(id, text)].flatMap(([key, all]) => {
    const last = ofParts.flatMap((part) => part.get(key)?.slice(-1) ?? []);
    // Between an option's names, such as a flag and a variable, the system's own precedence decides.
    const rivals =
      servers > 1 ? [all] : [...Map.groupBy(last, ({ words }) => words.replace(/=.*/, '')).values()];
    const differ = rivals.some((some) => new Set(some.map(({ value }) => value)).size > 1);
    const lacking = servers > 1 && all.length % servers !== 0 ? [null] : [];
    return differ || lacking.length > 0 ? [[key, [...rivals.flat(), ...lacking]] as const] : [];
  });
  return new Map(open);
}

function filesIn(text: string, servers: number): readonly string[] {
  // Without a mark of a server, the text is made of excerpts, and any heading may start another server's.
  const files = cut(text, servers === 0 ? anyHeading : fileHeading);
  const labels = files.flatMap(({ label }) => label || []);
  const folders = new Set(labels.map((label) => LOADED_FOLDER.exec(label)?.[1]));
  const isInLoadOrder = labels.every((label, at) => label > (labels[at - 1] ?? ''));
  const isOneServer = servers === 1 && folders.size === 1 && !folders.has(undefined) && isInLoadOrder;
  return isOneServer ? [text] : files.map((file) => file.text);
}

/** Refuses a timing value in Ansible's `host_vars` beside an inventory or `group_vars`, which stand for further hosts. */
export function checkHostVariables(id: SystemId, text: string): void {
  if (!text.includes('host_vars/')) return;
  const files = cut(text, fileHeading).filter((file) => withoutComments(file.text).trim() !== '');
  const ofHosts = files.filter(({ label }) => label.includes('host_vars/'));
  const [own] = [...timingIn(id, ofHosts.map((file) => file.text).join('\n')).values()].flat();
  if (own === undefined || ofHosts.length === files.length) return;
  throw new LabError(
    'bad-argument',
    `${own.words} in host_vars applies to one server only, and host_vars is not matched with other files. Move the value to that host’s entry in the inventory.`,
  );
}
