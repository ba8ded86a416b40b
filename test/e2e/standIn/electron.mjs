import { fork } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { chromium } from 'playwright-core';
import { pageSide } from './pageSide.mjs';
import { emitExit, NativeContents, NativeWindow, outputModes, requireReady, WORK_AREA } from './rules.mjs';

/**
 * Stands in for the `electron` module where its binary is not: the app's main process runs under Node, its windows are
 * pages of a Chromium that the test started (STAND_IN_CDP is its address), its utility processes are forked by Node.
 * Pages cannot show app://, so app://HOST/… is http://HOST.localhost/… there, answered by the app's own handler.
 */

/** @typedef {import('playwright-core').Page} Page */

const address = process.env['STAND_IN_CDP'] ?? '';
let userData = process.env['STAND_IN_USER_DATA'] ?? '';
// How long is too long is for the test to say.
const browser = await chromium.connectOverCDP(address, { timeout: 0 });

/** @param {string} url */
const toWeb = (url) => url.replace(/^app:\/\/([^/]+)/, 'http://$1.localhost');
/** @param {string} url */
const toApp = (url) => url.replace(/^http:\/\/([^/]+)\.localhost/, 'app://$1');

/** What was set up, for the test to see: sent to it when it asks. @type {Record<string, unknown>} */
const seen = { privileged: [], permissions: 'not handled', openHandlers: 0, preferences: null };

class App extends EventEmitter {
  name = 'Raft Lab';
  quitting = false;
  ready = false;
  isPackaged = process.argv[1]?.includes('app.asar') === true;

  async whenReady() {
    if (!this.ready) await new Promise((resolve) => setImmediate(resolve));
    this.ready = true;
  }

  /** Also false if the lock cannot be created (shell/browser/api/electron_api_app.cc). */
  requestSingleInstanceLock() {
    try {
      mkdirSync(userData, { recursive: true });
      writeFileSync(join(userData, 'SingletonLock'), '');
      rmSync(join(userData, 'SingletonLock'));
    } catch {
      return false;
    }
    return process.env['STAND_IN_SECOND_INSTANCE'] === undefined;
  }

  getPath() {
    return userData;
  }

  /** @param {string} _name @param {string} path */
  setPath(_name, path) {
    if (this.ready) throw new Error('the profile is in use once the app is ready');
    userData = path;
  }

  quit() {
    let prevented = false;
    this.emit('before-quit', { preventDefault: () => (prevented = true) });
    if (!prevented) this.exit(0);
  }

  /** @param {number} code */
  exit(code) {
    if (this.quitting) return;
    this.quitting = true;
    void browser.close().finally(() => process.exit(code));
  }
}

/** By scheme. @type {Map<string, (request: Request) => Promise<Response>>} */
const handlers = new Map();

/** @typedef {(contents: unknown, permission: string, answer: (allowed: boolean) => void) => void} PermissionHandler */
/** Whether a page gets a permission is for the app to say. @type {PermissionHandler} */
let decide = (_contents, _permission, allow) => {
  allow(true);
};

class MessagePortMain extends EventEmitter {
  static count = 0;
  id = (MessagePortMain.count += 1);
  /** @type {MessagePortMain | null} */
  other = null;
  /** Once transferred: the page that has it. @type {Page | null} */
  page = null;

  /** @param {unknown} data */
  postMessage(data) {
    const { other } = this;
    if (other?.page) {
      // A page that is closing takes no messages.
      void other.page.evaluate(`__toPage(${other.id}, ${JSON.stringify(data)})`).catch(() => undefined);
    } else {
      other?.emit('message', { data });
    }
  }

  start() {
    return undefined;
  }

  close() {
    this.emit('close');
    this.other?.emit('close');
  }
}

class MessageChannelMain {
  port1 = new MessagePortMain();
  port2 = new MessagePortMain();

  constructor() {
    this.port1.other = this.port2;
    this.port2.other = this.port1;
  }
}

class WebContents extends NativeContents {
  static count = 0;
  id = (WebContents.count += 1);
  /** @type {Page | null} */
  page = null;
  /** @type {Map<number, MessagePortMain>} */
  ports = new Map();

  /** @param {string} code */
  async executeJavaScript(code) {
    return this.page?.evaluate(code);
  }

