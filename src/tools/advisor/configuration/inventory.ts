import { isRecord } from '../../../shared/basics/isRecord';
import { withoutComments } from '../../../shared/systems/withoutComments';
import type { Host } from './host';
import { sectionsOf } from './sections';

interface Group {
  readonly name: string;
  readonly hosts: [name: string, variables: readonly string[]][];
  readonly variables: string[];
}

/** Lists the hosts of an Ansible inventory, given as INI text or YAML documents. Host variables override a group's. */
export function inventoryHosts(inventory: string | readonly unknown[]): Host[] {
  const groups =
    typeof inventory === 'string'
      ? groupsInIni(inventory)
      : inventory.flatMap((tree) => groupsInYaml(tree, []));
  const shared = groups.filter(({ name }) => name === 'all').flatMap(({ variables }) => variables);
  const hosts = new Map<string, Host & { kinds: string[]; layers: [string[], string[]] }>();
  for (const group of groups) {
    const ofGroup = group.variables.join('\n');
    for (const [name, variables] of group.hosts) {
      const host = hosts.get(name) ?? { name, kinds: [], layers: [[], []], shared };
      hosts.set(name, host);
      host.layers[0].push(variables.join('\n'));
      if (group.name === 'all') continue;
      host.kinds.push(group.name);
      host.layers[1].push(ofGroup);
    }
  }
  return [...hosts.values()].map((host) =>
    host.kinds.length > 0 ? host : { ...host, kinds: ['ungrouped'] },
  );
}

/** @param inherited the variables of the enclosing groups other than `all` */
function groupsInYaml(tree: unknown, inherited: readonly string[]): Group[] {
  return Object.entries(isRecord(tree) ? tree : {}).flatMap(([name, group]) => {
    if (!isRecord(group)) return [];
    const { hosts, vars, children } = group;
    const variables = [...inherited, ...sectionsOf(vars)];
    const own = Object.entries(isRecord(hosts) ? hosts : {}).map(([host, set]): Group['hosts'][number] => [
      host,
      sectionsOf(set),
    ]);
    return [{ name, hosts: own, variables }, ...groupsInYaml(children, name === 'all' ? [] : variables)];
  });
}

function groupsInIni(text: string): Group[] {
  if (!/^[\w.-]+[ \t]+\w+=|^\[[\w-]+:vars\]/m.test(text) || !/^\[[\w:-]+\]/m.test(text)) return [];
  const groups = new Map<string, Group>();
  let [name, part] = ['all', ''];
  for (const line of withoutComments(text).split('\n')) {
    const header = /^\[([\w-]+)(?::(\w+))?\]/.exec(line);
    if (header !== null) [name = '', part = ''] = header.slice(1);
    const group = groups.get(name) ?? { name, hosts: [], variables: [] };
    groups.set(name, group);
    if (header !== null || line.trim() === '' || part === 'children') continue;
    const host = /^\s*([\w.:[\]-]+)(?=\s*$|\s+\w+=)/.exec(line)?.[1];
    if (part === 'vars') group.variables.push(line);
    else if (host === undefined) return [];
    else group.hosts.push([host, [line]]);
  }
  return [...groups.values()];
}
