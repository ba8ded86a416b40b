import { linesOf, timesOf, WITH_CAUSE_PER_ELECTION, WITH_ONE_CAUSE } from './incidents';

/** What really happened in each recording, from `truth.json` and each member's own whole log. Uses no product code. */

const WIN =
  /became leader at term (\d+)|election won.*term(?:=|":)(\d+)|term (\d+): elected leader|Self is new JetStream|entering leader state/;
const OWN_ALIASES = [
  /"local-member-id":"(\w+)"/g,
  /starting member (\w+)/g,
  /(?:"advertise-peer-urls":\["|initial advertise peer URLs = )http:\/\/([\d.:]+)/g,
  /Node at (\S+) \[/g,
  /Node ID: '([\w-]+)'/g,
  /\] +Node: +(\S+)/g,
  /Listening for route connections on (\S+)/g,
  /local server ID is (\w+)/g,
];
/** Each pattern captures two aliases of one member. */
const PAIRS = [
  /Voter (?:ID:)?(\S+) (?:Address:)?([\d.:]+)\}/g,
  /"ID":"([^"]+)","Address":"([^"]+)"/g,
  /\((\w{4}) at tcp:([\d.:]+)\)/g,
  /learned server ID (\w{4})\n.*learned remote address tcp:([\d.:]+)/g,
  /(m\d)=http:\/\/([\d.:]+)/g,
];

export const plainAlias = (alias) => alias.replace(/^(?:tcp:|http:\/\/)|\.global$/g, '');

function timedLines(text) {
  const lines = linesOf(text);
  const times = timesOf(lines);
  const isDated = (line, at) => line.includes(times[at]!.slice(11));
  return lines.map((line, at) => {
    // A banner is written just before the next line with a timestamp.
    const next = Math.max(
      at,
      lines.findIndex((other, place) => place >= at && isDated(other, place)),
    );
    const time = times[next]!;
    const fraction = new RegExp(`${time.slice(11)}(\\.\\d+)`).exec(lines[next]!)?.[1] ?? '';
    return { text: line, time, ms: Date.parse(`${time}${fraction}Z`), isDated: isDated(line, at) };
  });
}

function aliasesOf({ logs, truth }) {
  const members = new Map<string, string>();
  for (const [member, text] of Object.entries<string>(logs)) {
    const logged = OWN_ALIASES.flatMap((words) => [...text.matchAll(words)].map((found) => found[1]));
    for (const alias of [member, ...Object.values(truth.members?.[member] ?? {}), ...logged])
      members.set(alias as string, member);
  }
  const all = Object.values(logs).join('');
  for (const [, a, b] of PAIRS.flatMap((words) => [...all.matchAll(words)])) {
    const member = members.get(a!) ?? members.get(b!);
    if (member !== undefined) members.set(a!, member).set(b!, member);
  }
  return members;
}

function winsIn(lines, member) {
  const wins = lines.flatMap(({ text, ms }) => {
    const found = WIN.exec(text);
    return found === null ? [] : [{ member, ms, term: Number(found.slice(1).join('')) || null }];
  });
  // hashicorp/raft logs a win twice.
  return wins.filter(({ ms }, at) => at === 0 || ms - wins[at - 1].ms > 100 || wins[at].term !== null);
}

function recording(incident) {
  const { name, logs, truth, cause } = incident;
  const lines = Object.fromEntries(Object.entries(logs).map(([member, text]) => [member, timedLines(text)]));
  const found = Object.entries(lines)
    .flatMap(([member, own]) => winsIn(own, member))
    .sort((a, b) => a.ms - b.ms);
  const stated = truth.done?.map(({ at }) => at) ?? [truth.at].filter(Boolean);
  // Without a recorded time, the fault came about 2.5 s before the last election.
  const faultsMs =
    stated.length > 0
      ? stated.map(Date.parse)
      : [Number(found.at(-1).ms) + (cause === 'none' ? 2000 : -2500)];
  // A log that begins late lacks its member's first wins.
  const unlogged = truth.leaders?.slice(0, Math.max(0, truth.leaders.length - found.length)) ?? [];
  found.unshift(...unlogged.map((win) => ({ ...win, ms: 0 })));
  const wins = found.map((win, at) => {
    const term = win.term ?? truth.leaders?.at(at - found.length)?.term ?? null;
    const listed = truth.elections?.find((election) => election.term === term)?.cause;
    return { ...win, term, cause: listed ?? (win.ms < faultsMs[0] - 1000 ? 'startup' : cause) };
  });
  return { name, system: truth.system, cause, truth, lines, wins, faultsMs, aliases: aliasesOf(incident) };
}

/** The order decides which recording a seed draws. */
export const RECORDINGS = [...WITH_ONE_CAUSE, ...WITH_CAUSE_PER_ELECTION].map(recording);
