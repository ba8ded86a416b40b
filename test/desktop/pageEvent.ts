import type { Change } from './appFolder';

/** A change of `main/index.js` that runs `code`, with `window` in scope, at an event of the window's page. */
export function atPageEvent(event: string, code: string): Change {
  return (text) => `${text}
    import { app as appUnderTest } from 'electron';
    appUnderTest.on('browser-window-created', (_event, window) => {
      window.webContents.once('${event}', () => globalThis.setImmediate(() => { ${code} }));
    });`;
}
