import { afterEach, expect, it, vi } from 'vitest';
import { createWindow } from '../../../src/main/electron/window';

vi.mock('electron', async () => (await import('./mockElectron')).mockElectron());

afterEach(() => vi.restoreAllMocks());

// Under Playwright, a real window keeps the keyboard in any case, so test/desktop cannot show this fault.
it('a restored window takes the keyboard on Linux', () => {
  vi.spyOn(process, 'platform', 'get').mockReturnValue('linux');
  const window = createWindow('/preload.cjs', { state: {}, update: vi.fn() }, { write: vi.fn() });
  window.minimize();
  window.restore();
  expect(window.isFocused()).toBe(true);
});
