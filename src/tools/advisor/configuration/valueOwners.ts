import { LabError } from '../../../shared/basics/errors';
import { SYSTEMS, type SystemId } from '../../../shared/systems';
import { KeysInText, type Assignment } from '../../../shared/systems/keysInText';
import { withoutComments } from '../../../shared/systems/withoutComments';
import { anyHeading, cut, fileHeading } from './captions';
import { joinedFragments } from './fragments';
import { checkReading, HOST_COST } from './host';
import { namesOf } from './mixedSettings';
import { sectionsIn, sectionsOf } from './sections';
import { serverMarks } from './serverMarks';

/** This file refuses a paste that does not show which server has a timing value. */

const REMEDY =
  'Put a line such as "# host 1" above all the settings of each server, or provide the settings of one server.';

/** Returns the values that a text assigns, for each timing option that the text sets. */
export function timingIn(id: SystemId, text: string): Map<string, Assignment[]> {
  const { syntax, timingKeys } = SYSTEMS[id];
  const given = new KeysInText(text, [text], syntax);
  const all = timingKeys.map((key) => [key, given.assignmentsOf(key, false)] as const);
  return new Map(all.filter(([, assignments]) => assignments.length > 0));
}

/** Refuses servers that could not be told apart, unless each timing value is there for all of them. */
export function checkAllAlike(id: SystemId, text: string, count: number, names: readonly string[]): void {
  for (const assignments of timingIn(id, text).values()) {
    if (assignments.length % count === 0 && new Set(assignments.map(({ value }) => value)).size === 1)
      continue;
    const named = names.length > 1 ? ` (${namesOf(names.map((name) => ({ name })))})` : '';
    throw new LabError(
      'bad-argument',
      `This text configures several servers${named}, and does not show which of them have ${assignments[0]?.words ?? ''}. ${REMEDY}`,
    );
  }
}

/** Refuses a parsed file in which only some servers have a timing value beside their name, as in a list of members. */
export function checkListedMembers(id: SystemId, text: string, trees: readonly unknown[]): void {
  const entries = trees.every(Array.isArray)
    ? trees.flat().map((item) => sectionsOf(item).join('\n'))
    : sectionsIn(text, 0, trees);
  const members = entries.filter((entry) => serverMarks(entry).name !== undefined).join('\n');
  const { names } = serverMarks(members);
  if (names.length > 1) checkAllAlike(id, members, names.length, names);
}

/**
 * Refuses different values of one option in several files, or under headings whose sections differ only in numbers. The
 * fragments of one server, and the files of a `.d` directory, override each other.
 */
export function checkFilesAgree(id: SystemId, text: string): void {
  const sections = cut(text, anyHeading).filter((section) => section.text.trim() !== '');
  const areParallel = new Set(sections.map((section) => section.text.replaceAll(/[\d\s]/g, ''))).size === 1;
  const files = areParallel ? sections : (joinedFragments(text) ?? cut(text, fileHeading));
  checkReading(files.length * HOST_COST);
  const seen = new Map<string, Assignment>();
  for (const file of files.filter(({ label }) => label !== '' && !label.includes('.d/'))) {
    for (const last of [...timingIn(id, file.text).values()].flatMap((all) => all.slice(-1))) {
      const option = last.words.replace(/=.*/, '');
      const earlier = seen.get(option) ?? last;
      seen.set(option, last);
      if (earlier.value === last.value) continue;
      throw new LabError(
        'bad-argument',
        `One part of this text sets ${earlier.words} and another ${last.words}, and they may belong to different servers. ${REMEDY}`,
      );
    }
  }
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
