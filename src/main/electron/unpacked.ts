/**
 * Maps a path inside `app.asar` to `app.asar.unpacked`, where an installed app keeps the files that other processes
 * start, because only Electron can read the archive. Other paths are returned unchanged.
 */
export function unpacked(path: string): string {
  return path.replace(/([\\/]app\.asar)(?=[\\/])/, '$1.unpacked');
}
