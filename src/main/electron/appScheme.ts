import { readFile } from 'node:fs/promises';
import { net, protocol } from 'electron';
import type { OutgoingFile } from '../../lab/runs/outgoingFile';
import { APP_ORIGIN, APP_SCHEME } from '../../shared/contract/bridge';
import { OFFER_PATH } from '../../shared/results/export';
import { headersOf, type FileOffers } from '../../service/windows/fileOffers';
import type { StaticFile } from '../../service/windows/staticFiles';
import { SECURITY_HEADERS } from '../../service/windows/webPolicy';

/** Makes app:// a scheme with an origin of its own, like https. Must come before the app is ready. */
export function registerAppScheme(): void {
  protocol.registerSchemesAsPrivileged([
    { scheme: APP_SCHEME, privileges: { standard: true, secure: true, supportFetchAPI: true } },
  ]);
}

/** Answers app://lab/… with the built window's files and those on offer, and everything else with 404. */
export function setupAppScheme(files: ReadonlyMap<string, StaticFile>, offers: FileOffers): void {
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

/** The page fetches files on offer from its own origin, so these requests must not reach the development server. */
export function setupDevServer(origin: string, offers: FileOffers): void {
  protocol.handle('http', async (request) => {
    const path = request.method === 'GET' ? pathOf(request.url, origin) : null;
    if (path === null) return notFound();
    if (path.startsWith(OFFER_PATH)) return offerAt(path, offers);
    return net.fetch(request, { bypassCustomProtocolHandlers: true });
  });
}

function offerAt(path: string, offers: FileOffers): Response {
  const offered = offers.take(path);
  if (offered === undefined) return notFound();
  return new Response(bodyOf(offered), { headers: { ...SECURITY_HEADERS, ...headersOf(offered) } });
}

function notFound(): Response {
  return new Response('Not found.', { status: 404 });
}

/** The file's bytes, read on demand. */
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

/** The path on our own origin, or null. */
function pathOf(url: string, origin: string): string | null {
  const [address = ''] = url.split(/[?#]/);
  return address.startsWith(`${origin}/`) ? address.slice(origin.length) : null;
}
