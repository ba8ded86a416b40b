const PREFIX = '--code-cache=';

/** The argument that makes a node keep its V8 code cache in `folder` instead of beside its program. */
export function codeCacheArgument(folder: string): string {
  return PREFIX + folder;
}

export function codeCacheFolderIn(argv: readonly string[]): string | undefined {
  return argv.find((word) => word.startsWith(PREFIX))?.slice(PREFIX.length);
}
