import { EventEmitter } from 'node:events';
import { afterEach, expect, it, vi } from 'vitest';
import { ipcChannel, PORT_MESSAGE, type Bridge } from '../../../src/shared/contract/bridge';

const ipcRenderer = Object.assign(new EventEmitter(), { send: vi.fn() });
const exposed = new Map<string, unknown>();
const postMessage = vi.fn();

vi.mock('electron', () => ({
  ipcRenderer,
  webUtils: { getPathForFile: ({ name }: File) => `/logs/${name}` },
  contextBridge: { exposeInMainWorld: (name: string, value: unknown) => exposed.set(name, value) },
}));
const page = new EventEmitter();
class FileInput {
  constructor(readonly files: File[] | null) {}
}
vi.stubGlobal('HTMLInputElement', FileInput);
vi.stubGlobal('window', {
  postMessage,
  location: { origin: 'app://lab' },
  addEventListener: page.on.bind(page),
});
await import('../../../src/preload/index');
const bridge = exposed.get('raftLab') as Bridge;

afterEach(() => {
  vi.clearAllMocks();
});

it('the preload script exposes its own functions and no Electron API', () => {
  expect([...exposed.keys()]).toEqual(['raftLab']);
  expect(Object.keys(bridge).sort()).toEqual([
    'beforeLeaving',
    'chooseFolder',
    'connect',
    'onMenuAction',
    'otherRunsFolders',
    'pathOf',
    'reportState',
    'save',
    'showSaved',
    'switchRunsFolder',
  ]);
});

it('connect requests a connection to the lab and passes its port only to the app’s page', () => {
  bridge.connect();
  expect(ipcRenderer.send).toHaveBeenCalledWith(ipcChannel.connect);
  const port = {};
  ipcRenderer.emit(ipcChannel.port, { ports: [port] });
  expect(postMessage).toHaveBeenCalledWith(PORT_MESSAGE, 'app://lab', [port]);
});

it('onMenuAction delivers known menu actions until unsubscribed', () => {
  const heard: string[] = [];
  const stop = bridge.onMenuAction((action) => heard.push(action));
  ipcRenderer.emit(ipcChannel.menuAction, {}, 'heal');
  ipcRenderer.emit(ipcChannel.menuAction, {}, 'formatDisk');
  stop();
  ipcRenderer.emit(ipcChannel.menuAction, {}, 'heal');
  expect(heard).toEqual(['heal']);
});

it('save asks the app to save an offered file', () => {
  bridge.save('/files/1');
  expect(ipcRenderer.send).toHaveBeenLastCalledWith(ipcChannel.save, '/files/1');
});

it('the paths of dropped and picked files are reported to the app', () => {
  page.emit('drop', { dataTransfer: { files: [new File([], 'm1.log')] } });
  page.emit('change', { target: new FileInput([new File([], 'm2.log')]) });
  page.emit('change', { target: new FileInput(null) });
  expect(ipcRenderer.send.mock.calls).toEqual([
    [ipcChannel.opened, ['/logs/m1.log']],
    [ipcChannel.opened, ['/logs/m2.log']],
  ]);
});
