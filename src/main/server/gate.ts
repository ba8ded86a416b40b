import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';

export type GuardedRequest = Pick<IncomingMessage, 'url' | 'headers'>;

const HTTP_PORT = 80;

/**
 * Access control for the HTTP server, which every program and web page on this machine can reach. A request must have
 * this server as its Host (against DNS rebinding) and as its Origin if it sends one, and must carry the access token,
 * either in the URL or in the cookie that the URL was exchanged for.
 */
export class Gate {
  readonly token = randomBytes(32).toString('base64url');
  private readonly cookieName: string;
  private readonly hosts: readonly string[];

  constructor(port: number) {
    // The cookie name includes the port, because cookies are shared across ports and several labs may be running.
    this.cookieName = `raft_lab_${port}`;
    // Browsers omit the default port 80 from the Host and Origin headers.
    this.hosts = ['127.0.0.1', 'localhost'].map((name) => (port === HTTP_PORT ? name : `${name}:${port}`));
  }

  /** Decides whether to admit a request. `exchange` means a valid token is in the URL and should become a cookie. */
  admits(request: GuardedRequest): 'pass' | 'exchange' | 'refuse' {
    const { host, origin, cookie } = request.headers;
    if (host === undefined || !this.hosts.includes(host)) return 'refuse';
    if (origin !== undefined && !this.isOwnOrigin(origin)) return 'refuse';
    const given = urlOf(request)?.searchParams.get('token');
    if (given !== null && given !== undefined) return isSame(given, this.token) ? 'exchange' : 'refuse';
    const kept = cookieValue(cookie ?? '', this.cookieName);
    return kept !== null && isSame(kept, this.token) ? 'pass' : 'refuse';
  }

  /**
   * Whether to admit a WebSocket upgrade. Like `admits`, but requires the Origin header, which browsers always send.
   */
  admitsSocket(request: GuardedRequest): boolean {
    return request.headers.origin !== undefined && this.admits(request) !== 'refuse';
  }

  /**
   * Set-Cookie header value for the access token. SameSite is Lax, not Strict, because the printed URL may be a link in
   * another site, such as a web terminal, which makes the redirect cross-site. Lax still lets other sites only navigate
   * here, not load resources.
   */
  get setCookie(): string {
    return `${this.cookieName}=${this.token}; HttpOnly; SameSite=Lax; Path=/`;
  }

  private isOwnOrigin(origin: string): boolean {
    return this.hosts.some((host) => origin === `http://${host}`);
  }
}

/** Parses the request's URL, or returns null if its target is not a valid absolute path. */
export function urlOf(request: GuardedRequest): URL | null {
  const path = request.url ?? '';
  const text = `http://127.0.0.1${path}`;
  return path.startsWith('/') && URL.canParse(text) ? new URL(text) : null;
}

function cookieValue(header: string, name: string): string | null {
  const pairs = header.split(';').map((pair) => pair.trim());
  return pairs.find((pair) => pair.startsWith(`${name}=`))?.slice(name.length + 1) ?? null;
}

/** Compares two strings in constant time, so that timing does not reveal how much of a secret matched. */
function isSame(a: string, b: string): boolean {
  return timingSafeEqual(digest(a), digest(b));
}

function digest(text: string): Buffer {
  return createHash('sha256').update(text).digest();
}
