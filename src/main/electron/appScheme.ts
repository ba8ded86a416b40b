import { readFile } from 'node:fs/promises';
import { net, protocol } from 'electron';
import type { OutgoingFile } from '../../lab/runs/outgoingFile';
import { APP_ORIGIN, APP_SCHEME } from '../../shared/contract/bridge';
import { OFFER_PATH } from '../../shared/results/export';
import { headersOf } from '../../service/windows/fileOffers';
import type { HostedLab } from '../../service/windows/rpc';
import type { StaticFile } from '../../service/windows/staticFiles';
import { SECURITY_HEADERS } from '../../service/windows/webPolicy';

/** Registers app:// as a secure scheme with its own origin, like https. Call before the app is ready. */
export function registerAppScheme(): void {
  protocol.registerSchemesAsPrivileged([
    { scheme: APP_SCHEME, privileges: { standard: true, secure: true, supportFetchAPI: true } },
  ]);
}

/** Serves the built renderer files and offered downloads at app://lab/…, and answers other requests with 404. */
export function setupAppScheme(files: ReadonlyMap<string, StaticFile>, offers: HostedLab['files']): void {
  protocol.handle(APP_SCHEME, async ({ url, method }) => {
    const path = method === 'GET' ? pathOf(url, APP_ORIGIN) : null;
    if (path === null) return notFound();
    if (path.startsWith(OFFER_PATH)) return offerAt(path, offers);
    const file = files.get(path);
    if (file === undefined) return notFound();
    const headers = { ...SECURITY_HEADERS, 'Content-Type': file.contentType };
    return new Response(await readFile(file.path), { headers });
  });
}

/** Intercepts http requests in development: serves offered downloads and passes the rest of `origin` to its server. */
export function setupDevServer(origin: string, offers: HostedLab['files']): void {
  protocol.handle('http', async (request) => {
    const path = request.method === 'GET' ? pathOf(request.url, origin) : null;
    if (path === null) return notFound();
    if (path.startsWith(OFFER_PATH)) return offerAt(path, offers);
    return net.fetch(request, { bypassCustomProtocolHandlers: true });
  });
}

function offerAt(path: string, offers: HostedLab['files']): Response {
  const offered = offers.take(path);
  if (offered === undefined) return notFound();
  return new Response(bodyOf(offered), { headers: { ...SECURITY_HEADERS, ...headersOf(offered) } });
}

function notFound(): Response {
  return new Response('Not found.', { status: 404 });
}

/** Returns a stream that reads the file's bytes on demand. */
function bodyOf(file: OutgoingFile): ReadableStream<Uint8Array> {
  const pieces = file.open()[Symbol.asyncIterator]();
  const encoder = new TextEncoder();
  return new ReadableStream({
    async pull(controller) {
      const next = await pieces.next();
      if (next.done === true) controller.close();
      else controller.enqueue(typeof next.value === 'string' ? encoder.encode(next.value) : next.value);
    },
    async cancel() {
      await pieces.return?.();
    },
  });
}

/** Returns the URL's path without query or fragment, or null if the URL is not under `origin`. */
function pathOf(url: string, origin: string): string | null {
  const [address = ''] = url.split(/[?#]/);
  return address.startsWith(`${origin}/`) ? address.slice(origin.length) : null;
}
