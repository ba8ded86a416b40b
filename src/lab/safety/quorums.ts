import { inSeries } from '../../shared/basics/format';
import type { Term } from '../../shared/basics/ids';
import type { RaftEvent, RaftEventOf } from '../../shared/safety/raftEvent';
import type { QuorumProperty } from '../../shared/safety/violation';
import { appliedUpTo, type AppliedEntry } from './committedLog';
import { evidence, writeOf, type Told } from './evidence';
import { leadersByTerm, type Leader } from './leaderCompleteness';
import type { LogEntry } from './nodeLog';
import type { ServerRecord } from './serverRecord';
import type { ViolationList } from './violationList';

type Election = Told<RaftEventOf<'becameLeader'>>;

export interface QuorumFacts {
  readonly servers: ReadonlyMap<string, ServerRecord>;
  /** Nodes whose trace is cut off, so that their later events are missing. */
  readonly truncated: ReadonlySet<string>;
  readonly elections: readonly Leader[];
  readonly applied: Iterable<AppliedEntry>;
  readonly copiesOf: (entry: LogEntry) => ReadonlyMap<string, LogEntry>;
}

/** Whether a member voted for a leader, or stored an entry. */
type Support = 'yes' | 'no' | 'unknown';

/**
 * Checks, at the end of a trace, that each leader had the votes of a majority and that a majority stored each applied
 * entry. Only members known not to have voted, or not to have stored the entry, count towards a violation.
 */
export class Quorums {
  readonly checked: Record<QuorumProperty, number> = { electionQuorum: 0, commitQuorum: 0 };
  /** Properties that could not be fully checked, because some majority depends on missing events. */
  readonly incomplete = new Set<QuorumProperty>();
  readonly #violations: ViolationList;
  readonly #leaders = new Set<string>();
  /** All votes cast, as `voteKey` keys. A second vote in a term counts too: it violates One Vote, not the quorum. */
  readonly #votes = new Set<string>();
  /** The cluster's voters, sorted. Empty until the options or a `started` event list them. */
  #members: readonly string[];

  constructor(violations: ViolationList, members: readonly string[]) {
    this.#violations = violations;
    this.#members = distinct(members);
  }

  get hasMembers(): boolean {
    return this.#members.length > 0;
  }

