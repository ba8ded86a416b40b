export function snapshotPath(walPath: string): string {
  return `${walPath}.snapshot`;
}

/** Returns the path where a file's new content is written before the rename. A crash can leave that file behind. */
export function temporaryPath(path: string): string {
  return `${path}.next`;
}

/** Returns all paths that a node may use, in safe deletion order: a compacted log is invalid without its snapshot. */
export function allPaths(walPath: string): string[] {
  return [walPath, snapshotPath(walPath)].flatMap((path) => [path, temporaryPath(path)]);
}
