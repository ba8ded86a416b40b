import { LabError, messageOf } from '../../shared/basics/errors';
import { plainLine } from '../../shared/basics/plainLine';
import { EtcdEndpoint, type EndpointOptions } from './etcdEndpoint';
import type { ListedMember } from './etcdGateway';
import { optionName } from './optionNames';

export interface EtcdTarget {
  readonly urls: readonly URL[];
  readonly options: EndpointOptions;
  /** Whether to watch the client URLs in the member list instead of `urls`. */
  readonly cluster: boolean;
}

export interface EtcdCluster {
  /** The endpoints to watch, each already polled once. */
  readonly endpoints: readonly EtcdEndpoint[];
  /** Number of voting members, or null if no endpoint serves the member list. */
  readonly voters: number | null;
}

/** @throws LabError `bad-argument` if no member responds, the clusters differ, or `--cluster` finds no client URLs */
export async function findCluster(target: EtcdTarget, onNote: (note: string) => void): Promise<EtcdCluster> {
  const given = await reach(target.urls, target.options);
  const list = await memberList(given);
  const voters = 'members' in list ? list.members.filter(({ isLearner }) => !isLearner).length : null;
  if (!target.cluster) return { endpoints: given, voters };
  closeAll(given);
  if (!('members' in list)) {
    throw new LabError(
      'bad-argument',
      `${optionName('cluster')} needs the member list from the JSON gateway (${list.problem}). List every member in ${optionName('endpoints')} instead.`,
    );
  }
  // The list comes from the server, so it must not move credentials from https to http.
  const urls = list.members.flatMap(
    ({ clientUrls }) =>
      clientUrls
        .flatMap((text) => (URL.canParse(text) ? [new URL(text)] : []))
        .find(({ protocol }) => protocol === 'https:' || protocol === list.protocol) ?? [],
  );
  const missing = `${list.members.length - urls.length} of ${list.members.length} members advertise no ${list.protocol}// client URL`;
  if (urls.length === 0)
    throw new LabError('bad-argument', `${missing}. List them in ${optionName('endpoints')} instead.`);
  if (urls.length < list.members.length) onNote(`${missing}, and are not watched.`);
  return { endpoints: await reach(urls, target.options), voters };
}

export function closeAll(endpoints: readonly EtcdEndpoint[]): void {
  for (const endpoint of endpoints) endpoint.close();
}

async function reach(urls: readonly URL[], options: EndpointOptions): Promise<EtcdEndpoint[]> {
  const distinct = new Map(urls.map((url) => [url.origin, url]));
  const endpoints = Array.from(distinct.values(), (url) => new EtcdEndpoint(url, options));
  await Promise.all(endpoints.map((endpoint) => endpoint.poll()));
  const problem = problemOf(endpoints);
  if (problem === null) return endpoints;
  closeAll(endpoints);
  throw new LabError('bad-argument', problem);
}

function problemOf(endpoints: readonly EtcdEndpoint[]): string | null {
  if (endpoints.every(({ state }) => state.source === null)) {
    const lines = endpoints.map(
      ({ protocol, name, state }) => `${protocol}//${name}: ${state.problem ?? ''}`,
    );
    return ['No etcd member could be read.', ...lines].join('\n');
  }
  const [first, ...others] = endpoints.filter(({ state }) => state.clusterId !== null);
  const foreign = others.find(({ state }) => state.clusterId !== first?.state.clusterId);
  return first && foreign
    ? `${first.name} and ${foreign.name} are in different clusters. Watch one cluster at a time.`
    : null;
}

async function memberList(
  endpoints: readonly EtcdEndpoint[],
): Promise<{ members: ListedMember[]; protocol: string } | { problem: string }> {
  let problem = endpoints.find(({ state }) => state.source === 'metrics')?.state.problem ?? '';
  for (const endpoint of endpoints.filter(({ state }) => state.source === 'status')) {
    try {
      return { members: await endpoint.members(), protocol: endpoint.protocol };
    } catch (error) {
      problem = plainLine(messageOf(error));
    }
  }
  return { problem };
}