  contradiction(event: RaftEvent): string | null {
    const members = this.#members;
    if (event.type === 'becameLeader' && this.hasMembers && !members.includes(event.node))
      return `${event.node} becomes leader, but the members are ${inSeries(members)}`;
    if (event.type !== 'started' || event.members === undefined) return null;
    const listed = distinct(event.members);
    const lists = `${event.node} lists the members ${inSeries(listed)}`;
    if (
      this.hasMembers &&
      (listed.length !== members.length || listed.some((name, i) => name !== members[i]))
    )
      return `${lists}, but they were given as ${inSeries(members)}`;
    const outsider = [...this.#leaders].find((name) => !listed.includes(name));
    return outsider === undefined ? null : `${lists}, but ${outsider} became leader`;
  }

  take(event: RaftEvent): void {
    if (event.type === 'becameLeader') this.#leaders.add(event.node);
    if (event.type === 'voted') this.#votes.add(voteKey(event.node, event.term, event.candidate));
    if (event.type === 'started' && !this.hasMembers) this.#members = distinct(event.members ?? []);
  }

  end(facts: QuorumFacts): void {
    if (!this.hasMembers) return;
    const anyVote = [...facts.servers.values()].flatMap(({ votes }) => votes.values().next().value ?? [])[0];
    for (const election of facts.elections) this.#election(election, facts, anyVote);
    const electionsOf = leadersByTerm(facts.elections);
    for (const applied of facts.applied)
      this.#commit(applied, facts, electionsOf.get(applied.entry.term) ?? []);
  }

  /** Checks that a leader had a majority. @param anyVote any vote in the trace, or undefined if it records none */
  #election(election: Election, { servers, truncated }: QuorumFacts, anyVote: Told | undefined): void {
    const { node, term } = election.event;
    const leader = servers.get(node);
    const mayPredateTrace =
      leader !== undefined && term <= leader.unrecordedVotesTo && !leader.votes.has(term);
    const against = this.#opposition('electionQuorum', (member) => {
      const server = servers.get(member);
      if (this.#votes.has(voteKey(member, term, node))) return 'yes';
      if (server?.votes.has(term) === true) return 'no';
      if (member === node) return 'yes';
      if (server === undefined || anyVote === undefined) return 'unknown';
      if (mayPredateTrace || term <= server.unrecordedVotesTo) return 'unknown';
      return truncated.has(member) && server.term <= term ? 'unknown' : 'no';
    });
    if (against === null) return;
    this.#violations.add('electionQuorum', `${node} ${term}`, () => {
      const votes = this.#members
        .flatMap((member) => servers.get(member)?.votes.get(term) ?? [])
        .filter(({ event }) => event.candidate === node || against.includes(event.node));
      const shown = votes.length === 0 && anyVote !== undefined ? [anyVote] : votes;
      return {
        text: `${node} became leader of term ${term} without a majority of the ${this.#members.length} members: ${inSeries(against)} did not vote for it`,
        nodes: [...new Set([node, ...against])],
        term,
        index: null,
        events: [...this.#starts(against), ...evidence([...shown, election])],
      };
    });
  }

  /** Checks that a majority stored an applied entry. @param creators the elections in the entry's term */
  #commit({ entry, commit }: AppliedEntry, facts: QuorumFacts, creators: readonly Election[]): void {
    const { index, term } = entry;
    const copies = facts.copiesOf(entry);
    const against = this.#opposition('commitQuorum', (member) => {
      // A leader may replicate an entry before it logs its own write, and crash in between.
      const isCreator = creators.some(({ event }) => event.node === member);
      const write = copies.get(member)?.writtenBy;
      // A copy written in a later term than the commit is no evidence for that commit.
      if (write !== undefined)
        return isCreator || write.type === 'started' || write.term <= commit.latestTerm ? 'yes' : 'unknown';
      const server = facts.servers.get(member);
      if (server === undefined || facts.truncated.has(member) || server.highestSnapshot >= index)
        return 'unknown';
      return isCreator ? 'unknown' : 'no';
    });
    if (against === null) return;
    const { node } = commit.event;
    this.#violations.add('commitQuorum', `${term}`, () => {
      const others = [...copies.values()].filter(({ writtenBy }) => writtenBy.node !== node);
      return {
        text: `Entry ${index} of term ${term} was applied without a majority of the ${this.#members.length} members: ${inSeries(against)} never stored it`,
        nodes: [node, ...against],
        term,
        index,
        events: [
          ...this.#starts(against),
          ...evidence([...[entry, ...others].map(writeOf), appliedUpTo(commit, index)], index),
        ],
      };
    });
  }

  /** Returns the members known to have withheld support if they rule out a majority, otherwise null. */
  #opposition(property: QuorumProperty, supportOf: (member: string) => Support): string[] | null {
    const support = this.#members.map(supportOf);
    const half = support.length / 2;
    const against = this.#members.filter((_, i) => support[i] === 'no');
    const isRuledOut = against.length >= half;
    if (isRuledOut || support.filter((given) => given === 'yes').length > half) this.checked[property] += 1;
    else this.incomplete.add(property);
    return isRuledOut ? against : null;
  }

  /** Creates `started` events for the evidence. With no event, these members would count as unknown in a recheck. */
  #starts(nodes: readonly string[]): RaftEvent[] {
    return nodes.map((node) => ({ type: 'started', node, members: this.#members }));
  }
}

function voteKey(voter: string, term: Term, candidate: string): string {
  return JSON.stringify([voter, term, candidate]);
}

function distinct(names: readonly string[]): string[] {
  return [...new Set(names)].sort();
}
