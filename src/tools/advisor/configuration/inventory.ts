import { LabError } from '../../../shared/basics/errors';
import { MAX_INVENTORY_GROUPS, tooMany } from '../../../shared/basics/limits';
import { checkReading, type Host } from './host';
import { checkHostCount, hostsNamedBy } from './hostRanges';
import type { GroupPart, InventoryFile } from './inventoryFile';

interface Group {
  readonly name: string;
  readonly variables: string;
  /** Length of the longest chain of parents, up to `all`. */
  readonly depth: number;
  readonly priority: number;
  readonly ancestors: readonly Group[];
}

const PRIORITY = /\bansible_group_priority ?= ?["']?(-?\d+)/;

/**
 * Lists the hosts of an Ansible inventory, each with its own variables and then those of its groups and their parents.
 *
 * @throws LabError for an invalid range of hosts, a group that contains itself, or an inventory beyond the limits
 */
export function inventoryHosts({ parts, loose }: InventoryFile): Host[] {
  const listed = hostsByName(parts);
  if (listed.size === 0) return [];
  const groupCalled = groupLookup(parts);
  const shared = [[...loose, groupCalled('all').variables].join('\n')];
  let characters = 0;
  return [...listed].map(([name, { groupNames, variables }]) => {
    const own = (groupNames.size > 0 ? [...groupNames] : ['ungrouped']).map(groupCalled);
    const groups = withAncestors(own)
      .filter((group) => group.name !== 'all')
      .sort(strongestFirst);
    characters += groups.reduce(
      (sum, group) => sum + group.name.length + group.variables.length,
      variables.length,
    );
    checkReading(characters);
    return {
      name,
      form: 'machine',
      kinds: groups.map((group) => group.name),
      layers: [[variables], ...groups.map((group) => [group.variables])],
      shared,
    };
  });
}

/** Orders groups by the precedence of their variables (ansible/ansible lib/ansible/inventory/helpers.py). */
function strongestFirst(a: Group, b: Group): number {
  return b.depth - a.depth || b.priority - a.priority || (a.name < b.name ? 1 : -1);
}

function withAncestors(groups: readonly Group[]): Group[] {
  return [...new Set(groups.flatMap((group) => [group, ...group.ancestors]))];
}

interface Listing {
  readonly groupNames: Set<string>;
  variables: string;
}

function hostsByName(parts: readonly GroupPart[]): Map<string, Listing> {
  const listed = new Map<string, Listing>();
  let count = 0;
  for (const part of parts) {
    for (const { pattern, variables } of part.hosts) {
      for (const name of hostsNamedBy(pattern)) {
        checkHostCount(++count);
        const host = listed.get(name) ?? { groupNames: new Set(), variables: '' };
        listed.set(name, host);
        host.variables += `\n${variables}`;
        if (part.name !== 'all') host.groupNames.add(part.name);
      }
    }
  }
  return listed;
}

/** Returns a function that assembles a group from its parts, once. */
function groupLookup(parts: readonly GroupPart[]): (name: string) => Group {
  if (parts.length > MAX_INVENTORY_GROUPS) throw tooMany('This inventory', MAX_INVENTORY_GROUPS, 'groups');
  // An entry is null while its parents are being assembled, to detect cycles.
  const known = new Map<string, Group | null>();
  return function groupCalled(name: string): Group {
    const cached = known.get(name);
    if (cached) return cached;
    if (cached === null)
      throw new LabError(
        'bad-file',
        `The group ${JSON.stringify(name)} is among its own children. Remove it there.`,
      );
    known.set(name, null);
    const parents = parts.filter(({ children }) => children.includes(name)).map((part) => part.name);
    const ancestors = name === 'all' ? [] : withAncestors(['all', ...parents].map(groupCalled));
    const variables = parts.flatMap((part) => (part.name === name ? part.variables : [])).join('\n');
    const group = {
      name,
      variables,
      ancestors,
      depth: Math.max(0, ...ancestors.map(({ depth }) => depth + 1)),
      priority: Number(PRIORITY.exec(variables)?.[1] ?? 1),
    };
    known.set(name, group);
    return group;
  };
}
