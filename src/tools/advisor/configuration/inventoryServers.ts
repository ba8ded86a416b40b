import type { SystemId } from '../../../shared/systems';
import type { Host } from './host';

/** Patterns for the word that names a system in a group's name, where that is not just its id. */
const PRODUCTS: Readonly<Partial<Record<SystemId, string>>> = {
  etcd: 'etcd|pd',
  k3s: 'k3s|rke2',
  cockroachdb: 'cockroach(?:db)?|crdb',
};
/** The systems whose own group may also hold hosts that do not vote. */
const WITH_AGENTS: readonly SystemId[] = ['k3s', 'consul', 'nomad', 'kafka'];
const SERVER = '(?:server|master|controller|control[_-]?plane)s?';
const CLIENT = /(?:^|[_-])(?:client|agent|worker|proxy|proxie|gateway|lb|exporter|backup|connect|ui)s?$/i;

/** Picks the machines of an inventory that vote in a system's elections. Empty if no group or role shows which do. */
export function inventoryServers(
  id: SystemId,
  machines: readonly Host[],
  setsTiming: (host: Host) => boolean,
): readonly Host[] {
  const product = `(?:${PRODUCTS[id] ?? id})`;
  const roleVariable = new RegExp(
    String.raw`\b${product}_(?:node_)?(?:role|type|server(?:_enabled)?) ?= ?["']?(\w+)`,
  );
  const labels = new Map(machines.map((host) => [host, [...host.kinds, ...roleOf(host, roleVariable)]]));
  const labelled = (hosts: readonly Host[], source: string): Host[] => {
    const pattern = new RegExp(`^${source}$`, 'i');
    return hosts.filter((host) =>
      labels.get(host)?.some((label) => pattern.test(label) && !CLIENT.test(label)),
    );
  };
  const members = firstFilled(
    labelled(machines, `${product}[_-]${SERVER}`),
    labelled(machines, product),
    labelled(machines, `(?:.*[_-])?${product}(?:[_-].*)?`),
  );
  const serverRole = `(?:(?:kube|k8s)[_-])?${SERVER}`;
  if (members.length === 0) {
    const areAlike = new Set([...labels.values()].map(String)).size === 1;
    if (areAlike && hasVariableOf(product, machines)) return machines;
    const byRole = labelled(machines, serverRole);
    // A group called "servers" is a weaker sign than a timeout that is set for other hosts only.
    return byRole.some(setsTiming) || !machines.some(setsTiming) ? byRole : [];
  }
  if (!WITH_AGENTS.includes(id)) return members;
  return firstFilled(
    labelled(members, `${product}[_-]${SERVER}`),
    labelled(members, serverRole),
    members.filter((host) => !labels.get(host)?.some((label) => CLIENT.test(label))),
  );
}

function firstFilled(...choices: (readonly Host[])[]): readonly Host[] {
  return choices.find((hosts) => hosts.length > 0) ?? [];
}

/** Returns the role that a variable such as `consul_node_role` or `nomad_server` gives to the host, if any. */
function roleOf({ layers }: Host, variable: RegExp): string[] {
  return layers
    .flat()
    .flatMap((section) => variable.exec(section)?.[1] ?? [])
    .slice(0, 1)
    .map((role) =>
      role.replace(/^(?:true|yes|both|bootstrap)$/i, 'server').replace(/^(?:false|no)$/i, 'client'),
    );
}

function hasVariableOf(product: string, machines: readonly Host[]): boolean {
  const variable = new RegExp(String.raw`\b${product}_`, 'i');
  const sections = new Set(machines.flatMap(({ layers, shared }) => [...layers.flat(), ...shared]));
  return [...sections].some((section) => variable.test(section));
}
