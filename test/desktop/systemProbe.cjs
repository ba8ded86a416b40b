// Loaded into Electron's main process before the app. Records what the app asks of the operating system, and answers
// the dialogs, which Playwright cannot reach.
const { appendFileSync, mkdtempSync } = require('node:fs');
const { basename, join } = require('node:path');
const { dialog, powerSaveBlocker, shell } = require('electron');

const { folder, button } = JSON.parse(process.env['RAFT_LAB_TEST_PROBE'] ?? '');

/** @param {import('./appFolder').CallKind} kind @param {string} text */
function record(kind, text) {
  appendFileSync(join(folder, `${kind}.jsonl`), `${JSON.stringify(text)}\n`);
}

Object.assign(dialog, {
  showMessageBoxSync({ message, detail, buttons, cancelId }) {
    record('dialog', `${message}: ${detail}`);
    return buttons.includes(button) ? buttons.indexOf(button) : cancelId;
  },
  async showSaveDialog(_window, { defaultPath }) {
    const filePath = join(mkdtempSync(join(folder, 'saved-')), basename(defaultPath));
    record('save', filePath);
    return { canceled: false, filePath };
  },
});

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
