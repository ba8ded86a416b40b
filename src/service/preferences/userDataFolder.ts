import { homedir } from 'node:os';
import { join } from 'node:path';

/** Returns the folder that Electron gives the desktop app as `userData`, for programs that run without Electron. */
export function userDataFolder(platform = process.platform, env = process.env, home = homedir()): string {
  if (platform === 'win32') return join(env['APPDATA'] ?? join(home, 'AppData', 'Roaming'), 'raft-lab');
  if (platform === 'darwin') return join(home, 'Library/Application Support', 'raft-lab');
  const given = env['XDG_CONFIG_HOME'] ?? '';
  return join(given === '' ? join(home, '.config') : given, 'raft-lab');
}

export const ownRunsFolder = (userData: string): string => join(userData, 'runs');
