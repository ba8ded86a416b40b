import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isRecord } from '../../shared/basics/isRecord';

/**
 * Gives the menus and dialogs of Linux the dark theme if the user has chosen it. GTK draws them and ignores `nativeTheme`
 * (electron/electron#28887). GTK reads GTK_THEME once, so call this function before the first `await` of a launch.
 *
 * @returns a function that keeps the variable from programs that the app opens later
 */
export function presetGtkTheme(settingsFolder: string): () => void {
  const isWanted =
    process.platform === 'linux' && process.env['GTK_THEME'] === undefined && isDark(settingsFolder);
  if (isWanted) process.env['GTK_THEME'] = 'Adwaita:dark';
  return () => {
    if (isWanted) delete process.env['GTK_THEME'];
  };
}

function isDark(settingsFolder: string): boolean {
  try {
    const path = join(settingsFolder, 'settings.json');
    const settings: unknown = statSync(path).isFile() && JSON.parse(readFileSync(path, 'utf8'));
    return isRecord(settings) && settings['theme'] === 'dark';
  } catch {
    // The lab reads the same file later, and reports any damage.
    return false;
  }
}
