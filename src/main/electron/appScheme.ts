import { readFile } from 'node:fs/promises';
import { net, protocol } from 'electron';
import { APP_ORIGIN, APP_SCHEME } from '../../shared/contract/bridge';
import type { StaticFile } from '../../service/windows/staticFiles';
import { SECURITY_HEADERS } from '../../service/windows/webPolicy';

/** Registers app:// as a secure scheme with its own origin, like https. Call before the app is ready. */
export function registerAppScheme(): void {
  protocol.registerSchemesAsPrivileged([
    { scheme: APP_SCHEME, privileges: { standard: true, secure: true, supportFetchAPI: true } },
  ]);
}

/** Serves the built renderer files at app://lab/…, and answers other requests with 404. */
export function setupAppScheme(files: ReadonlyMap<string, StaticFile>): void {
  protocol.handle(APP_SCHEME, async ({ url, method }) => {
    const path = method === 'GET' ? pathOf(url, APP_ORIGIN) : null;
    if (path === null) return notFound();
    const file = files.get(path);
    if (file === undefined) return notFound();
    const headers = { ...SECURITY_HEADERS, 'Content-Type': file.contentType };
    return new Response(await readFile(file.path), { headers });
  });
}

/** Intercepts http requests in development: passes those of `origin` to its server, and answers others with 404. */
export function setupDevServer(origin: string): void {
  protocol.handle('http', async (request) => {
    const path = request.method === 'GET' ? pathOf(request.url, origin) : null;
    if (path === null) return notFound();
    return net.fetch(request, { bypassCustomProtocolHandlers: true });
  });
}

function notFound(): Response {
  return new Response('Not found.', { status: 404 });
}

/** Returns the URL's path without query or fragment, or null if the URL is not under `origin`. */
function pathOf(url: string, origin: string): string | null {
  const [address = ''] = url.split(/[?#]/);
  return address.startsWith(`${origin}/`) ? address.slice(origin.length) : null;
}
