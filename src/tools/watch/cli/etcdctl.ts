import { createSecureContext, type SecureContext } from 'node:tls';
import { readTextFile } from '../../../lab/basics/inputFile';
import type { EtcdTarget } from '../etcdDiscovery';
import type { Login } from '../etcdGateway';
import { readCaFile } from '../../../lab/basics/caFile';
import { LabError, messageOf } from '../../../shared/basics/errors';
import { inSeries } from '../../../shared/basics/format';
import {
  describeDefault,
  milliseconds,
  text,
  texts,
  itemsIn,
  type Flag,
  type Values,
} from '../../../terminal/commandLine/flag';
import { typedName } from '../../../terminal/commandLine/words';
import { note } from '../../../terminal/io/output';

const DIAL_TIMEOUT_MS = 2000;
const COMMAND_TIMEOUT_MS = 1000;
const TIMEOUTS = { min: 1, max: 3_600_000 };

/** The connection flags of etcdctl. Each has an ETCDCTL_* variable. */
export const ETCDCTL_FLAGS = {
  endpoints: texts('<urls>', 'Client or metrics URLs of all members, separated by commas'),
  cluster: booleanSwitch('Watch all members in the cluster’s member list'),
  cacert: text('<file>', 'CA certificate, PEM'),
  cert: text('<file>', 'Client certificate, PEM'),
  key: text('<file>', 'Client key, PEM'),
  user: secret('<name[:password]>', 'User for authentication'),
  password: secret('<password>', 'Password; ETCDCTL_PASSWORD keeps it out of the process list'),
  insecureSkipTlsVerify: booleanSwitch('Do not verify server certificates'),
  insecureTransport: booleanSwitch('With =false, use https even without certificate flags'),
  dialTimeout: describeDefault(String(DIAL_TIMEOUT_MS), milliseconds(TIMEOUTS, 'Connection timeout, ms')),
  commandTimeout: describeDefault(String(COMMAND_TIMEOUT_MS), milliseconds(TIMEOUTS, 'Poll timeout, ms')),
};

type Given = Values<typeof ETCDCTL_FLAGS>;

/**
 * Builds the connection settings from flags and ETCDCTL_* variables. A flag overrides its variable.
 *
 * @throws LabError for an invalid setting; the message never quotes an endpoint, user or password
 */
export function etcdTargetOf(flags: Given, env: NodeJS.ProcessEnv = process.env): EtcdTarget {
  const used: string[] = [];
  const variable = <Value>(key: keyof Given, flag: Flag<Value>): Value => {
    const name = `ETCDCTL_${typedName(key).slice(2).replaceAll('-', '_').toUpperCase()}`;
    const value = env[name] ?? '';
    if (value === '') return flag.absent;
    used.push(name);
    return flag.read([value], name);
  };
  const all = ETCDCTL_FLAGS;
  const endpoints = flags.endpoints.length > 0 ? flags.endpoints : variable('endpoints', all.endpoints);
  const files = {
    cacert: flags.cacert ?? variable('cacert', all.cacert),
    cert: flags.cert ?? variable('cert', all.cert),
    key: flags.key ?? variable('key', all.key),
  };
  const skipTlsVerify =
    flags.insecureSkipTlsVerify ?? variable('insecureSkipTlsVerify', all.insecureSkipTlsVerify) ?? false;
  const allowsHttp = flags.insecureTransport ?? variable('insecureTransport', all.insecureTransport) ?? true;
  const user = flags.user ?? variable('user', all.user);
  const needsPassword = user !== undefined && flags.user?.includes(':') !== true;
  const password = flags.password ?? (needsPassword ? variable('password', all.password) : undefined);
  const dialTimeoutMs = flags.dialTimeout ?? variable('dialTimeout', all.dialTimeout) ?? DIAL_TIMEOUT_MS;
  const requestTimeoutMs =
    flags.commandTimeout ?? variable('commandTimeout', all.commandTimeout) ?? COMMAND_TIMEOUT_MS;
  const cluster = flags.cluster ?? variable('cluster', all.cluster) ?? false;
  if (used.length > 0) note(`Using ${inSeries(used)} from the environment.`);

  const usesTls = skipTlsVerify || !allowsHttp || Object.values(files).some((file) => file !== undefined);
  const urls = urlsIn(endpoints, usesTls ? 'https' : 'http');
  if (usesTls && urls.every(({ protocol }) => protocol === 'http:'))
    note('The TLS settings are not used: every endpoint starts with http://.');
  const login = loginOf(user, password);
  const secureContext = secureContextOf(files);
  return { urls, cluster, options: { secureContext, skipTlsVerify, login, dialTimeoutMs, requestTimeoutMs } };
}

