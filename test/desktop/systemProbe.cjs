// Loaded into Electron's main process before the app. Records what the app asks of the operating system, and answers
// the dialogs, which Playwright cannot reach.
const { appendFileSync, mkdirSync } = require('node:fs');
const { dirname, join } = require('node:path');
const { app, dialog, powerSaveBlocker, shell } = require('electron');

const { folder, button } = JSON.parse(process.env['RAFT_LAB_TEST_PROBE'] ?? '');

/** @param {import('./appFolder').CallKind} kind @param {string} text */
function record(kind, text) {
  appendFileSync(join(folder, `${kind}.jsonl`), `${JSON.stringify(text)}\n`);
}

/** The user's next answers, which `DesktopWindow.willAnswer` sets. */
const answers = (globalThis.answers = { buttons: [], paths: [] });
const { showMessageBox } = dialog;

Object.assign(dialog, {
  async showMessageBox(...given) {
    const { message, detail, buttons, cancelId } = given.at(-1);
    record('dialog', `${message}: ${detail}`);
    const chosen = answers.buttons.length > 0 ? answers.buttons.shift() : button;
    if (chosen === null) return showMessageBox(...given);
    return { response: buttons.includes(chosen) ? buttons.indexOf(chosen) : cancelId };
  },
  async showSaveDialog(_window, { defaultPath }) {
    const filePath = answers.paths.length > 0 ? answers.paths.shift() : defaultPath;
    record('save', filePath);
    return { canceled: filePath === null, filePath: filePath ?? '' };
  },
  async showOpenDialog() {
    const filePaths = answers.paths.splice(0, 1);
    return { canceled: filePaths.length === 0, filePaths };
  },
});

mkdirSync(join(folder, 'Downloads'), { recursive: true });
app.setPath('downloads', join(folder, 'Downloads'));
app.on('browser-window-created', (_event, window) => {
  const { setProgressBar } = window;
  window.setProgressBar = (share) => {
    record('taskbar', String(share));
    setProgressBar.call(window, share);
  };
});

shell.showItemInFolder = (path) => record('shown', dirname(path));
shell.openPath = async (path) => {
  record('shown', path);
  return '';
};
shell.openExternal = async (url) => record('browser', url);

const { start, stop } = powerSaveBlocker;
powerSaveBlocker.start = (type) => {
  record('sleep', type);
  return start.call(powerSaveBlocker, type);
};
powerSaveBlocker.stop = (id) => {
  if (powerSaveBlocker.isStarted(id)) record('sleep', 'allowed');
  return stop.call(powerSaveBlocker, id);
};
