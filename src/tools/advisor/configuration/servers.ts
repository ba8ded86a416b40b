import type { SystemId } from '../../../shared/systems';
import { stemOf, type Host } from './host';
import { inventoryServers } from './inventoryServers';

interface Signs {
  /** Matches the name of the system's image, program or role. */
  readonly kind: RegExp;
  /** Matches the command of a server. Unless `client` is set, a host without it is a client if another host has it. */
  readonly server?: RegExp;
  readonly client?: RegExp;
}

const SERVER_COMMAND = /(?<!\S)server(?!\S)/;
const SERVER_AGENT =
  /(?<!\S)-server(?!\S| false)|(?<!\S)server (?:enabled )?true|bootstrap.expect|AGENT_MODE server/i;

const SIGNS: Readonly<Partial<Record<SystemId, Signs>>> = {
  etcd: {
    kind: /^(?:etcd(?:-amd64|-arm64)?|pd(?:-server)?)$/,
    server: /initial.cluster|peer.urls/i,
    client: /\b(?:etcdctl|pd-ctl|grpc-proxy|gateway start)\b/,
  },
  k3s: { kind: /^(?:k3s|rke2)$/, server: SERVER_COMMAND },
  consul: { kind: /^consul(?:-enterprise|_servers?)?$/, server: SERVER_AGENT },
  nomad: { kind: /^nomad(?:-enterprise|_servers?)?$/, server: SERVER_AGENT },
  vault: {
    kind: /^vault(?:-enterprise|_servers?)?$/,
    server: SERVER_COMMAND,
    client: /(?<!\S)(?:agent|proxy|operator)(?!\S)/,
  },
  tikv: { kind: /^tikv(?:-server)?$/ },
  cockroachdb: { kind: /^cockroach$/, server: /(?<!\S)start(?!\S)/ },
  kafka: {
    kind: /^(?:kafka(?:-native|_controller)?|cp-kafka|cp-server)$/,
    server: /process.roles (?:value )?(?:broker )?controller(?!\S)/i,
  },
  redpanda: { kind: /^redpanda$/, server: /(?<!\S)start(?!\S)/ },
  rabbitmq: { kind: /^rabbitmq$/ },
};

/**
 * Picks the hosts that vote in a system's elections: those that name it, those that set its timeouts, and their like,
 * without its clients.
 */
export function serversAmong(
  id: SystemId,
  hosts: readonly Host[],
  setsTiming: (host: Host) => boolean,
): readonly Host[] {
  const machines = inventoryServers(
    id,
    hosts.filter(({ form }) => form === 'machine'),
    setsTiming,
  );
  if (machines.length > 0) return machines;
  const runs = ({ kinds }: Host, signs?: Signs): boolean => kinds.some((kind) => signs?.kind.test(kind));
  const runsAny = (host: Host): boolean => Object.values(SIGNS).some((signs) => runs(host, signs));
  const named = new Set(
    hosts.filter((host) => runs(host, SIGNS[id]) || (host.form === 'file' && !runsAny(host))),
  );
  const unnamed = hosts.filter((host) => !named.has(host) && (named.size === 0 || !runsAny(host)));
  const setters = unnamed.filter(setsTiming);
  // Without a kind, hosts are alike if their names differ only in a number or a letter at the end.
  const likenesses = ({ kinds, name }: Host): readonly string[] =>
    kinds.length > 0 ? kinds : [` ${stemOf(name)}`];
  const wanted = new Set(setters.flatMap(likenesses));
  const alike = new Set(unnamed.filter((host) => likenesses(host).some((likeness) => wanted.has(likeness))));
  return withoutClients(
    hosts.filter((host) => named.has(host) || alike.has(host)),
    SIGNS[id],
  );
}

function withoutClients(hosts: readonly Host[], signs: Signs | undefined): readonly Host[] {
  const shows = ({ command = '' }: Host, sign?: RegExp): boolean =>
    sign?.test(command.replaceAll(/[\s"',:={}]+/g, ' ')) === true;
  const servers = new Set(hosts.filter((host) => shows(host, signs?.server)));
  // A file that states no role may be an excerpt, or get its role from the command line.
  const hasNoRole = ({ form, command = '' }: Host): boolean => form === 'file' && command.trim() === '';
  return hosts.filter(
    (host) =>
      servers.has(host) ||
      hasNoRole(host) ||
      (signs?.client ? !shows(host, signs.client) : servers.size === 0),
  );
}
