import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { isSystemError } from '../../lab/runs/fileCalls';
import { LabError, messageOf } from '../../shared/basics/errors';
import { OFFER_PATH } from '../../shared/results/export';
import type { Destination, FileTransfer } from '../../service/windows/fileTransfer';
import { serveLab, type HostedLab } from '../../service/windows/rpc';
import { acceptSockets } from './sockets';
import { Gate, urlOf } from './gate';
import { listStaticFiles, type StaticFile } from '../../service/windows/staticFiles';
import { SECURITY_HEADERS } from '../../service/windows/webPolicy';

export interface BrowserHost {
  /** URL for the user to open, including the access token: http://127.0.0.1:PORT/?token=… */
  readonly url: string;
  readonly port: number;
  close(): Promise<void>;
}

export interface BrowserHostOptions {
  readonly lab: HostedLab;
  /** Folder of the built renderer (out/renderer). */
  readonly rendererFolder: string;
  /** TCP port to listen on; 0 selects any free port. */
  readonly port: number;
}

/**
 * Serves the window and its lab to browsers on this machine only.
 * @throws LabError `bad-argument` when the port cannot be used.
 */
export async function startBrowserHost({
  lab,
  rendererFolder,
  port: wanted,
}: BrowserHostOptions): Promise<BrowserHost> {
  const files = await listStaticFiles(rendererFolder);
  const server = createServer();
  server.listen(wanted, '127.0.0.1');
  await once(server, 'listening').catch((error: unknown) => {
    throw portProblem(wanted, error);
  });
  const port = portOf(server.address());
  const gate = new Gate(port);
  server.on('request', (request, response) => {
    answer(request, response, { gate, files, offers: lab.files }).catch(() => response.destroy());
  });
  const endSockets = acceptSockets(server, gate, (channel) => {
    serveLab(channel, lab);
  });
  return {
    url: `http://127.0.0.1:${port}/?token=${gate.token}`,
    port,
    async close() {
      endSockets();
      const closed = once(server, 'close');
      server.close();
      server.closeAllConnections();
      await closed;
    },
  };
}

interface Served {
  readonly gate: Gate;
  readonly files: ReadonlyMap<string, StaticFile>;
  readonly offers: HostedLab['files'];
}

async function answer(
  request: IncomingMessage,
  response: ServerResponse,
  { gate, files, offers }: Served,
): Promise<void> {
  const url = urlOf(request);
  const verdict = gate.admits(request);
  if (url === null || verdict === 'refuse') {
    refuse(response, 403, 'Open the address printed in the terminal: it includes the access token.');
  } else if (request.method !== 'GET' && request.method !== 'HEAD') {
    refuse(response, 405, 'Only GET and HEAD are supported.');
  } else if (verdict === 'exchange') {
    response.writeHead(303, { ...SECURITY_HEADERS, Location: '/', 'Set-Cookie': gate.setCookie });
    response.end();
  } else if (url.pathname.startsWith(OFFER_PATH) && request.method === 'GET') {
    await sendOffer(response, offers.offeredAt(url.pathname));
  } else {
    await sendFile(response, files.get(url.pathname), request.method === 'HEAD');
  }
}

async function sendOffer(response: ServerResponse, transfer: FileTransfer | undefined): Promise<void> {
  if (transfer === undefined) {
    refuse(response, 404, 'This file was already downloaded, or its link has expired: export it again.');
    return;
  }
  const { fileName, mimeType } = transfer.file;
  response.writeHead(200, {
    ...SECURITY_HEADERS,
    'Content-Type': mimeType,
    // RFC 6266: the browser saves the file under this name, and never renders it as a page.
    'Content-Disposition': `attachment; filename*=UTF-8''${encodeURIComponent(fileName).replaceAll("'", '%27')}`,
  });
  // The headers open the browser's save dialog, which must not wait for the content.
  response.flushHeaders();
  const browser: Destination = async (content, signal) => {
    await pipeline(content, response, { signal }).catch((error: unknown) => {
      if (isSystemError(error, 'ERR_STREAM_PREMATURE_CLOSE'))
        throw new Error('The browser stopped the download.');
      throw error;
    });
    return null;
  };
  await transfer.saveTo(() => Promise.resolve(browser));
}

async function sendFile(
  response: ServerResponse,
  file: StaticFile | undefined,
  headOnly: boolean,
): Promise<void> {
  if (file === undefined) {
    refuse(response, 404, 'Not found.');
    return;
  }
  const body = await readFile(file.path);
  response.writeHead(200, {
    ...SECURITY_HEADERS,
    'Content-Type': file.contentType,
    'Content-Length': body.length,
  });
  response.end(headOnly ? undefined : body);
}

function refuse(response: ServerResponse, status: number, why: string): void {
  response.writeHead(status, { ...SECURITY_HEADERS, 'Content-Type': 'text/plain; charset=utf-8' });
  response.end(`${why}\n`);
}

function portOf(address: AddressInfo | string | null): number {
  if (address === null || typeof address === 'string') throw new Error('the server is not on a port');
  return address.port;
}

function portProblem(port: number, error: unknown): LabError {
  const code = error instanceof Error && 'code' in error ? error.code : undefined;
  const why =
    code === 'EADDRINUSE'
      ? `Port ${port} is in use`
      : code === 'EACCES'
        ? `Port ${port} needs administrator rights`
        : `Port ${port} cannot be used (${messageOf(error)})`;
  return new LabError('bad-argument', `${why}: choose another from 1024 to 65535, or 0 for any free port.`, {
    cause: error,
  });
}
