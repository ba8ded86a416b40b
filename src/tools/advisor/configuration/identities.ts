import { withoutComments } from '../../../shared/systems/withoutComments';

/** This file finds the values that identify a server: its names and its addresses. */

const assigned = (key: string, value = String.raw`\w[\w.:/-]*`): RegExp =>
  new RegExp(
    String.raw`(?:${key})["']?(?: {0,40}[=:]|(?<=-\w{1,10}) ) {0,40}["']?(${value})(?![^\s"',;}])`,
    'gm',
  );

/** Each pattern captures a name that no two servers share. */
const NAMES = [
  // The --name that follows `docker run` is the container's.
  String.raw`\bETCD_NAME|^(?:\{ ?"?| {0,2}")?name|--name(?<!(?:docker|podman) run(?:(?!--name).){0,500}--name)|etcdserver: name|starting an etcd server.{0,1000}?"name"`,
  String.raw`\bnode[-_]name|^server_name`,
  String.raw`\bnode[._]id|_NODE_ID`,
  'initial-advertise-peer-urls|INITIAL_ADVERTISE_PEER_URLS',
].map((key) => assigned(key));
export const IDENTITIES = [...NAMES, assigned(String.raw`^(?:advertise-addr|node-ip)|network:\s+hostname`)];

/**
 * Each pattern captures an address of Consul, Nomad or Vault. Addresses are weak marks: servers may share that of a load
 * balancer, and one server may override its own.
 */
export const ADDRESSES = [
  ...[
    'bind_addr',
    'advertise_addr',
    'advertise_addr_ipv4',
    'advertise_addr_ipv6',
    'advertise_addr_wan',
    'cluster_addr',
    'api_addr',
    'client_addr',
  ].map((key) => String.raw`\b${key}`),
  ...['advertise', 'addresses'].flatMap((block) =>
    ['rpc', 'serf', 'http', 'https', 'grpc', 'dns'].map(
      (key) => String.raw`\b${block}"?[ =:]{0,40}\{[^}]{0,300}?\b${key}`,
    ),
  ),
].map((key) => assigned(key, String.raw`[\w[][\w.:/[\]-]*`));
/** Matches a default that another file of the same server may override. */
export const ANY_HOST = /(?:^|\/)(?:0\.0\.0\.0|127\.0\.0\.1|localhost|\[::1?\])(?::|$)/;

/** Matches the start of a Patroni file, which is often pasted with etcd's and names a database server. */
const PATRONI = /^(?:name(?:space)?:.*\n){0,2}scope:.*\n(?:name(?:space)?:.*\n){0,2}/gm;

/** Returns the part of a text that the patterns are matched against. */
export function activeIn(text: string): string {
  return withUsualIndent(withoutComments(text)).replaceAll('\\\n', ' ').replaceAll(PATRONI, '');
}

/** Lists the different values that a pattern captures. */
export function valuesIn(text: string, pattern: RegExp): string[] {
  const values = Array.from(text.matchAll(pattern), ([, value = '']) => value);
  return [...new Set(values)].filter((value) => value !== 'default');
}

/** Indents JSON by two spaces, by which the patterns tell a server's own keys from nested ones. */
function withUsualIndent(text: string): string {
  const step = /^\{\n([ \t]+)"/m.exec(text)?.[1]?.length ?? 2;
  return text.replaceAll(/^[ \t]+(?=")/gm, ({ length }) => ' '.repeat((2 * length) / step));
}