  async capturePage() {
    const png = await this.page?.screenshot();
    return { isEmpty: () => png === undefined, toPNG: () => png };
  }

  setWindowOpenHandler() {
    seen['openHandlers'] = Number(seen['openHandlers']) + 1;
  }

  /** @param {string} channel @param {unknown[]} args */
  send(channel, ...args) {
    void this.page?.evaluate(`__fromMain(${JSON.stringify(channel)}, ${JSON.stringify(args)})`);
  }

  /** @param {string} channel @param {unknown} _message @param {[MessagePortMain]} transfer */
  postMessage(channel, _message, [port]) {
    port.page = this.page;
    this.ports.set(port.id, port);
    void this.page?.evaluate(`__portFromMain(${JSON.stringify(channel)}, ${port.id})`);
  }

  /** @param {Page} page @param {string} preload */
  async attach(page, preload) {
    this.page = page;
    await page.exposeBinding('__toMain', ({ frame }, channel, args) => {
      const senderFrame = {
        origin: toApp(new URL(frame.url()).origin),
        parent: frame.parentFrame(),
      };
      ipcMain.emit(channel, { sender: this, senderFrame }, ...args);
    });
    await page.exposeBinding(
      '__mayHave',
      (_source, permission) => new Promise((allow) => decide(this, permission, allow)),
    );
    await page.exposeBinding('__toPort', (_source, id, data) => {
      this.ports.get(id)?.other?.emit('message', { data });
    });
    try {
      await page.addInitScript(pageSide, readFileSync(preload, 'utf8'));
    } catch (error) {
      this.emit('preload-error', {}, preload, error);
    }
    await page.route('**/*', async (route) => {
      const request = { url: toApp(route.request().url()), method: route.request().method() };
      const response = await handlers.get(new URL(request.url).protocol.slice(0, -1))?.(
        /** @type {Request} */ (request),
      );
      if (!response) return route.abort();
      return route.fulfill({
        status: response.status,
        headers: Object.fromEntries(response.headers),
        body: Buffer.from(await response.arrayBuffer()),
      });
    });
    page.on('download', (download) => {
      let savePath = '';
      const item = Object.assign(new EventEmitter(), {
        getFilename: () => download.suggestedFilename(),
        setSavePath: (/** @type {string} */ path) => (savePath = path),
      });
      defaultSession.emit('will-download', {}, item, this);
      void download.saveAs(savePath).then(
        () => item.emit('done', {}, 'completed'),
        () => item.emit('done', {}, 'interrupted'),
      );
    });
    page.on('close', () => {
      for (const port of this.ports.values()) port.close();
    });
  }
}

class BrowserWindow extends NativeWindow {
  /** @type {BrowserWindow[]} */
  static all = [];
  webContents = new WebContents();

  /** @param {{ show?: boolean, webPreferences: { preload: string } }} options */
  constructor(options) {
    super(options);
    requireReady(app.ready, 'BrowserWindow');
    this.options = options;
    seen['preferences'] = options.webPreferences;
    BrowserWindow.all.push(this);
    app.emit('web-contents-created', {}, this.webContents);
    this.once('closed', () => {
      BrowserWindow.all = BrowserWindow.all.filter((window) => window !== this);
      void this.webContents.page?.close();
      // The app's own listeners of `closed` run first.
      queueMicrotask(() => {
        if (BrowserWindow.all.length === 0 && !app.emit('window-all-closed')) app.quit();
      });
    });
  }

  static getAllWindows() {
    return BrowserWindow.all;
  }

  static getFocusedWindow() {
    return BrowserWindow.all[0] ?? null;
  }

  /** @param {string} url */
  async loadURL(url) {
    const [context] = browser.contexts();
    if (!context) throw new Error('the test started no browser');
    const page = await context.newPage();
    await this.webContents.attach(page, this.options.webPreferences.preload);
    page.on('close', () => void this.closeWith(this.webContents));
    const loading = this.webContents.load(page.goto(toWeb(url), { timeout: 0 }));
    if (process.env['STAND_IN_CLOSE_WHILE_LOADING'] !== undefined) void this.closeWith(this.webContents);
    await loading;
  }
}

class UtilityProcess extends EventEmitter {
  /** @type {number | undefined} */
  pid = undefined;
  /** @type {PassThrough | null} */
  stderr = null;

