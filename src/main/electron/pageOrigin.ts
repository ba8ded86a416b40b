import { LabError } from '../../shared/basics/errors';
import { APP_ORIGIN } from '../../shared/contract/bridge';

const LOOPBACK_HOSTS: ReadonlySet<string> = new Set(['localhost', '127.0.0.1', '[::1]']);

/**
 * Returns the origin of the window's page: the development server in ELECTRON_RENDERER_URL if set, else the built page.
 * A page from this origin controls the lab, so a packaged app ignores the variable.
 *
 * @throws LabError `bad-argument` if the development server is not an http address on loopback
 */
export function pageOrigin(isPackaged: boolean, env: NodeJS.ProcessEnv): string {
  const address = env['ELECTRON_RENDERER_URL'] ?? '';
  if (isPackaged || address === '') return APP_ORIGIN;
  const url = URL.canParse(address) ? new URL(address) : null;
  if (url?.protocol === 'http:' && LOOPBACK_HOSTS.has(url.hostname)) return url.origin;
  throw new LabError(
    'bad-argument',
    `ELECTRON_RENDERER_URL must be a loopback address such as http://localhost:5173, not "${address}".`,
  );
}
