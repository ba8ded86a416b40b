import type { Server } from 'node:http';
import { WebSocket, WebSocketServer, type RawData } from 'ws';
import { FILE_LIMITS } from '../../shared/basics/limits';
import { SOCKET_PATH } from '../../shared/contract/bridge';
import type { Channel } from '../../service/windows/rpc';
import { urlOf, type Gate } from './gate';

/** Size limit of a WebSocket message: the largest CSV import plus 1 MiB. */
const MAX_REQUEST_BYTES = FILE_LIMITS.windowImport.bytes + (1 << 20);
/** Interval between WebSocket pings, ms. A client that has not answered by the next ping is disconnected. */
const PING_EVERY_MS = 15_000;

/** Passes each WebSocket upgrade that the gate admits to `onChannel`. Returns a function that closes all sockets. */
export function acceptSockets(server: Server, gate: Gate, onChannel: (channel: Channel) => void): () => void {
  const sockets = new WebSocketServer({ noServer: true, maxPayload: MAX_REQUEST_BYTES });
  server.on('upgrade', (request, socket, head) => {
    if (urlOf(request)?.pathname !== SOCKET_PATH || !gate.admitsSocket(request)) {
      // A refused client may have gone already.
      socket.on('error', () => socket.destroy());
      socket.end('HTTP/1.1 403 Forbidden\r\nConnection: close\r\nContent-Length: 0\r\n\r\n');
      return;
    }
    sockets.handleUpgrade(request, socket, head, (webSocket) => {
      watch(webSocket);
      onChannel(channelOf(webSocket));
    });
  });
  return () => {
    for (const client of sockets.clients) client.terminate();
    sockets.close();
  };
}

function channelOf(socket: WebSocket): Channel {
  return {
    send: (text) => {
      if (socket.readyState === WebSocket.OPEN) socket.send(text);
    },
    onMessage: (listener) => {
      socket.on('message', (data: RawData, isBinary) => {
        if (!isBinary && Buffer.isBuffer(data)) listener(data.toString());
      });
    },
    onClose: (listener) => {
      socket.once('close', listener);
    },
  };
}

/** Pings a socket periodically and terminates it on a missed pong or a protocol error. */
function watch(socket: WebSocket): void {
  let answered = true;
  const timer = setInterval(() => {
    if (!answered) {
      socket.terminate();
      return;
    }
    answered = false;
    socket.ping();
  }, PING_EVERY_MS);
  timer.unref();
  socket.on('pong', () => {
    answered = true;
  });
  socket.on('error', () => {
    socket.terminate();
  });
  socket.once('close', () => {
    clearInterval(timer);
  });
}
