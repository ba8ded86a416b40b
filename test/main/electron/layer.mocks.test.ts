import { readdirSync, readFileSync } from 'node:fs';
import { EventEmitter, once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { FileOffers } from '../../../src/service/windows/fileOffers';
import { APP_ORIGIN, ipcChannel } from '../../../src/shared/contract/bridge';
import { WORK_AREA } from './platformRules.mjs';
import { FakeLab } from '../../service/fakeLab';
import type { mockElectron, MockPort, MockProcess } from './mockElectron';

vi.mock('electron', async () => (await import('./mockElectron')).mockElectron());

const electron = (await import('electron')) as unknown as ReturnType<typeof mockElectron>;
const { setupAppScheme } = await import('../../../src/main/electron/appScheme');
const { setupConnections } = await import('../../../src/main/electron/connections');
const { setupLifecycle } = await import('../../../src/main/electron/lifecycle');
const { isAllowedOutside, setupLockdown } = await import('../../../src/main/electron/lockdown');
const { createWindow, loadPage } = await import('../../../src/main/electron/window');
const { listStaticFiles } = await import('../../../src/service/windows/staticFiles');
const { utilitySpawner } = await import('../../../src/main/electron/utilitySpawner');

const log = { path: '/logs/raft-lab.log', write: vi.fn<(text: string) => void>() };
const browser = { isInUse: false, open: () => Promise.resolve() };

beforeEach(() => {
  electron.app.removeAllListeners();
  electron.ipcMain.removeAllListeners();
  electron.session.defaultSession.removeAllListeners();
  vi.clearAllMocks();
});

/** A page asks for its line to the lab; gives the port that it gets, or null. */
function ask(frame: { origin: string; parent: unknown } | null, id = 1): MockPort | null {
  let port: MockPort | null = null;
  const sender = {
    id,
    postMessage: (channel: string, _message: unknown, [given]: [MockPort]) => {
      expect(channel).toBe(ipcChannel.port);
      port = given;
    },
  };
  electron.ipcMain.emit(ipcChannel.connect, { sender, senderFrame: frame });
  return port;
}

describe('a connection to the lab', () => {
  it('is granted to the main frame of the app’s own page', async () => {
    const lab = new FakeLab();
    void setupConnections(lab, APP_ORIGIN);
    const port = ask({ origin: APP_ORIGIN, parent: null });
    expect(lab.windows.size).toBe(1);
    const answered = once(port!, 'message');
    port!.postMessage('{"t":"q","i":"1","m":"act","a":[{"type":"heal"}]}');
    await answered;
    expect(lab.acts).toEqual([{ type: 'heal' }]);
  });

  it.each<[string, { origin: string; parent: unknown } | null]>([
    ['a page of the web', { origin: 'https://evil.example', parent: null }],
    ['another host of our scheme', { origin: 'app://other', parent: null }],
    ['an origin that only begins like ours', { origin: `${APP_ORIGIN}.evil.example`, parent: null }],
    ['a file', { origin: 'file://', parent: null }],
    ['an opaque origin', { origin: 'null', parent: null }],
    ['a frame inside our page', { origin: APP_ORIGIN, parent: {} }],
    ['a frame that has gone', null],
  ])('is refused to %s', (_who, frame) => {
    const lab = new FakeLab();
    void setupConnections(lab, APP_ORIGIN);
    expect(ask(frame)).toBeNull();
    expect(lab.windows.size).toBe(0);
  });

  it('is granted only to the development server’s page, if there is one', () => {
    void setupConnections(new FakeLab(), 'http://localhost:5173');
    expect(ask({ origin: 'http://localhost:5174', parent: null })).toBeNull();
    expect(ask({ origin: 'http://localhost:5173', parent: null })).not.toBeNull();
  });

  it('replaces the one that the same window had before it was reloaded', () => {
    const lab = new FakeLab();
    void setupConnections(lab, APP_ORIGIN);
    ask({ origin: APP_ORIGIN, parent: null });
    ask({ origin: APP_ORIGIN, parent: null });
    expect(lab.windows.size).toBe(1);
    ask({ origin: APP_ORIGIN, parent: null }, 2);
    expect(lab.windows.size).toBe(2);
  });

  it('ends with its window', () => {
    const lab = new FakeLab();
    void setupConnections(lab, APP_ORIGIN);
    ask({ origin: APP_ORIGIN, parent: null })!.close();
    expect(lab.windows.size).toBe(0);
  });
});

describe('app://', () => {
  it('serves the built window under a strict policy, and nothing outside it', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'raft-lab-scheme-'));
    await writeFile(join(folder, 'index.html'), '<title>Raft Lab</title>');
    setupAppScheme(await listStaticFiles(folder));
    const [scheme, answer] = electron.protocol.handle.mock.calls[0]!;
    expect(scheme).toBe('app');
    // A Request knows only web addresses: what counts here is that it has a url and a method.
    const get = (url: string, method = 'GET') => answer({ url, method } as Request);
    const page = await get('app://lab/?a=1#b');
    expect(await page.text()).toBe('<title>Raft Lab</title>');
    expect(page.headers.get('content-security-policy')).toContain("default-src 'self'");
    for (const url of [
      'app://other/',
      'app://lab/../package.json',
      'app://lab/%2e%2e/package.json',
      'app://lab/missing.js',
      'app://lab.evil/index.html',
    ]) {
      expect((await get(url)).status).toBe(404);
    }
    expect((await get('app://lab/', 'POST')).status).toBe(404);
    await rm(folder, { recursive: true });
  });
});

