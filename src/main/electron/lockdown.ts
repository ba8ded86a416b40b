import { app, session, shell, type WebContents } from 'electron';

/** Hosts whose links the window may open in the user's browser. */
const EXTERNAL_HOSTS: ReadonlySet<string> = new Set([
  'raft.github.io',
  'decentralizedthoughts.github.io',
  'github.com',
  'learn.microsoft.com',
  'web.stanford.edu',
  'www.usenix.org',
]);

/** The only permission granted to pages: writing text to the clipboard, for copy buttons. Reading is denied. */
const ALLOWED = 'clipboard-sanitized-write';

/** Denies pages new windows, webviews, navigation away from `origin`, and all permissions but clipboard writes. */
export function setupLockdown(origin: string): void {
  session.defaultSession.setPermissionRequestHandler((_contents, permission, answer) => {
    answer(permission === ALLOWED);
  });
  session.defaultSession.setPermissionCheckHandler((_contents, permission) => permission === ALLOWED);
  session.defaultSession.setDevicePermissionHandler(() => false);
  app.on('web-contents-created', (_event, contents) => {
    lockDown(contents, origin);
  });
}

function lockDown(contents: WebContents, origin: string): void {
  contents.setWindowOpenHandler(({ url }) => {
    if (isAllowedOutside(url)) void shell.openExternal(url);
    return { action: 'deny' };
  });
  contents.on('will-navigate', (event) => {
    if (!event.url.startsWith(`${origin}/`)) event.preventDefault();
  });
  contents.on('will-redirect', (event) => {
    event.preventDefault();
  });
  contents.on('will-attach-webview', (event) => {
    event.preventDefault();
  });
}

export function isAllowedOutside(address: string): boolean {
  if (!URL.canParse(address)) return false;
  const { protocol, hostname, port, username } = new URL(address);
  return protocol === 'https:' && EXTERNAL_HOSTS.has(hostname) && port === '' && username === '';
}
