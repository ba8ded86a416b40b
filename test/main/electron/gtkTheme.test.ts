import { afterEach, expect, it, vi } from 'vitest';
import { presetGtkTheme } from '../../../src/main/electron/gtkTheme';

const DARK = 'test/fixtures/released/format-8/runs';

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

it.each([
  [DARK, undefined, 'Adwaita:dark'],
  [DARK, 'HighContrast', 'HighContrast'],
  ['missing', undefined, undefined],
])('with the settings of %s and GTK_THEME=%s, GTK alone gets %s', (folder, given, expected) => {
  vi.spyOn(process, 'platform', 'get').mockReturnValue('linux');
  vi.stubEnv('GTK_THEME', given);
  const unset = presetGtkTheme(folder);
  expect(process.env['GTK_THEME']).toBe(expected);
  unset();
  expect(process.env['GTK_THEME']).toBe(given);
});