describe('lockdown', () => {
  function contents() {
    const emitter = Object.assign(new EventEmitter(), { setWindowOpenHandler: vi.fn() });
    electron.app.emit('web-contents-created', {}, emitter);
    return emitter;
  }

  it('lets the page write to the clipboard, which copy buttons need, and denies every other permission', () => {
    setupLockdown(APP_ORIGIN);
    const { defaultSession } = electron.session;
    const asked = ['clipboard-sanitized-write', 'clipboard-read', 'media', 'notifications', 'openExternal'];
    const [request] = defaultSession.setPermissionRequestHandler.mock.calls[0] as [
      (contents: unknown, permission: string, answer: (allowed: boolean) => void) => void,
    ];
    const answers = asked.map((permission) => {
      const answer = vi.fn();
      request({}, permission, answer);
      return answer.mock.calls;
    });
    expect(answers).toEqual([[[true]], [[false]], [[false]], [[false]], [[false]]]);
    const [check] = defaultSession.setPermissionCheckHandler.mock.calls[0] as [
      (contents: unknown, permission: string) => boolean,
    ];
    expect(asked.filter((permission) => check({}, permission))).toEqual(['clipboard-sanitized-write']);
    const [device] = defaultSession.setDevicePermissionHandler.mock.calls[0] as [() => boolean];
    expect(device()).toBe(false);
  });

  it('opens no second window, and only known sites in the browser', () => {
    setupLockdown(APP_ORIGIN);
    const [open] = contents().setWindowOpenHandler.mock.calls[0] as [(details: { url: string }) => object];
    expect(open({ url: 'https://raft.github.io/raft.pdf' })).toEqual({ action: 'deny' });
    expect(open({ url: 'https://evil.example/' })).toEqual({ action: 'deny' });
    expect(electron.shell.openExternal.mock.calls).toEqual([['https://raft.github.io/raft.pdf']]);
  });

  it.each([
    'http://raft.github.io/',
    'https://raft.github.io.evil.example/',
    'https://raft.github.io@evil.example/',
    'https://me@raft.github.io/',
    'https://raft.github.io:8443/',
    'file:///etc/passwd',
    'javascript:alert(1)',
    'not an address',
  ])('does not open %s', (url) => {
    expect(isAllowedOutside(url)).toBe(false);
  });

  it('may open every link of the manual', () => {
    const pages = ['README.md', ...readdirSync('docs').map((name) => `docs/${name}`)].filter((path) =>
      path.endsWith('.md'),
    );
    const links = pages.flatMap((path) => readFileSync(path, 'utf8').match(/(?<=\]\()https?:[^)]+/g) ?? []);
    expect(links.length).toBeGreaterThan(0);
    expect(links.filter((link) => !isAllowedOutside(link))).toEqual([]);
  });

  it('stays on our page', () => {
    setupLockdown(APP_ORIGIN);
    const page = contents();
    const stopped = (name: string, url: string) => {
      const event = { url, preventDefault: vi.fn() };
      page.emit(name, event);
      return event.preventDefault.mock.calls.length > 0;
    };
    expect(stopped('will-navigate', 'https://evil.example/')).toBe(true);
    expect(stopped('will-navigate', 'app://lab.evil/')).toBe(true);
    expect(stopped('will-navigate', 'app://lab/')).toBe(false);
    expect(stopped('will-redirect', 'app://lab/')).toBe(true);
    expect(stopped('will-attach-webview', '')).toBe(true);
  });
});

