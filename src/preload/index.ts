import { contextBridge, ipcRenderer, webUtils, type IpcRendererEvent } from 'electron';
import { ipcChannel, menuActions, PORT_MESSAGE, type Bridge } from '../shared/contract/bridge';

// A MessagePort cannot cross the context bridge, so it is transferred to the page with postMessage.
ipcRenderer.on(ipcChannel.port, ({ ports }) => {
  window.postMessage(PORT_MESSAGE, window.location.origin, ports);
});

/** Tells the app which files the user has opened, so that no export replaces them. */
function reportOpened(files: FileList | null | undefined): void {
  const paths = Array.from(files ?? [], (file) => webUtils.getPathForFile(file));
  if (paths.length > 0) ipcRenderer.send(ipcChannel.opened, paths);
}
// Listen in the capture phase, because the page clears an input once it has the files.
window.addEventListener(
  'drop',
  ({ dataTransfer }) => {
    reportOpened(dataTransfer?.files);
  },
  true,
);
window.addEventListener(
  'change',
  ({ target }) => {
    if (target instanceof HTMLInputElement) reportOpened(target.files);
  },
  true,
);

let saveEdits = (): Promise<void> => Promise.resolve();
ipcRenderer.on(ipcChannel.saveEdits, () => {
  void saveEdits().finally(() => {
    ipcRenderer.send(ipcChannel.editsSaved);
  });
});

const bridge: Bridge = {
  connect() {
    ipcRenderer.send(ipcChannel.connect);
  },
  beforeLeaving(save) {
    saveEdits = save;
  },
  reportState(state) {
    ipcRenderer.send(ipcChannel.pageState, state);
  },
  otherRunsFolders: () => ipcRenderer.invoke(ipcChannel.otherRunsFolders),
  switchRunsFolder: (path) => ipcRenderer.invoke(ipcChannel.switchRunsFolder, path),
  onMenuAction(listener) {
    const onAction = (_event: IpcRendererEvent, name: unknown) => {
      const action = menuActions.find((known) => known === name);
      if (action) listener(action);
    };
    ipcRenderer.on(ipcChannel.menuAction, onAction);
    return () => {
      ipcRenderer.off(ipcChannel.menuAction, onAction);
    };
  },
  save(offerPath) {
    ipcRenderer.send(ipcChannel.save, offerPath);
  },
  showSaved(path) {
    ipcRenderer.send(ipcChannel.showSaved, path);
  },
  pathOf: (file) => webUtils.getPathForFile(file),
  async chooseFolder() {
    await ipcRenderer.invoke(ipcChannel.chooseFolder);
  },
};
contextBridge.exposeInMainWorld('raftLab', bridge);
