import type { SystemId } from '../../../shared/systems';
import { stemOf } from './host';

/** Patterns for the options that list the servers to contact at startup. */
const JOIN_OPTIONS: Readonly<Partial<Record<SystemId, string>>> = {
  consul: '(?:retry|start)[-_]join',
  nomad: '(?:retry|start)[-_]join',
  vault: 'leader_api_addr',
  nats: 'routes',
  kafka: 'controller[._]quorum[._]bootstrap[._]servers',
};
/** The options that give the address at which its peers reach a server, the most telling first. */
const OWN_ADDRESS = [
  'cluster_addr',
  'advertise(?:_addr)?',
  'bind(?:_addr)?',
  '(?<!leader_)api_addr',
  'listen',
];
const OWN_NAME = 'node_id|node_name|server_name';
/** Pattern for a list in brackets, a YAML list, a quoted text or a word. */
const VALUE = String.raw`\[(?:\[[\w:]*\]|[^[\]])*\]|(?:- \S+\s*)+|"[^"\n]*"|\S+`;
/** Captures the host and port of an address or URL. */
const ADDRESS = /^(?:[\w-]+:\/\/)?(?:[^@]*@)?([\w.-]+|\[[\w:]+\])(:\d+)?\/?$/;
const IP_ADDRESS = /^[\d.]+$|^\[/;
const LOCAL = /^(?:0\.0\.0\.0|127\..*|localhost|\[::1?\]|\d+)$/;

/**
 * Returns the number of servers that a join list implies, or null. Such a list may leave out the server that it
 * configures, so an even one counts only if the text shows whether it does.
 *
 * @param text a configuration without comments
 */
export function joinedServers(id: SystemId, text: string): number | null {
  const option = JOIN_OPTIONS[id];
  if (option === undefined || /\bauto_join\b/.test(text)) return null;
  const entries = valuesOf(option, text);
  // An entry that is no address, such as a cloud query or a placeholder, may stand for any number of servers.
  if (!entries.every((entry) => ADDRESS.test(entry))) return null;
  const listed = new Set(entries.map((entry) => entry.replace(ADDRESS, '$1$2'))).size;
  const hosts = new Set(entries.flatMap(hostOf));
  const isListed = hosts.size === listed ? listsItself(text, [...hosts]) : null;
  if (isListed === true) return listed;
  // Three servers besides this one are more often a few seeds than a cluster of four.
  const servers = isListed === false ? listed + 1 : listed;
  return servers % 2 === 1 ? servers : null;
}

/** Whether the configured server is among the hosts. Null if its address is missing or written in another way. */
function listsItself(text: string, hosts: readonly string[]): boolean | null {
  const addresses = OWN_ADDRESS.flatMap((option) => valuesOf(option, text))
    .flatMap(hostOf)
    .filter((host) => !LOCAL.test(host));
  const names = valuesOf(OWN_NAME, text);
  const own = new Set([...addresses, ...names].map(shortName));
  if (hosts.some((host) => own.has(shortName(host)))) return true;
  const isLikeHosts = (other: string): boolean => hosts.every((host) => shapeOf(host) === shapeOf(other));
  return [...addresses.slice(0, 1), ...names.slice(0, 1)].some(isLikeHosts) ? false : null;
}

const hostOf = (address: string): string[] => ADDRESS.exec(address)?.slice(1, 2) ?? [];

const shortName = (host: string): string => (IP_ADDRESS.test(host) ? host : host.replace(/\..*/, ''));

/** Returns the part that the hosts of one cluster usually share: the network's start, or the name without its number. */
function shapeOf(host: string): string {
  return IP_ADDRESS.test(host) ? host.replace(/[.:].*/, '') : stemOf(shortName(host));
}

function valuesOf(option: string, text: string): string[] {
  const pattern = new RegExp(String.raw`(?<![a-z])(?:${option})["']?(?:\s*[=:]| )\s*(${VALUE})`, 'gi');
  return [...text.matchAll(pattern)]
    .flatMap(([, value = '']) => value.replace(/^\[(.*)\]$/s, '$1').split(/[\s,"']+/))
    .filter((word) => /\w/.test(word));
}