describe('the window', () => {
  async function openWindow() {
    const window = createWindow('/preload.cjs', { state: {}, update: vi.fn() }, log);
    await loadPage(window, `${APP_ORIGIN}/`);
    return window;
  }

  it('is sandboxed and isolated, shows our page, and appears without ready-to-show', async () => {
    const window = (await openWindow()) as unknown as InstanceType<typeof electron.BrowserWindow>;
    expect(window.options.webPreferences).toMatchObject({
      preload: '/preload.cjs',
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
    });
    expect(window.options).toMatchObject({ backgroundColor: '#0d0f13' });
    expect(window.loadURL).toHaveBeenCalledWith('app://lab/');
    expect(window.isVisible()).toBe(true);
  });

  it.each([
    [
      { width: 2560, height: 1400 },
      { width: 1440, height: 900, minWidth: 1024, minHeight: 600 },
    ],
    [WORK_AREA, { ...WORK_AREA, minWidth: 1024, minHeight: 600 }],
    [
      { width: 960, height: 492 },
      { width: 960, height: 492, minWidth: 960, minHeight: 492 },
    ],
  ])('fits a work area of %j', async (workAreaSize, sizes) => {
    electron.screen.getPrimaryDisplay.mockReturnValueOnce({ workArea: { x: 0, y: 0, ...workAreaSize } });
    await openWindow();
    expect(electron.BrowserWindow.all.at(-1)!.options).toMatchObject(sizes);
  });

  it.each(['hide', 'minimize'] as const)('comes to the front at a second start after %s()', async (leave) => {
    electron.BrowserWindow.all.length = 0;
    const window = await openWindow();
    setupLifecycle({ lab: { job: null, files: new FileOffers() }, close: () => Promise.resolve() }, browser);
    window[leave]();
    electron.app.emit('second-instance');
    expect([window.isVisible(), window.isFocused()]).toEqual([true, true]);
  });

  it('may be closed while its page loads', async () => {
    electron.BrowserWindow.loading.mockReturnValueOnce(new Promise(() => undefined));
    const opening = openWindow();
    const window = electron.BrowserWindow.all.at(-1)!;
    void window.closeWith(window.webContents);
    expect((await opening).isDestroyed()).toBe(true);
  });

  it('reports a page that fails to load', async () => {
    electron.BrowserWindow.loading.mockRejectedValueOnce(new Error('ERR_FAILED'));
    await expect(openWindow()).rejects.toThrow('ERR_FAILED');
  });

  it('logs the page’s errors', async () => {
    const { webContents } = await openWindow();
    webContents.emit('console-message', { level: 'info', message: 'fine', sourceId: 'a.js', lineNumber: 1 });
    webContents.emit('console-message', { level: 'error', message: 'boom', sourceId: 'a.js', lineNumber: 2 });
    expect(log.write.mock.calls).toEqual([['window: boom (a.js:2)']]);
  });

  it('is moved and shrunk onto a display if its own has gone', () => {
    createWindow('/preload.cjs', { state: { bounds: { x: -2500, y: 900, width: 1100, height: 1300 } } }, log);
    expect(electron.BrowserWindow.all.at(-1)!.options).toMatchObject({
      x: 0,
      y: 0,
      width: 1100,
      height: WORK_AREA.height,
    });
  });
});

describe('nodes as utility processes', () => {
  function fork() {
    const node = utilitySpawner('/out/main/node.cjs', '/cache', log).fork('raft-lab node A', 1);
    const child = electron.utilityProcess.fork.mock.results.at(-1)!.value as MockProcess;
    return { node, child };
  }

  it('have their stderr logged, also what arrives after their exit', async () => {
    const { child } = fork();
    const stderr = child.stderr!;
    stderr.write('a warning');
    await expect.poll(() => log.write.mock.calls).toEqual([['raft-lab node A: a warning']]);
    child.exit(1);
    await new Promise(setImmediate);
    stderr.write('last words');
    await expect.poll(() => log.write.mock.calls.slice(1)).toEqual([['raft-lab node A: last words']]);
  });

  it('do not crash the app on a fatal V8 error', () => {
    fork().child.emit('error', 'FatalError', 'Heap::Allocate', '{"environmentVariables":{}}');
    expect(log.write.mock.calls).toEqual([['raft-lab node A: FatalError at Heap::Allocate']]);
  });

  it('have a pid once the system has given one', () => {
    const { node, child } = fork();
    expect(node.pid).toBe(0);
    child.spawn(4242);
    expect(node.pid).toBe(4242);
  });

  it('keep their pid after exit, so that records under it can be cleaned up', () => {
    const { node, child } = fork();
    child.spawn(4242);
    const pids: number[] = [];
    node.onExit(() => pids.push(node.pid));
    child.exit(137);
    expect(pids).toEqual([4242]);
  });

  it('receive messages while alive, and report their own messages and exit', async () => {
    const { node, child } = fork();
    const heard: unknown[] = [];
    node.onMessage((message) => heard.push(message));
    const ended = new Promise<unknown[]>((resolve) => {
      node.onExit((...why) => {
        resolve(why);
      });
    });
    node.send({ type: 'heartbeat' });
    child.emit('message', { type: 'ready' });
    child.exit(1);
    node.send({ type: 'heartbeat' });
    expect(heard).toEqual([{ type: 'ready' }]);
    expect(await ended).toEqual([1, null]);
    expect(child.postMessage).toHaveBeenCalledTimes(1);
  });

  it('are killed as soon as they have a pid, if a kill was requested earlier', () => {
    const kill = vi.spyOn(process, 'kill').mockReturnValue(true);
    const { node, child } = fork();
    node.kill('SIGKILL');
    child.spawn(4242);
    expect(kill.mock.calls).toEqual([[4242, 'SIGKILL']]);
    kill.mockRestore();
  });

  it('get signals by pid, and none once they are gone', async () => {
    const kill = vi.spyOn(process, 'kill').mockReturnValue(true);
    const { node, child } = fork();
    node.kill('SIGSTOP');
    child.spawn(4242);
    node.kill('SIGSTOP');
    const gone = once(child, 'exit');
    child.exit(0);
    await gone;
    node.kill('SIGKILL');
    expect(kill.mock.calls).toEqual([[4242, 'SIGSTOP']]);
    kill.mockRestore();
  });
});
