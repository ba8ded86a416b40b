import { ipcMain, MessageChannelMain, type IpcMainEvent, type MessagePortMain } from 'electron';
import { ipcChannel } from '../../shared/contract/bridge';
import { serveLab, type Channel, type HostedLab } from '../../service/windows/rpc';

/** Gives each page from `origin` its own message port to the lab on request. Resolves on the first connection. */
export function setupConnections(lab: HostedLab, origin: string): Promise<void> {
  const connected: PromiseWithResolvers<void> = Promise.withResolvers();
  const lines = new Map<number, MessagePortMain>();
  ipcMain.on(ipcChannel.connect, (event) => {
    if (!isOurWindow(event, origin)) return;
    const { sender } = event;
    const { port1: ours, port2: theirs } = new MessageChannelMain();
    lines.get(sender.id)?.close();
    lines.set(sender.id, ours);
    ours.once('close', () => {
      if (lines.get(sender.id) === ours) lines.delete(sender.id);
    });
    serveLab(channelOf(ours), lab);
    sender.postMessage(ipcChannel.port, null, [theirs]);
    connected.resolve();
  });
  return connected.promise;
}

export function isOurWindow({ senderFrame }: Pick<IpcMainEvent, 'senderFrame'>, origin: string): boolean {
  return senderFrame !== null && senderFrame.parent === null && senderFrame.origin === origin;
}

function channelOf(port: MessagePortMain): Channel {
  return {
    send: (text) => {
      port.postMessage(text);
    },
    onMessage: (listener) => {
      port.on('message', ({ data }) => {
        listener(data);
      });
      port.start();
    },
    onClose: (listener) => {
      port.once('close', listener);
    },
  };
}
