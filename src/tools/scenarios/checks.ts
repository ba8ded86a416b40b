import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import type { Role } from '../../shared/cluster/facts';
import type { Expectation, WrittenEntry } from '../../shared/scenario/expectation';
import type { OnNodes } from '../../shared/scenario/naming';
import type { Check } from '../../shared/scenario/progress';
import { logInWords } from './words';
import type { SentCommand } from './stepClient';
import type { NodeView } from './steppedCluster';

export interface Findings {
  readonly nodes: readonly NodeView[];
  readonly commands: readonly SentCommand[];
}

/** Compares a step's expectation with the cluster's state, and returns one check per expected fact. */
export function checksOf(expectation: Expectation, { nodes, commands }: Findings): Check[] {
  const { leader, role, term, votedFor, commitIndex, matchIndex, log, value, loses, client } = expectation;
  const on = <T>(expected: OnNodes<T> | undefined, fact: FactOfNode<T>): Check[] =>
    (expected ?? []).map((each) => checkNodes(nodes, each, fact));
  return [
    ...(leader === undefined ? [] : [checkLeader(nodes, leader)]),
    ...on(role, { of: ({ status }) => status.role, words: (who, is) => `${who} is ${ROLES[is]}` }),
    ...on(term, { of: ({ status }) => status.currentTerm, words: (who, is) => `${who} is in term ${is}` }),
    ...on(votedFor, {
      of: ({ status }) => status.votedFor,
      words: (who, is) => (is === null ? `${who} has not voted` : `${who} has voted for ${nodeLetter(is)}`),
    }),
    ...on(commitIndex, {
      of: (node) => node.log.commitIndex,
      words: (who, is) => `${who} has commit index ${is}`,
    }),
    ...(matchIndex ?? []).map((known) => checkProgress(nodes, known)),
    ...on(log, {
      of: entriesOf,
      words: (who, entries) => `${who} has the log ${logInWords(entries)}`,
      agree: logsAgree,
    }),
    ...(value ?? []).flatMap(({ key, on: expected }) =>
      on(expected, {
        of: (node) => node.log.values.find((each) => each.key === key)?.value ?? null,
        words: (who, is) => (is === null ? `${who} has no value for ${key}` : `${who} has ${key} = ${is}`),
      }),
    ),
    ...(loses ?? []).map((node) => checkLoser(nodes, node)),
    ...(client ?? []).map(({ name, status }) => checkClient(commands, name, status)),
  ];
}

interface FactOfNode<T> {
  readonly of: (node: NodeView) => T;
  /** Describes the value as a sentence about `who`, which is a node's letter or "every node". */
  readonly words: (who: string, value: T) => string;
  readonly agree?: (expected: T, found: T) => boolean;
}

const ROLES: Readonly<Record<Role, string>> = {
  leader: 'a leader',
  follower: 'a follower',
  candidate: 'a candidate',
  preCandidate: 'a pre-candidate',
};

function checkNodes<T>(
  nodes: readonly NodeView[],
  { node, value }: OnNodes<T>[number],
  { of, words, agree = Object.is }: FactOfNode<T>,
): Check {
  const meant = nodes.filter(({ id, process }) => (node === null ? process === 'running' : id === node));
  const others = meant.filter((each) => !agree(value, of(each)));
  const found = others.map((each) => words(nodeLetter(each.id), of(each))).join(', ');
  return {
    expected: words(node === null ? 'every node' : nodeLetter(node), value),
    found: meant.length === 0 ? 'no node is running' : found === '' ? null : found,
  };
}

/** Returns the running leader with the highest term, or null. Older leaders may not know that they were deposed. */
export function leaderAmong(nodes: readonly NodeView[]): NodeView | null {
  const leaders = nodes.filter(({ process, status }) => process === 'running' && status.role === 'leader');
  return leaders.reduce<NodeView | null>(
    (highest, node) => (node.status.currentTerm > (highest?.status.currentTerm ?? -1) ? node : highest),
    null,
  );
}

function checkLeader(nodes: readonly NodeView[], expected: NodeId | 'anybody' | null): Check {
  const leader = leaderAmong(nodes);
  const words = (id: NodeId | null): string =>
    id === null ? 'there is no leader' : `${nodeLetter(id)} is the leader`;
  if (expected === 'anybody')
    return { expected: 'there is a leader', found: leader === null ? words(null) : null };
  return {
    expected: words(expected),
    found:
      (leader?.id ?? null) === expected
        ? null
        : words(leader?.id ?? null) + (leader === null ? '' : ` in term ${leader.status.currentTerm}`),
  };
}

function checkProgress(
  nodes: readonly NodeView[],
  { leader, node, index }: { readonly leader: NodeId; readonly node: NodeId; readonly index: number },
): Check {
  const followers = nodes.find(({ id }) => id === leader)?.log.followers ?? null;
  const known = followers?.find(({ id }) => id === node)?.matchIndex ?? null;
  const [who, whose] = [nodeLetter(leader), nodeLetter(node)];
  const words = (upTo: number): string => `${who} knows that ${whose} has its entries up to ${upTo}`;
  return {
    expected: words(index),
    found: known === index ? null : known === null ? `${who} is not a leader` : words(known),
  };
}

/** Checks that the node lost its election: so many servers refused their vote that a majority is impossible (§5.2). */
function checkLoser(nodes: readonly NodeView[], id: NodeId): Check {
  const status = nodes.find((node) => node.id === id)?.status;
  const who = nodeLetter(id);
  const found =
    status === undefined || status.lostElection
      ? null
      : status.role === 'leader'
        ? `${who} is the leader in term ${status.currentTerm}`
        : status.role === 'follower'
          ? `${who} has not lost an election in term ${status.currentTerm}`
          : `${who} is still waiting for votes`;
  return { expected: `a majority refuses to vote for ${who}`, found };
}

function checkClient(commands: readonly SentCommand[], name: string | null, expected: string): Check {
  const command = name === null ? commands.at(-1) : commands.find((each) => each.name === name);
  const what = name === null ? 'the latest command' : `the command ${name}`;
  const words = (status: string): string =>
    status === 'waiting' ? `${what} has no response` : `${what} is ${status}`;
  const found = command === undefined ? 'no such command was sent' : words(command.status);
  return { expected: words(expected), found: command?.status === expected ? null : found };
}

/** Returns only the node's durable log entries, since the others may be lost in a crash. */
function entriesOf({ log }: NodeView): readonly WrittenEntry[] {
  return log.entries.slice(0, log.durableIndex).map(({ term, command }) => ({
    term,
    set: command.type === 'set' ? { key: command.key, value: command.value } : null,
  }));
}

/** Whether a log matches the expected one. An expected entry that gives only a term matches any command. */
function logsAgree(expected: readonly WrittenEntry[], found: readonly WrittenEntry[]): boolean {
  return (
    expected.length === found.length &&
    expected.every(({ term, set }, i) => {
      const entry = found[i];
      return (
        entry?.term === term &&
        (set === null || (entry.set?.key === set.key && entry.set.value === set.value))
      );
    })
  );
}
