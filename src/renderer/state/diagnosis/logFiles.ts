import { MAX_LOG_FILES, tooMany } from '../../../shared/basics/limits';
import { CHUNK_BYTES } from '../../../shared/contract/diagnosing';

/** A file that the user added. The browser reads it from disk when a chunk is needed. */
export interface LogFile {
  /** Display name, unique among the added files. For a file from a folder, its relative path. */
  readonly name: string;
  readonly file: File;
}

export function chosenFiles(files: Iterable<File>): LogFile[] {
  return Array.from(files, (file) => ({ name: file.webkitRelativePath || file.name, file }));
}

/**
 * Collects dropped files, descending into folders. Call during the drop event: the browser then clears the transfer.
 */
export async function droppedFiles(transfer: DataTransfer): Promise<LogFile[]> {
  const dropped = [...transfer.items].map((item) => ({
    entry: item.webkitGetAsEntry(),
    file: item.getAsFile(),
  }));
  const files: LogFile[] = [];
  for (const { entry, file } of dropped) {
    if (entry?.isDirectory === true) await addEntry(entry, files);
    else if (file !== null) files.push({ name: file.name, file });
  }
  return files;
}

const isFolder = (entry: FileSystemEntry): entry is FileSystemDirectoryEntry => entry.isDirectory;
const isFile = (entry: FileSystemEntry): entry is FileSystemFileEntry => entry.isFile;

async function addEntry(entry: FileSystemEntry, files: LogFile[]): Promise<void> {
  if (isFile(entry)) {
    const file = await new Promise<File>((resolve, reject) => {
      entry.file(resolve, reject);
    });
    checkCount(files.push({ name: entry.fullPath.slice(1), file }));
  } else if (isFolder(entry)) {
    const reader = entry.createReader();
    // `readEntries` returns a folder's entries in batches, and an empty batch at the end.
    for (;;) {
      const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => {
        reader.readEntries(resolve, reject);
      });
      if (batch.length === 0) return;
      for (const child of batch) await addEntry(child, files);
    }
  }
}

/**
 * Appends files to the list, skipping duplicates. A different file with the same name gets a number, because members'
 * logs often share a name.
 *
 * @throws LimitError if there would be more than `MAX_LOG_FILES` files
 */
export function withFiles(present: readonly LogFile[], added: readonly LogFile[]): LogFile[] {
  const known = new Set(present.map(identityOf));
  const fresh = added.filter((one) => !known.has(identityOf(one)));
  checkCount(present.length + fresh.length);
  const names = new Set(present.map(({ name }) => name));
  const named = fresh
    .toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
    .map(({ name, file }) => {
      let unique = name;
      for (let n = 2; names.has(unique); n++) unique = name.replace(/(?<=[^/])(?=\.[^/]*$)|$/, ` (${n})`);
      names.add(unique);
      return { name: unique, file };
    });
  return [...present, ...named];
}

function identityOf({ file }: LogFile): string {
  return `${file.lastModified} ${file.size} ${file.name}`;
}

function checkCount(count: number): void {
  if (count > MAX_LOG_FILES) throw tooMany('The selection', MAX_LOG_FILES, 'files');
}

/** Returns a function that reads a file chunk as base64 and prefetches the next chunk while the lab is busy. */
export function chunkReader(): (from: LogFile, offset: number) => Promise<string> {
  let ahead: { readonly from: LogFile; readonly offset: number; readonly chunk: Promise<string> } | null =
    null;
  return (from, offset) => {
    const chunk = ahead?.from === from && ahead.offset === offset ? ahead.chunk : base64Chunk(from, offset);
    const next = offset + CHUNK_BYTES;
    ahead = next < from.file.size ? { from, offset: next, chunk: base64Chunk(from, next) } : null;
    // A prefetch error is reported only if the lab requests that chunk.
    ahead?.chunk.catch(() => undefined);
    return chunk;
  };
}

/** Reads one chunk of a file as base64. Rejects with a message for the user if the file cannot be read. */
async function base64Chunk({ name, file }: LogFile, offset: number): Promise<string> {
  try {
    return new Uint8Array(await file.slice(offset, offset + CHUNK_BYTES).arrayBuffer()).toBase64();
  } catch (cause) {
    throw new Error(
      `${name} cannot be read: you may lack permission, or it has changed since it was added. Remove it, and add a copy.`,
      { cause },
    );
  }
}
