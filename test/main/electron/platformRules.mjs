import { EventEmitter } from 'node:events';

/**
 * What Electron refuses, for mockElectron.ts. The mock plays the strictest host: a Windows app without a console for
 * processes, and a small laptop with Wayland for windows.
 */

/** 1080p at 150% scaling, less a task bar. */
export const WORK_AREA = { width: 1280, height: 672 };

const STDIO_MODES = ['pipe', 'ignore', 'inherit'];

export class NativeContents extends EventEmitter {
  #isDestroyed = false;

  isDestroyed = () => this.#isDestroyed;

  destroy() {
    this.#isDestroyed = true;
    this.emit('destroyed');
  }

  /** Settles as `loading` does, unless the page is destroyed first (lib/browser/api/web-contents.ts). @param {Promise<unknown>} loading */
  load(loading) {
    return new Promise((resolve, reject) => {
      this.once('destroyed', () => reject(new Error('ERR_FAILED (-2) loading the page')));
      loading.then(resolve, reject);
    });
  }
}

/** Never emits `ready-to-show`, like a hidden window on Wayland (electron/electron#48859). */
export class NativeWindow extends EventEmitter {
  #isMinimized = false;
  #isFocused = false;
  #isShown;
  #isDestroyed = false;

  /** @param {{ show?: boolean }} options */
  constructor({ show = true }) {
    super();
    this.#isShown = show;
  }

  isVisible = () => this.#isShown && !this.#isMinimized;
  isMinimized = () => this.#isMinimized;
  isFocused = () => this.#isFocused;
  isDestroyed = () => this.#isDestroyed;

  /**
   * Closes as by the close button. The page goes first, which rejects a pending load, and the window follows in a later
   * task (shell/browser/api/electron_api_browser_window.cc).
   *
   * @param {NativeContents} contents
   */
  async closeWith(contents) {
    this.emit('close');
    contents.destroy();
    await new Promise((resolve) => setImmediate(resolve));
    this.destroy();
  }

  destroy() {
    if (this.#isDestroyed) return;
    this.#isDestroyed = true;
    this.emit('closed');
  }

  show() {
    this.#isShown = true;
    this.focus();
  }

  hide() {
    this.#isShown = false;
    this.#isFocused = false;
  }

  minimize() {
    this.#isMinimized = true;
    this.#isFocused = false;
  }

  /** Leaves the window without the keyboard, as Electron 41 does under X11. */
  restore() {
    this.#isMinimized = false;
    this.emit('restore');
  }

  /** Ignored unless the window is visible (shell/browser/native_window_views.cc). */
  focus() {
    this.#isFocused = this.isVisible();
  }
}

/**
 * The modes of stdout and stderr of a utility process (lib/browser/api/utility-process.ts).
 *
 * @param {string | readonly string[]} [stdio]
 * @returns {readonly string[]}
 */
export function outputModes(stdio = 'inherit') {
  const [stdin, ...outputs] = typeof stdio === 'string' ? ['ignore', stdio, stdio] : stdio;
  const modes = outputs.slice(0, 2);
  if (stdin !== 'ignore') throw new Error("stdin of a utility process must be 'ignore'");
  if (modes.length < 2 || !modes.every((mode) => STDIO_MODES.includes(mode))) {
    throw new Error(`stdout and stderr must each be one of ${STDIO_MODES.join(', ')}`);
  }
  // If one stream is redirected, Electron hands the other's GetStdHandle() to the child unchecked
  // (patches/chromium/feat_configure_launch_options_for_service_process.patch).
  if (modes.filter((mode) => mode === 'inherit').length === 1) {
    throw new Error("'inherit' beside a redirected stream aborts a Windows app that has no console");
  }
  return modes;
}

/**
 * Ends a utility process as Electron does: the pid is gone before 'exit', and the listeners of stderr right after it.
 *
 * @param {import('node:events').EventEmitter & { pid: number | undefined, stderr: import('node:stream').PassThrough | null }} child
 * @param {number} code
 */
export function emitExit(child, code) {
  child.pid = undefined;
  child.emit('exit', code);
  child.stderr?.removeAllListeners();
  child.stderr = null;
}

/** Emits an event, and returns whether a listener prevented its default. @param {EventEmitter} emitter @param {string} name */
export function isPrevented(emitter, name) {
  const event = new Event(name, { cancelable: true });
  emitter.emit(name, event);
  return event.defaultPrevented;
}

/**
 * Returns whether a quit ends the process (shell/browser/browser.cc). On macOS, Quit in the Dock and a logout take the
 * same path as `app.quit` (shell/browser/mac/electron_application.mm).
 *
 * @param {EventEmitter} app
 * @param {() => NativeWindow[]} windows
 */
export function tryToQuit(app, windows) {
  return !isPrevented(app, 'before-quit') && !windows().some((window) => isPrevented(window, 'close'));
}

/**
 * Logs out of Windows, which ends the process as soon as `session-end` returns (shell/browser/native_window_views_win.cc).
 * A refusal holds the logout only while the window exists.
 *
 * @param {NativeWindow} window
 * @param {() => void} endProcess
 */
export function logOutOfWindows(window, endProcess) {
  if (isPrevented(window, 'query-session-end')) {
    window.once('closed', endProcess);
    return;
  }
  window.emit('session-end');
  endProcess();
}

/**
 * The buttons that keys press in a message box. On macOS a button has one key, and Escape is assigned last
 * (shell/browser/ui/message_box_mac.mm). lib/browser/api/dialog.ts fills in a missing `cancelId`.
 *
 * @param {{ buttons: string[], defaultId: number, cancelId?: number }} options
 */
export function messageBoxKeys({
  buttons,
  defaultId,
  cancelId = defaultId === 0 && buttons.length > 1 ? 1 : 0,
}) {
  if (process.platform !== 'darwin') return { enter: buttons[defaultId], escape: buttons[cancelId] };
  if (buttons.length === 1) return { enter: buttons[defaultId] };
  return { enter: defaultId === cancelId ? undefined : buttons[defaultId], escape: buttons[cancelId] };
}
