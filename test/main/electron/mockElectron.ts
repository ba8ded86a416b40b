import { EventEmitter } from 'node:events';
import { PassThrough } from 'node:stream';
import { vi } from 'vitest';
import {
  emitExit,
  NativeContents,
  NativeWindow,
  outputModes,
  tryToQuit,
  WORK_AREA,
} from './platformRules.mjs';

/** As much of the `electron` module as the app's small layer touches, each part keeping what was done to it. */
export function mockElectron() {
  const processEnded = vi.fn();
  const app = Object.assign(new EventEmitter(), {
    name: 'Raft Lab',
    quit: vi.fn((): void => {
      if (tryToQuit(app, MockWindow.getAllWindows)) processEnded();
    }),
    exit: vi.fn(),
    getPath: vi.fn<(name: string) => string>(),
    whenReady: () => Promise.resolve(),
  });
  const ipcMain = Object.assign(new EventEmitter(), { handle: vi.fn() });
  const protocol = {
    registerSchemesAsPrivileged: vi.fn(),
    handle: vi.fn<(scheme: string, answer: (request: Request) => Promise<Response>) => void>(),
  };
  const defaultSession = Object.assign(new EventEmitter(), {
    setPermissionRequestHandler: vi.fn(),
    setPermissionCheckHandler: vi.fn(),
    setDevicePermissionHandler: vi.fn(),
  });
  return {
    /** Not part of Electron: records the moment after which no code of the app would run. */
    processEnded,
    app,
    powerMonitor: new EventEmitter(),
    ipcMain,
    protocol,
    session: { defaultSession },
    dialog: {
      showMessageBox: vi.fn((...given) => Promise.resolve({ response: given.at(-1).cancelId })),
      showSaveDialog:
        vi.fn<
          (parent: unknown, options: Electron.SaveDialogOptions) => Promise<Electron.SaveDialogReturnValue>
        >(),
    },
    shell: { openExternal: vi.fn(async (_url: string) => Promise.resolve()) },
    MessageChannelMain: MockChannel,
    BrowserWindow: MockWindow,
    screen: {
      getPrimaryDisplay: vi.fn(() => ({ workArea: { x: 0, y: 0, ...WORK_AREA } })),
      getDisplayMatching: () => ({ workArea: { x: 0, y: 0, ...WORK_AREA } }),
    },
    nativeTheme: { shouldUseDarkColors: true },
    utilityProcess: {
      fork: vi.fn(
        (_path: string, _args: string[], options?: Electron.ForkOptions) => new MockProcess(options),
      ),
    },
  };
}

export class MockPort extends EventEmitter {
  other: MockPort | null = null;
  started = false;
  readonly posted: unknown[] = [];

  postMessage(data: unknown): void {
    this.posted.push(data);
    this.other?.emit('message', { data });
  }

  start(): void {
    this.started = true;
  }

  close(): void {
    this.emit('close');
    this.other?.emit('close');
  }
}

class MockChannel {
  readonly port1 = new MockPort();
  readonly port2 = new MockPort();

  constructor() {
    this.port1.other = this.port2;
    this.port2.other = this.port1;
  }
}

class MockWindow extends NativeWindow {
  static readonly all: MockWindow[] = [];
  static readonly loading = vi.fn(() => Promise.resolve());
  static getAllWindows = () => MockWindow.all.filter((window) => !window.isDestroyed());
  static fromWebContents = (contents: unknown) =>
    MockWindow.all.find(({ webContents }) => webContents === contents) ?? null;
  readonly webContents = Object.assign(new NativeContents(), {
    send: vi.fn(),
    focus: this.focus.bind(this),
    ipc: new EventEmitter(),
    isCrashed: () => false,
    isLoading: () => false,
  });
  readonly isFullScreen = () => false;
  readonly isMaximized = () => false;
  readonly getBounds = () => ({ x: 0, y: 0, ...WORK_AREA });
  readonly loadURL = vi.fn(() => this.webContents.load(MockWindow.loading()));

  constructor(readonly options: Electron.BrowserWindowConstructorOptions) {
    super(options);
    MockWindow.all.push(this);
  }
}

export class MockProcess extends EventEmitter {
  pid: number | undefined = undefined;
  stderr: PassThrough | null;
  readonly postMessage = vi.fn();

  constructor(options?: Electron.ForkOptions) {
    super();
    this.stderr = outputModes(options?.stdio)[1] === 'pipe' ? new PassThrough() : null;
  }

  spawn(pid: number): void {
    this.pid = pid;
    this.emit('spawn');
  }

  exit(code: number): void {
    emitExit(this, code);
  }
}
