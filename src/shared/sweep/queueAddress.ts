import { LabError } from '../basics/errors';

export interface QueueAddress {
  readonly host: string;
  readonly port: number;
  readonly tls: boolean;
  readonly username: string | null;
  readonly password: string | null;
  readonly database: number;
}

const QUEUE_PORT = 6379;
const MOST_CHARACTERS = 500;
const FORM = 'redis://HOST:PORT, or rediss://:PASSWORD@HOST:PORT for another machine';

/**
 * Parses a queue URL such as `redis://127.0.0.1` or `rediss://:secret@queue.example:6380/2`. Anyone who can write to
 * the queue controls its workers, so a non-loopback address requires TLS and a password.
 *
 * @param passwordBeside used if the URL has no password, which keeps the password off the command line
 * @throws LabError `bad-argument`
 */
export function parseQueueAddress(text: string, passwordBeside: string | null = null): QueueAddress {
  const url = urlOf(text.trim());
  const port = url.port === '' ? QUEUE_PORT : Number(url.port);
  const database = /^\/?(\d{0,5})$/.exec(url.pathname)?.[1];
  if (url.hostname === '' || port === 0 || database === undefined || url.search + url.hash !== '') {
    throw notOne();
  }
  const password = url.password === '' ? passwordBeside : decoded(url.password);
  const address = {
    host: url.hostname.replace(/^\[(.*)\]$/, '$1'),
    port,
    tls: url.protocol === 'rediss:',
    username: url.username === '' ? null : decoded(url.username),
    password: password === '' ? null : password,
    database: Number(database),
  };
  requireSafe(address);
  return address;
}

/** Formats a queue address as a URL without credentials, safe to display and store. */
export function queueInWords({ host, port, tls }: QueueAddress): string {
  return `${tls ? 'rediss' : 'redis'}://${host.includes(':') ? `[${host}]` : host}:${port}`;
}

function urlOf(text: string): URL {
  const isUrl = text.length <= MOST_CHARACTERS && /^rediss?:\/\//.test(text);
  try {
    if (isUrl) return new URL(text);
  } catch {
    // An invalid URL is reported by the throw below.
  }
  throw notOne();
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    throw notOne();
  }
}

/** Creates the error for a malformed queue address. The input is not echoed, because it may contain a password. */
function notOne(): LabError {
  return new LabError('bad-argument', `A queue address must have the form ${FORM}.`);
}

function requireSafe({ host, tls, password }: QueueAddress): void {
  if (isLoopback(host) || (tls && password !== null)) return;
  const lacks = [...(tls ? [] : ['TLS']), ...(password === null ? ['password'] : [])].join(' and no ');
  throw new LabError(
    'bad-argument',
    `A queue on another machine needs TLS and a password, but this address has no ${lacks}: use rediss://:PASSWORD@HOST:PORT. Only a queue on this machine (127.0.0.1) is exempt.`,
  );
}

function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || /^127(\.\d{1,3}){3}$/.test(host);
}