function urlsIn(given: readonly string[], scheme: string): URL[] {
  const texts = given.flatMap(itemsIn).filter((each) => each !== '');
  if (texts.length === 0) {
    throw new LabError(
      'bad-argument',
      'watch needs --endpoints or ETCDCTL_ENDPOINTS with the members’ client URLs, such as http://127.0.0.1:2379.',
    );
  }
  return texts.map((each, i) => {
    const whole = each.includes('://') ? each : `${scheme}://${each}`;
    const url = URL.canParse(whole) ? new URL(whole) : null;
    const isHttp = url?.protocol === 'http:' || url?.protocol === 'https:';
    // Reject an `@` after the host: with a slash in a password, the part before it would be parsed as the port.
    if (isHttp && !`${url.pathname}${url.search}${url.hash}`.includes('@')) return url;
    throw new LabError(
      'bad-argument',
      `Endpoint ${i + 1} is invalid: --endpoints must be HOST:PORT, http://HOST:PORT or https://HOST:PORT.`,
    );
  });
}

/** Parses the credentials. As in etcdctl, the name may contain a colon if the password is given separately. */
function loginOf(user: string | undefined, password: string | undefined): Login | undefined {
  if (user === undefined) {
    if (password === undefined) return undefined;
    throw new LabError('bad-argument', '--password needs --user.');
  }
  if (password !== undefined) return { name: user, password };
  const colon = user.indexOf(':');
  if (colon > 0) return { name: user.slice(0, colon), password: user.slice(colon + 1) };
  throw new LabError(
    'bad-argument',
    '--user needs a name and a password: set ETCDCTL_PASSWORD, or use --password or --user NAME:PASSWORD.',
  );
}

function secureContextOf(files: Pick<Given, 'cacert' | 'cert' | 'key'>): SecureContext {
  if ((files.cert === undefined) !== (files.key === undefined))
    throw new LabError('bad-argument', 'A client certificate needs both --cert and --key.');
  const ca = files.cacert === undefined ? undefined : readCaFile(files.cacert);
  const [cert, key] = [files.cert, files.key].map((path) => path && readTextFile(path, 'pem'));
  try {
    return createSecureContext({ ca, cert, key });
  } catch (cause) {
    throw new LabError(
      'bad-file',
      `--cert and --key must be a PEM certificate and its unencrypted key (${messageOf(cause)}).`,
      { cause },
    );
  }
}

/** Defines a flag written `--flag` or `--flag=VALUE`, where VALUE is 1, t, true, 0, f or false in any letter case. */
function booleanSwitch(about: string): Flag<boolean | undefined> {
  return {
    placeholder: null,
    about,
    absent: undefined,
    choices: ['true', 'false'],
    read(given, name) {
      const value = given.at(-1) ?? '';
      if (/^(?:1|t|true)$/i.test(value)) return true;
      if (/^(?:0|f|false)$/i.test(value)) return false;
      throw new LabError('bad-argument', `${name} must be true or false.`);
    },
  };
}

/** Defines a text flag whose value keeps its leading and trailing spaces. */
function secret(placeholder: string, about: string): Flag<string | undefined> {
  const once = text(placeholder, about);
  return { ...once, read: (given, name) => (once.read(given, name) === undefined ? undefined : given[0]) };
}
