/** The names of a node's files, all derived from the path of its write-ahead log. */

export function snapshotPath(walPath: string): string {
  return `${walPath}.snapshot`;
}

/** Where a file's new content is written before it replaces the file. A crash can leave it behind. */
export function temporaryPath(path: string): string {
  return `${path}.next`;
}

/** Every file that a node may have. The log is first: a snapshot is valid without it, a compacted log alone is not. */
export function allPaths(walPath: string): string[] {
  return [walPath, snapshotPath(walPath)].flatMap((path) => [path, temporaryPath(path)]);
}
