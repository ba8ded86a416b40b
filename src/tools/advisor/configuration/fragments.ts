import { groupBy } from '../../../shared/basics/groupBy';
import { cut, fileHeading, withCaptions, type Part } from './captions';
import { stemOf } from './host';
import { activeIn, DATA_FOLDER, NAMES, valuesIn } from './identities';

/** This file decides which files of a paste are fragments: files of one folder, all of which one server loads. */

/**
 * Cuts a text at the names of its files, and keeps the fragments of one server together, under the name of the first.
 * Null if the text has no such fragments.
 */
export function joinedFragments(text: string): Part[] | null {
  const files = cut(text, fileHeading);
  const groups = byFolder(files);
  if (groups.length === files.length) return null;
  const earlier = new Set(groups.slice(0, -1).flatMap((group) => group.map(({ label }) => label)));
  const isRepeated = ({ label }: Part): boolean => earlier.has(label);
  return groups.flatMap((group) => {
    const [first] = group;
    if (first === undefined || group.length === 1) return group;
    // A file that follows only the last of several servers may be meant for all.
    if (group === groups.at(-1) && isRepeated(first) && !group.every(isRepeated)) return group;
    return { ...first, text: group.map((file) => `# ${file.label}\n${file.text}`).join('\n') };
  });
}

/**
 * Sorts the HCL and JSON fragments in one server's paste by name, as the server does, since `grep -r` and `find` list
 * them in any order. Keeps a text that is in that order already, or has several folders of fragments.
 */
export function inLoadOrder(pasted: string): string {
  const text = withCaptions(pasted);
  const files = cut(text, fileHeading);
  const [fragments, another] = byFolder(files).filter(({ length }) => length > 1);
  if (fragments === undefined || another !== undefined) return pasted;
  if (!fragments.every(({ label }) => /\.d\/[^/]+\.(?:hcl|json)$/.test(label))) return pasted;
  const sorted = fragments.toSorted((a, b) => (a.label < b.label ? -1 : 1));
  if (sorted.every((file, at) => file === fragments[at])) return pasted;
  return files
    .map((file) => sorted[fragments.indexOf(file)] ?? file)
    .map((file) => (file.label === '' ? file.text : `# ${file.label}${file.text}`))
    .join('\n');
}

/**
 * Groups separate files into the fragments of each server, in the order of their names, in which a server loads them.
 * Any other file is a group of its own.
 */
export function fragmentsAmong<File extends { readonly name: string; readonly text: string }>(
  files: readonly File[],
): (readonly File[])[] {
  // The root of a path says nothing here: the files may have been collected anywhere.
  const labelOf = ({ name }: File): string => name.replaceAll('\\', '/').replace(/^\/+/, '');
  return [...groupBy(files, (file) => folderOf(labelOf(file))).values()].flatMap((listed) =>
    listed.length > 1 && areFragments(listed.map((file) => ({ label: labelOf(file), text: file.text })))
      ? [listed.toSorted((a, b) => (a.name < b.name ? -1 : 1))]
      : listed.map((file) => [file]),
  );
}

/** Joins the texts of one server's fragments into a paste that is read as such, whatever their files are called. */
export function asOneServer(texts: readonly string[]): string {
  return texts.map((text, at) => `==> conf.d/${at + 1}.conf <==\n${text}`).join('\n');
}

/** Groups the files of a paste that are the fragments of one server. Any other file is a group of its own. */
export function byFolder(files: readonly Part[]): (readonly Part[])[] {
  const listings: Map<string, Part>[] = [];
  for (const [at, file] of files.entries()) {
    const before = files[at - 1]?.label ?? '';
    const listing = listings.at(-1);
    // A path that comes again is that of the next server.
    if (before !== '' && folderOf(before) === folderOf(file.label) && listing?.has(file.label) === false)
      listing.set(file.label, file);
    else listings.push(new Map([[file.label, file]]));
  }
  return listings
    .map((listing) => [...listing.values()])
    .flatMap((listed) =>
      listed.length > 1 && areFragments(listed) ? [listed] : listed.map((file) => [file]),
    );
}

const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1);

/** Whether one server loads all these files of one folder. Files with their own names or data folders are servers. */
function areFragments(files: readonly Pick<Part, 'label' | 'text'>[]): boolean {
  const labels = files.map(({ label }) => label);
  const folder = folderOf(labels[0] ?? '');
  const each = files.map(({ text }) => [activeIn(text)]);
  const values = [...NAMES, DATA_FOLDER].map((pattern) => valuesIn(each, pattern));
  if (values.some(({ length }) => length > 1)) return false;
  if (folder.endsWith('.d/')) return true;
  // Any other folder may be a collection of the files of several hosts, which can all have the same data folder.
  return (
    labels.some((label) => /\.(?:hcl|json)$/i.test(label)) &&
    new Set(labels.map(stemOf)).size === labels.length &&
    each.filter((file) => valuesIn([file], DATA_FOLDER).length > 0).length < 2 &&
    (folder.startsWith('/') || values.some(({ length }) => length > 0))
  );
}
