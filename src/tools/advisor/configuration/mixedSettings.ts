import { duration, inSeries } from '../../../shared/basics/format';
import { plainLine } from '../../../shared/basics/plainLine';
import { canonical } from '../../../shared/basics/same';
import { rarestMessages, waitQuantile, type ElectionRules } from '../../../shared/systems/elections';
import type { SystemSetting } from '../../../shared/systems/system';

interface Server {
  readonly name: string;
  readonly setting: SystemSetting;
}

/** The settings of servers that differ in their election timing. */
export interface MixedSettings {
  /** The servers, in the order of the configuration. */
  readonly servers: readonly Server[];
  readonly shortest: SystemSetting;
  /**
   * The least stable combination: the shortest timeout under a leader with the longest heartbeat interval, and without
   * PreVote if one server lacks it. No single server need have this setting.
   */
  readonly weakest: SystemSetting;
  /** False if the servers are only an example, for a text that does not show which has which value. */
  readonly isCertain: boolean;
  /** Sentences that name the servers, and say what their differences do. */
  readonly words: readonly string[];
}

const MOST_NAMES = 4;
const MOST_NAME_LENGTH = 60;
const MOST_GROUPS = 5;

const waitMs = ({ setting }: Server, u = 0): number => waitQuantile(setting.elections.follower, u);

export const shortestFirst = (a: Server, b: Server): number =>
  waitMs(a) - waitMs(b) || waitMs(a, 1) - waitMs(b, 1);

/** Returns undefined if the servers elect alike. */
export function mixedSettings(given: readonly Server[], isCertain = true): MixedSettings | undefined {
  const servers = given.toSorted(shortestFirst);
  const [shortest] = servers;
  const rules = servers.map(({ setting }) => setting.elections);
  if (shortest === undefined || new Set(rules.map((one) => canonical({ ...one, readLeaseMs: 0 }))).size < 2)
    return undefined;
  const own = shortest.setting.elections;
  const elections: ElectionRules = {
    ...own,
    ...rarestMessages(rules),
    preVote: rules.every(({ preVote }) => preVote),
    diskStallsLeader: rules.some(({ diskStallsLeader }) => diskStallsLeader),
  };
  const syncsDiffer = rules.some(({ diskStallsLeader }) => diskStallsLeader !== own.diskStallsLeader);
  const groups = new Map<string, [Server, ...Server[]]>();
  for (const server of servers) {
    const {
      inShort,
      elections: { diskStallsLeader },
    } = server.setting;
    const label = `${inShort}${syncsDiffer && diskStallsLeader ? ', syncs block heartbeats' : ''}`;
    if (groups.get(label)?.push(server) === undefined) groups.set(label, [server]);
  }
  const listed = [...groups].toSpliced(MOST_GROUPS - 1, Math.max(0, groups.size - MOST_GROUPS));
  const having = (holds: (rules: ElectionRules) => boolean): string =>
    namesOf(
      servers.filter(({ setting }) => holds(setting.elections)),
      'or',
    );
  const worse = [
    ...(elections.heartbeatMs > own.heartbeatMs
      ? [
          `with the longest heartbeat interval (${duration(elections.heartbeatMs)}, while ${having(({ heartbeatMs }) => heartbeatMs === elections.heartbeatMs)} leads)`,
        ]
      : []),
    ...(own.preVote && !elections.preVote ? ['without PreVote'] : []),
  ];
  const inShort = `${shortest.setting.inShort}, as on ${namesOf([...groups.values()][0] ?? [])}`;
  const text = [...groups.values()]
    .map((group) => `# ${namesOf(group)}\n${group[0].setting.text}`)
    .join('\n');
  return {
    servers: given,
    shortest: shortest.setting,
    weakest: { ...shortest.setting, inShort, text, elections },
    isCertain,
    words: [
      isCertain
        ? `The ${servers.length} servers in this configuration differ${listed.length < groups.size ? ', among them' : ''}:`
        : 'The servers may differ, so they are judged as in this example:',
      ...listed.map(([label, group]) => `On ${namesOf(group)}: ${label}.`),
      `${['Stability is judged by the shortest timeout, which starts the elections', ...worse].join(', and ')}.`,
      ...failoverDelay(shortest, servers),
    ],
  };
}

/**
 * Returns the rules for a failover among `nodes` nodes. If the configuration lists another number of servers, the nodes
 * get their settings in about the same proportions, always including the shortest and the longest.
 */
export function failoverRules({ servers, shortest }: MixedSettings, nodes: number): ElectionRules {
  const sorted = servers.toSorted(shortestFirst);
  const ofNodes = Array.from({ length: nodes }, (_, at) => {
    const server =
      servers.length === nodes ? servers[at] : sorted[Math.round((at * (servers.length - 1)) / (nodes - 1))];
    return (server?.setting ?? shortest).elections;
  });
  return { ...shortest.elections, ofNodes };
}

/** Explains how the servers with longer timeouts delay a failover, if there are any. */
function failoverDelay(shortest: Server, servers: readonly Server[]): string[] {
  const slower = servers.filter(
    (server) => waitMs(server, 1) > waitMs(shortest, 1) || waitMs(server) > waitMs(shortest),
  );
  if (slower.length === 0) return [];
  const longest = (of: (server: Server) => number): number =>
    slower.reduce((most, server) => Math.max(most, of(server)), 0);
  const refusalMs = longest(refusesMs);
  const refusing = slower.filter((server) => refusesMs(server) === refusalMs);
  const effect =
    refusalMs > refusesMs(shortest)
      ? `${namesOf(refusing)} will ignore candidates for ${duration(refusalMs)} after the last heartbeat, so an election that needs that vote takes at least as long`
      : `if only ${namesOf(slower, 'or')} has the latest log entries, no other server can win, and the election waits up to ${duration(longest((server) => waitMs(server, 1)))}`;
  return [`A longer timeout can delay failover: ${effect}.`];
}

/** How long a server refuses to vote after a heartbeat, at the least. */
function refusesMs(server: Server): number {
  const { refuses } = server.setting.elections;
  if (refuses === null) return 0;
  return refuses === 'until-it-stands' ? waitMs(server) : waitQuantile(refuses, 0);
}

export function namesOf(servers: readonly Pick<Server, 'name'>[], word = 'and'): string {
  const shown = servers.slice(0, servers.length > MOST_NAMES ? MOST_NAMES - 1 : MOST_NAMES);
  const names = shown.map(({ name }) => plainLine(name).slice(0, MOST_NAME_LENGTH));
  return inSeries(
    shown.length < servers.length ? [...names, `${servers.length - shown.length} more`] : names,
    word,
  );
}
