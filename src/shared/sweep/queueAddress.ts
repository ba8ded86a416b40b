import { LabError } from '../basics/errors';

/** The Redis that shares a sweep out among machines. */
export interface QueueAddress {
  readonly host: string;
  readonly port: number;
  /** Whether it is spoken to over TLS. */
  readonly tls: boolean;
  readonly username: string | null;
  readonly password: string | null;
  /** The number of its database. */
  readonly database: number;
}

export const QUEUE_PORT = 6379;
const MOST_CHARACTERS = 500;
const FORM = 'redis://HOST:PORT, or rediss://:PASSWORD@HOST:PORT for another machine';

/**
 * Reads `redis://127.0.0.1`, `rediss://:secret@queue.example:6380/2`. Whoever can write to the queue decides what its
 * workers do, so one that other machines reach needs TLS and a password.
 *
 * @param passwordBeside for an address that has none, so that it need not stand in a command line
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

/** Without its password: to be shown and kept. */
export function queueInWords({ host, port, tls }: QueueAddress): string {
  return `${tls ? 'rediss' : 'redis'}://${host.includes(':') ? `[${host}]` : host}:${port}`;
}

function urlOf(text: string): URL {
  const isUrl = text.length <= MOST_CHARACTERS && /^rediss?:\/\//.test(text);
  try {
    if (isUrl) return new URL(text);
  } catch {
    // Said below.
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

/** Does not repeat what was typed: a password may be in it. */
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
