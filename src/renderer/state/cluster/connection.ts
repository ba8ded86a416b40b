import { createBirpc } from 'birpc';
import {
  decodeMessage,
  encodeMessage,
  PORT_MESSAGE,
  SOCKET_PATH,
  type Bridge,
} from '../../../shared/contract/bridge';
import { labThrough, type LabApi } from '../../../shared/contract/calls';
import type { LabFrame, WindowApi } from '../../../shared/contract/contract';
import { trackEdit } from './pendingEdits';

export type ConnectionState =
  | { readonly kind: 'connecting' }
  | { readonly kind: 'connected' }
  /** The connection closed or could not be opened; `attempt` counts the consecutive failures. */
  | { readonly kind: 'lost'; readonly attempt: number };

export interface ConnectionListener {
  /** Handles a frame from the lab. Resolving the promise acknowledges the frame. */
  frame(frame: LabFrame): Promise<void>;
  state(state: ConnectionState): void;
}

/** Connects to the lab and reconnects when needed. The returned API's calls reject while disconnected. */
export type Connect = (listener: ConnectionListener) => LabApi;

export interface Channel {
  post(text: string): void;
  onMessage(listener: (text: unknown) => void): void;
  onClose(listener: () => void): void;
  close(): void;
}

const FIRST_RETRY_MS = 400;
const LONGEST_RETRY_MS = 5000;

/** Returns the exponential backoff before reconnection attempt number `attempt` (from 1), ms. */
export function retryDelayMs(attempt: number): number {
  return Math.min(LONGEST_RETRY_MS, FIRST_RETRY_MS * 2 ** (attempt - 1));
}

export const connectToLab: Connect = (listener) =>
  connectOver(() => {
    const bridge = window.raftLab;
    return bridge === undefined ? openSocket() : openPort(bridge);
  }, listener);

/** Connects to the lab over channels created by `open`, and reconnects with backoff. `later` schedules the retries. */
export function connectOver(
  open: () => Promise<Channel>,
  listener: ConnectionListener,
  later: (run: () => void, ms: number) => void = (run, ms) => setTimeout(run, ms),
  // Long, because predictions and exports of long runs can be slow.
  timeoutMs = 120_000,
): LabApi {
  let lab: LabApi | null = null;
  let attempt = 0;

  const lost = () => {
    lab = null;
    attempt++;
    listener.state({ kind: 'lost', attempt });
    later(start, retryDelayMs(attempt));
  };
  const start = () => {
    open().then((channel) => {
      const windowApi: WindowApi = { frame: (frame) => listener.frame(frame) };
      const rpc = createBirpc<LabApi, WindowApi>(windowApi, {
        post: (message: string) => {
          channel.post(message);
        },
        on: (receive) => {
          channel.onMessage(receive);
        },
        serialize: encodeMessage,
        deserialize: decodeMessage,
        timeout: timeoutMs,
        onTimeoutError: () => {
          throw new Error(
            'The lab did not answer in time. Close other programs, or use fewer nodes or less load.',
          );
        },
      });
      channel.onClose(() => {
        rpc.$close(new Error('The connection to the lab was lost before it responded.'));
        lost();
      });
      lab = rpc;
      attempt = 0;
      listener.state({ kind: 'connected' });
    }, lost);
  };
  listener.state({ kind: 'connecting' });
  start();

  return labThrough((name, given) =>
    lab === null
      ? Promise.reject(new Error('The lab is not connected.'))
      : trackEdit(name, lab[name](...given)),
  );
}

function openSocket(): Promise<Channel> {
  const scheme = location.protocol === 'https:' ? 'wss' : 'ws';
  const socket = new WebSocket(`${scheme}://${location.host}${SOCKET_PATH}`);
  return new Promise((resolve, reject) => {
    socket.addEventListener('close', () => {
      reject(new Error('The lab is not responding.'));
    });
    socket.addEventListener('open', () => {
      resolve({
        post: (text) => {
          socket.send(text);
        },
        onMessage: (listener) => {
          socket.addEventListener('message', (event: MessageEvent<unknown>) => {
            listener(event.data);
          });
        },
        onClose: (listener) => {
          socket.addEventListener('close', listener);
        },
        close: () => {
          socket.close();
        },
      });
    });
  });
}

function openPort(bridge: Bridge): Promise<Channel> {
  return new Promise((resolve) => {
    const arrived = (event: MessageEvent<unknown>) => {
      const [port] = event.ports;
      if (event.source !== window || event.data !== PORT_MESSAGE || port === undefined) return;
      window.removeEventListener('message', arrived);
      resolve({
        post: (text) => {
          port.postMessage(text);
        },
        onMessage: (listener) => {
          port.addEventListener('message', (message: MessageEvent<unknown>) => {
            listener(message.data);
          });
          port.start();
        },
        onClose: (listener) => {
          port.addEventListener('close', listener);
        },
        close: () => {
          port.close();
        },
      });
    };
    window.addEventListener('message', arrived);
    bridge.connect();
  });
}
