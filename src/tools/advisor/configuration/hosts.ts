import { isRecord } from '../../../shared/basics/isRecord';
import type { Host } from './host';
import { inventoryHosts } from './inventory';
import { iniInventory, yamlInventory } from './inventoryFile';
import { scriptCommands } from './script';
import { sectionsOf } from './sections';
import { tableRows } from './tableRows';
import { composeServices, kubernetesWorkloads } from './workloads';

/**
 * Lists the hosts in one file. Empty for a text that describes one server, or all servers alike.
 *
 * @param trees the text as parsed by `treesIn`
 */
export function hostsIn(text: string, trees: readonly unknown[] | null): readonly Host[] {
  const documents = trees?.filter(isRecord) ?? [];
  const readers = [
    () => tiupHosts(documents),
    () => composeServices(documents),
    () => kubernetesWorkloads(documents),
    () => inventoryHosts(trees === null ? iniInventory(text) : yamlInventory(documents)),
    () => (trees === null ? tableInstances(text) : []),
    () => (trees === null ? scriptCommands(text) : []),
  ];
  for (const read of readers) {
    const hosts = read();
    if (hosts.length > 0) return hosts;
  }
  return [];
}

type Documents = readonly Readonly<Record<string, unknown>>[];

/** In a TiUP topology, an instance's `config` overrides the entry of its role in `server_configs`. */
function tiupHosts(documents: Documents): Host[] {
  const entries = documents.flatMap((document) => Object.entries(document));
  const others = entries.filter(([key]) => !/_servers$|^server_configs$/.test(key));
  return ['tikv', 'pd'].flatMap((role) => {
    const instances = documents.flatMap((document) => document[`${role}_servers`]).filter(isRecord);
    if (instances.length === 0) return [];
    const ofRole = documents.map(({ server_configs: configs }) => isRecord(configs) && configs[role]);
    const shared = sectionsOf([...ofRole, Object.fromEntries(others)]);
    const sharesHosts = new Set(instances.map(({ host }) => host)).size < instances.length;
    return instances.map(({ host, port, client_port: clientPort, config }, at) => {
      const address = typeof host === 'string' ? host : `${role} ${at + 1}`;
      const ownPort = port ?? clientPort;
      const name = sharesHosts && typeof ownPort === 'number' ? `${address}:${ownPort}` : address;
      return { name, kinds: [role], layers: [sectionsOf(config)], shared };
    });
  });
}

/** The instances in the output of TiDB's SHOW CONFIG. */
function tableInstances(text: string): Host[] {
  const { rows, rest } = tableRows(text);
  const shared = [rest, ...rows.flatMap(({ instance, line }) => (instance === undefined ? line : []))];
  const hosts = new Map<string, Host & { readonly layers: readonly [string[]] }>();
  for (const { instance, line } of rows) {
    if (instance === undefined) continue;
    const host = hosts.get(instance.name) ?? {
      name: instance.name,
      kinds: [instance.type],
      layers: [[]],
      shared,
    };
    hosts.set(instance.name, host);
    host.layers[0].push(line);
  }
  return [...hosts.values()];
}
