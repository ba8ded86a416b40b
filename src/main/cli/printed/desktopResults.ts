import { resolve } from 'node:path';
import { shellLine } from '../../../lab/report/measureCommand';
import { desktopRunsFolders } from '../../../service/preferences/desktopFile';
import { userDataFolder } from '../../../service/preferences/userDataFolder';
import { note } from '../../../terminal/io/output';

/** Follows an empty list with the command that lists the desktop app's results, if the app has any elsewhere. */
export async function pointToDesktopResults(
  command: 'runs' | 'sweeps',
  listedFolder: string,
  hasResults: (runsFolder: string) => Promise<boolean>,
): Promise<void> {
  for (const folder of await desktopRunsFolders(userDataFolder())) {
    if (folder === resolve(listedFolder) || !(await hasResults(folder).catch(() => false))) continue;
    note(
      `The desktop app has ${command} in another folder. To list them, add: ${shellLine(['--runs', folder])}`,
    );
  }
}
