import { lstatSync, readdirSync, type Dirent } from 'node:fs';
import { basename, join } from 'node:path';
import { isLockName } from '../basics/folderLock';
import { readStoredStart } from '../basics/inputFile';
import { isDataFolderName, NODES_FOLDER } from '../cluster/dataFolder';
import { CELLS_FOLDER, REPORT_FILE } from './folder';
import { isSystemError } from './fileCalls';
import { isLabName, isResult, storedFileTest } from './recognise';
import type { ResultKind } from './resultLock';
import { STAGED_HEADER, STAGED_NAME } from './stagedRuns';
import { TRACES_FILE } from './traces';
import { PART_NAME } from './wholeFile';

const READ_BYTES = 4096;
/** The files in which Finder, Explorer and Dolphin keep a folder's view, thumbnails and attributes. */
const FILE_MANAGER_NAME = /^(?:\.DS_Store|\._.+|Thumbs\.db|desktop\.ini|\.directory)$/i;

/** Whether a file manager wrote this entry. It is neither the lab's nor the user's, and goes with its folder. */
export function isFolderMetadata(entry: Dirent): boolean {
  return entry.isFile() && FILE_MANAGER_NAME.test(entry.name);
}

/** A folder's content by author. Paths are relative to the folder, and `''` is the folder itself. */
export interface Contents {
  /** The files that the lab stored. */
  readonly own: string[];
  /** The folders that the lab created, each after its subfolders. */
  readonly folders: string[];
  /** All other files and folders, including exports that the user saved here, except the folders' metadata. */
  readonly others: string[];
}

/**
 * Sorts the content of what may be a run or sweep. Never follows a link: a link to a result counts as one file.
 *
 * @param name the folder's name before it was moved to the trash
 * @throws the file system's error
 */
export function contentsOf(root: string, kind: ResultKind, name = basename(root)): Contents {
  const contents: Contents = { own: [], folders: [], others: [] };

  /** @param take records an entry as the lab's, or returns false */
  function visit(folder: string, take: (entry: Dirent, path: string) => boolean): true {
    for (const entry of entriesOf(join(root, folder))) {
      const path = join(folder, entry.name);
      if (!isFolderMetadata(entry) && !take(entry, path)) contents.others.push(path);
    }
    contents.folders.push(folder);
    return true;
  }

  function takeWhole(entry: Dirent, path: string): true {
    if (entry.isDirectory()) return visit(path, takeWhole);
    contents.own.push(path);
    return true;
  }

  function takeNodeData(entry: Dirent, path: string): boolean {
    return isDataFolderName(entry.name) && takeWhole(entry, path);
  }

  function takeCell(entry: Dirent, path: string): boolean {
    const isCell = entry.isDirectory() && isLabName(entry.name);
    return isCell && takeResult(path, 'run', entry.name);
  }

  function takeResult(folder: string, asKind: ResultKind, folderName: string): boolean {
    const isRecognised = isResult(join(root, folder), asKind, folderName);
    // A killed import leaves only temporary files, and a cell that was stopped early only traces.
    if (!isRecognised && !isLabName(folderName)) return false;
    const isStored = storedFileTest(join(root, folder), asKind, folderName);
    return visit(folder, (entry, path) => {
      if (entry.isDirectory()) {
        if (!isRecognised) return false;
        if (entry.name === NODES_FOLDER) return visit(path, takeNodeData);
        return asKind === 'sweep' && entry.name === CELLS_FOLDER && visit(path, takeCell);
      }
      const file = join(root, path);
      const isOwn =
        isTemporary(file) ||
        (isRecognised
          ? isStored(entry.name) || isReport(file)
          : entry.name === TRACES_FILE && isStored(entry.name));
      return isOwn && takeWhole(entry, path);
    });
  }

  if (!lstatSync(root).isDirectory()) contents[isResult(root, kind, name) ? 'own' : 'others'].push('');
  else if (!takeResult('', kind, name)) contents.others.push('');
  return contents;
}

/** A folder that has vanished is empty: the guard of a killed lab may be removing its node data meanwhile. */
function entriesOf(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch (error) {
    if (isSystemError(error, 'ENOENT')) return [];
    throw error;
  }
}

function isTemporary(path: string): boolean {
  const name = basename(path);
  if (STAGED_NAME.test(name)) return startOf(path).startsWith(STAGED_HEADER);
  return isLockName(name) || PART_NAME.test(name);
}

function isReport(path: string): boolean {
  return basename(path) === REPORT_FILE && startOf(path).includes('· Raft Lab</title>');
}

function startOf(path: string): string {
  try {
    return readStoredStart(path, READ_BYTES)?.text ?? '';
  } catch {
    return '';
  }
}
