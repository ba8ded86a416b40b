import { LabError } from '../../../shared/basics/errors';
import { checkSize } from '../../../shared/basics/limits';
import type { SystemId } from '../../../shared/systems';
import { EXPRESSION } from '../../../shared/systems/valueInText';
import { withoutComments } from '../../../shared/systems/withoutComments';
import { stemOf, type Host } from './host';
import { hostsInPaste } from './joinedFiles';
import { joinedServers } from './joinLists';
import { repaired } from './pastedText';
import { statedReplicas } from './replicas';
import { treesIn } from './sections';
import { serversAmong } from './servers';
import { withoutUnloaded } from './unloadedFiles';

const ASSIGNED = String.raw`\\?["']?(?:\s+value:|\s*[=:]| )\s*(?:[>|]-?\s+)?["']?`;
const EXPECTED = new RegExp(String.raw`bootstrap[-_]?expect${ASSIGNED}(\d+)`, 'i');
const LISTED = new RegExp(
  String.raw`(?:initial[-_]cluster|controller[._]quorum[._]voters)${ASSIGNED}((?:,[\s\\]+(?=[\w.-]+(?:=http|@))|[^\s"'])+)`,
  'gi',
);

/** A shorter list is taken as an excerpt, or as that of an early member of a cluster that grew. */
const FEWEST_LISTED = 3;
/** A longer list of hosts is taken to include clients or several clusters. */
const MOST_HOSTS = 9;
/** The systems whose Raft groups have three replicas by default, however many servers there are. */
const SHARDED: readonly SystemId[] = ['tikv', 'cockroachdb', 'redpanda', 'rabbitmq'];

/** Returns the number of voters that a configuration states or lists, or null if it gives no reliable number. */
export function clusterSizeIn(id: SystemId, configuration: string): number | null {
  try {
    checkSize('This text', configuration.length, 'configuration');
    const text = repaired(configuration);
    const trees = treesIn(text);
    const active = withoutComments(text);
    return (
      statedVoters(active) ??
      ifPlausible(
        id,
        listedServers(id, hostsInPaste(id, withoutUnloaded(id, configuration).text, trees).hosts),
      ) ??
      ifPlausible(id, statedReplicas(id, trees ?? [])) ??
      ifPlausible(id, joinedServers(id, active))
    );
  } catch (error) {
    // `readConfiguration` reports the same error.
    if (error instanceof LabError) return null;
    throw error;
  }
}

function ifPlausible(id: SystemId, servers: number | null): number | null {
  const most = SHARDED.includes(id) ? FEWEST_LISTED : MOST_HOSTS;
  return servers !== null && servers >= FEWEST_LISTED && servers <= most ? servers : null;
}

function statedVoters(text: string): number | null {
  const expected = Number(EXPECTED.exec(text)?.[1] ?? 0);
  if (expected > 0) return expected;
  const longest = [...text.matchAll(LISTED)].reduce(
    (most, [, list = '']) => Math.max(most, membersIn(list)),
    0,
  );
  return longest >= FEWEST_LISTED ? longest : null;
}

/** Counts the members in a list, where an etcd member appears once for each of its peer URLs. */
function membersIn(list: string): number {
  const names = list
    .split(/,[\s\\]*/)
    .filter((entry) => entry !== '')
    .map((entry) => entry.replace(/=.*/, ''));
  // All placeholders of a template are rewritten alike, though they stand for different names.
  return list.includes(`\${${EXPRESSION}`) ? names.length : new Set(names).size;
}

function listedServers(id: SystemId, hosts: readonly Host[]): number | null {
  const servers = serversAmong(id, hosts, () => false);
  if (servers.some(({ form }) => form === 'template')) return null;
  // A service with another kind of name, such as vault-init beside vault1, may use the image without being a server.
  const stems = servers
    .filter(({ command, form }) => command !== undefined && form !== 'file')
    .map(({ name }) => stemOf(name));
  return new Set(stems).size > 1 ? null : new Set(servers.map(({ name }) => name)).size;
}
