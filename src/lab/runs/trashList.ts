import { basename, dirname } from 'node:path';
import type { DeletedResult } from '../../shared/results/trash';
import { locksIn } from '../basics/folderLock';
import { inSlices } from '../basics/inSlices';
import { nameIn } from './folder';
import { isResult } from './recognise';
import type { ResultKind } from './resultLock';
import { linkTargetOf, trashedIn } from './trashEntries';

type Head = Pick<DeletedResult, 'name' | 'tags' | 'note' | 'pinned' | 'startedAt'>;

/**
 * Lists the results that can be restored from the trash of `parent`.
 *
 * @param readHead reads the result `id` in a folder. If it fails, the result is listed by the name of its folder.
 */
export async function deletedIn(
  parent: string,
  kind: ResultKind,
  readHead: (folder: string, id: string) => Promise<Head>,
): Promise<DeletedResult[]> {
  const found = await inSlices(await trashedIn(parent), async (entry): Promise<DeletedResult | null> => {
    const { undoToken, name: id, deletedMs } = entry;
    const target = await linkTargetOf(entry);
    const folder = target ?? entry.folder;
    if (!isResult(folder, kind, id) || (target === null && (await isUnfinished(folder)))) return null;
    const { name, tags, note, pinned, startedAt } = await readHead(dirname(folder), basename(folder)).catch(
      (): Head => ({ name: nameIn(id), tags: [], note: '', pinned: false, startedAt: null }),
    );
    // A result that has lost its settings is named after its folder, which is now the undo token.
    const ownName = name === nameIn(undoToken) ? nameIn(id) : name;
    const deletedAt = new Date(deletedMs).toISOString();
    return { kind, id, undoToken, name: ownName, tags, note, pinned, startedAt, deletedAt };
  });
  return found.filter((result) => result !== null);
}

/** A running or killed import has a lock in the trash, whereas a deletion removes all locks. */
async function isUnfinished(folder: string): Promise<boolean> {
  return (await locksIn(folder).catch(() => [])).length > 0;
}