  /** @param {string} path @param {string[]} args @param {Electron.ForkOptions} [options] */
  constructor(path, args, options) {
    super();
    requireReady(app.ready, 'utilityProcess');
    const pipesStderr = outputModes(options?.stdio)[1] === 'pipe';
    this.child = fork(path, args, {
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', pipesStderr ? 'pipe' : 'ignore', 'ipc'],
      execArgv: ['--import', new URL('./parentPort.mjs', import.meta.url).href],
    });
    this.stderr = this.child.stderr?.pipe(new PassThrough()) ?? null;
    this.child.once('spawn', () => {
      this.pid = this.child.pid;
      this.emit('spawn');
    });
    this.child.on('message', (message) => this.emit('message', message));
    this.child.once('exit', (code) => emitExit(this, code ?? 1));
  }

  /** @param {import('node:child_process').Serializable} message */
  postMessage(message) {
    if (this.child.connected) this.child.send(message, () => undefined);
  }
}

/** @typedef {{ id?: string, submenu?: MenuItem[], click?: () => void }} MenuItem */
/** @type {MenuItem[]} */
let menu = [];

/** @param {MenuItem[]} items @param {string} id @returns {MenuItem | undefined} */
function menuItem(items, id) {
  return items.flatMap((item) => [item, ...(item.submenu ?? [])]).find((item) => item.id === id);
}

process.on('message', (/** @type {{ click?: string, tell?: true }} */ wish) => {
  if (wish.click) menuItem(menu, wish.click)?.click?.();
  if (wish.tell) process.send?.({ ...seen, blockers: [...blockers.values()] });
});

export const app = new App();
export const ipcMain = new EventEmitter();
export const protocol = {
  /** @param {unknown[]} schemes */
  registerSchemesAsPrivileged(schemes) {
    if (app.ready) throw new Error('schemes must be registered before the app is ready');
    seen['privileged'] = schemes;
  },
  /** @param {string} scheme @param {(request: Request) => Promise<Response>} handler */
  handle(scheme, handler) {
    requireReady(app.ready, 'protocol.handle');
    handlers.set(scheme, handler);
  },
};
export const net = {
  /** @param {Request} request @param {{ bypassCustomProtocolHandlers?: boolean }} [options] */
  async fetch({ url }, options) {
    if (options?.bypassCustomProtocolHandlers !== true) throw new Error('the handler would call itself');
    return fetch(url);
  },
};
const defaultSession = Object.assign(new EventEmitter(), {
  setPermissionRequestHandler: (/** @type {PermissionHandler} */ handler) => {
    seen['permissions'] = 'handled';
    decide = handler;
  },
  setPermissionCheckHandler: () => undefined,
  setDevicePermissionHandler: () => undefined,
});
export const session = {
  get defaultSession() {
    requireReady(app.ready, 'session');
    return defaultSession;
  },
};
/** @type {Map<number, string>} */
const blockers = new Map();
let blockerCount = 0;
export const powerSaveBlocker = {
  /** @param {string} type */
  start(type) {
    blockers.set(blockerCount, type);
    return blockerCount++;
  },
  stop: (/** @type {number} */ id) => blockers.delete(id),
};
export const shell = {
  openExternal: async (/** @type {string} */ opened) => void process.send?.({ opened }),
};
export const screen = {
  getPrimaryDisplay() {
    requireReady(app.ready, 'screen');
    return { workAreaSize: WORK_AREA };
  },
};
export const nativeTheme = { shouldUseDarkColors: false };
export const dialog = {
  /** Presses the button that STAND_IN_BUTTON names, or else cancels. @param {Electron.MessageBoxSyncOptions} options */
  showMessageBoxSync({ message, detail, buttons = [], cancelId }) {
    requireReady(app.ready, 'dialog');
    process.send?.({ dialog: `${message}: ${detail}` });
    const pressed = buttons.indexOf(process.env['STAND_IN_BUTTON'] ?? '');
    return pressed < 0 ? cancelId : pressed;
  },
};
export const Menu = {
  buildFromTemplate: (/** @type {MenuItem[]} */ template) => template,
  setApplicationMenu: (/** @type {MenuItem[]} */ template) => (menu = template),
};
export const utilityProcess = {
  /** @param {ConstructorParameters<typeof UtilityProcess>} given */
  fork: (...given) => new UtilityProcess(...given),
};
export { BrowserWindow, MessageChannelMain };
