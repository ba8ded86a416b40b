import { isAnonymous, UUID, type AliasGroup } from './aliases';
import { namesInPath, namesInSource } from './streamNames';
import type { Part } from './writers';

const ADDRESS = /:\d+$/;
const GENERATED_ID = /^(?:[\da-f]{4}|[\da-f]{14,16})$/;

/**
 * Chooses a display name for each member: its logged name, else its host or pod, else its file name, else its ID or
 * address. A name that several members share is skipped.
 */
export function namesOf(partsByGroup: ReadonlyMap<AliasGroup, readonly Part[]>): Map<AliasGroup, string> {
  const choices = [...partsByGroup].map(([group, parts]) => {
    const own = parts.find(({ isShared }) => !isShared)?.stream;
    const logged = group.aliases.filter((alias) => !isAnonymous(alias));
    const plain = logged.find((alias) => ![UUID, ADDRESS, GENERATED_ID].some((kind) => kind.test(alias)));
    const isAmongOthers = [...partsByGroup.values()].some((others) => others !== parts && others.length > 0);
    const files = own !== undefined && (isAmongOthers || logged.length === 0) ? namesInPath(own.file) : [];
    const source = own === undefined || own.source === '' ? [] : [...namesInSource(own.source)];
    const fallback = logged.find((alias) => !UUID.test(alias)) ?? group.aliases[0]?.replace('\0', '');
    const names = [group.name ?? undefined, plain, ...source, ...files, fallback];
    return { group, names: names.filter((name) => name !== undefined) };
  });
  return new Map(
    choices.map(({ group, names }) => {
      const isOwn = (name: string): boolean =>
        choices.every((other) => other.group === group || !other.names.includes(name));
      return [group, group.name ?? names.find(isOwn) ?? names.at(-1) ?? ''];
    }),
  );
}
