import { afterEach, expect, it, vi } from 'vitest';
import type { mockElectron } from './mockElectron';
import { messageBoxKeys } from './platformRules.mjs';

vi.mock('electron', async () => (await import('./mockElectron')).mockElectron());

const electron = (await import('electron')) as unknown as ReturnType<typeof mockElectron>;
const { ask } = await import('../../../src/main/electron/dialogs');

afterEach(() => vi.restoreAllMocks());

it.each([
  ['darwin', ['Keep', 'Replace'], { enter: 'Keep' }],
  ['darwin', ['Replace', 'Keep'], { enter: 'Keep' }],
  ['win32', ['Keep', 'Replace'], { enter: 'Keep', escape: 'Keep' }],
  ['linux', ['Replace', 'Keep'], { enter: 'Keep', escape: 'Keep' }],
] as const)(
  'on %s, keys and a dismissal choose only the safe button of %j',
  async (platform, buttons, keys) => {
    vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
    expect(await ask({ message: 'Replace the file?', buttons, safe: 'Keep' })).toBe('Keep');
    expect(messageBoxKeys(electron.dialog.showMessageBox.mock.lastCall![0])).toEqual(keys);
  },
);
