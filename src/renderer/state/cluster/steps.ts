import type { MessageKind } from '../../../shared/cluster/control/toLab';
import type { Fact, FactOf, RoleReason, StampedFact } from '../../../shared/cluster/facts';
import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { refusalInWords } from './voteRefusals';
import type { TracedMessage } from '../../../shared/results/trace';

/** One event in a cluster's history that the user can step to: a message or a node's state change. */
export type Step = {
  /** Lab time at which the step is shown, ms. For a message, this is the midpoint of its flight. */
  readonly atMs: number;
} & (MessageStep | { readonly node: NodeId; readonly change: NodeChange });

type NodeChange = FactOf<'roleChanged' | 'snapshotInstalled'>;

interface MessageStep {
  readonly message: TracedMessage;
}

/** Merges messages and node state changes into chronological steps. Lost messages get the median flight time. */
export function stepsOf(messages: readonly TracedMessage[], facts: readonly StampedFact[]): Step[] {
  const usualMs = usualWayMs(messages);
  const sent = messages.map((message): Step => {
    const { sentMs, arrivedMs } = message;
    return { atMs: (sentMs + (arrivedMs ?? sentMs + usualMs)) / 2, message };
  });
  const changes = facts.flatMap(({ atMs, node, fact }): Step[] =>
    fact.type === 'roleChanged' || fact.type === 'snapshotInstalled' ? [{ atMs, node, change: fact }] : [],
  );
  return [...changes, ...sent].sort((a, b) => a.atMs - b.atMs);
}

/** Returns the median flight time of the delivered messages, ms, or 0 if there are none. */
export function usualWayMs(messages: readonly TracedMessage[]): number {
  const ways = messages.flatMap(({ sentMs, arrivedMs }) => (arrivedMs === null ? [] : [arrivedMs - sentMs]));
  return ways.sort((a, b) => a - b)[Math.floor(ways.length / 2)] ?? 0;
}

/**
 * Describes a step in a sentence.
 *
 * @param facts all nodes' facts in chronological order, used to add a vote request's answer or a refusal's reason
 * @param nameOf returns the name of the node whose state changes
 */
export function stepInWords(step: Step, facts: readonly StampedFact[], nameOf = nodeLetter): string {
  return 'message' in step
    ? messageInWords(step.message, facts)
    : changeInWords(nameOf(step.node), step.change);
}

/** Describes a message in a sentence. @param facts all nodes' facts in chronological order, for answers and reasons */
export function messageInWords(message: TracedMessage, facts: readonly StampedFact[]): string {
  if (message.arrivedMs === null) return `${said(message, facts)}; the message is lost`;
  const { kind } = message;
  return said(message, facts) + (kind === 'preVote' || kind === 'requestVote' ? reply(message, facts) : '');
}

function said(message: TracedMessage, facts: readonly StampedFact[]): string {
  const { kind, from, to, term } = message;
  const [a, b] = [nodeLetter(from), nodeLetter(to)];
  switch (kind) {
    // A pre-vote carries a term that no node has entered, so naming that term would contradict the nodes on screen.
    case 'preVote':
      return `${a} asks ${b} for a pre-vote`;
    case 'requestVote':
      return `${a} asks ${b} for its vote in term ${term}`;
    case 'voteGranted':
      return causeOf(message, 'voteAnswered', facts)?.fact.preVote === true
        ? `${a} grants ${b} a pre-vote`
        : `${a} votes for ${b} in term ${term}`;
    case 'voteRefused': {
      const refused = causeOf(message, 'voteAnswered', facts);
      const why = refused && refusalInWords(refused, facts);
      const what = refused?.fact.preVote === true ? `${b} a pre-vote` : `to vote for ${b}`;
      return `${a} refuses ${what}${why === null ? '' : `: ${why}`}`;
    }
    case 'heartbeat':
      return `${a} sends ${b} a heartbeat in term ${term}`;
    case 'append':
      return `${a} sends ${b} entries in term ${term}`;
    case 'appendOk':
      return `${a} tells ${b} that its log matches`;
    case 'appendRefused': {
      const refused = causeOf(message, 'appendRefused', facts);
      if (refused === null) return `${a} rejects ${b}’s message: it is in a later term`;
      return `${a} rejects entries from ${b}: their logs differ at entry ${refused.fact.prevLogIndex}`;
    }
    case 'snapshot':
      return `${a} sends ${b} a snapshot chunk`;
    case 'snapshotOk':
      return `${a} acknowledges the snapshot chunk from ${b}`;
    case 'timeoutNow':
      return `${a} asks ${b} to start an election now`;
    case 'transferRequest':
      return `${a} asks ${b} to transfer leadership`;
  }
}

type Stamped<T extends Fact['type']> = StampedFact & { readonly fact: FactOf<T> };

/** Returns the sender's latest fact of this type that caused the message, or null if none is known. */
function causeOf<T extends 'voteAnswered' | 'appendRefused'>(
  { from, to, sentMs }: TracedMessage,
  type: T,
  facts: readonly StampedFact[],
): Stamped<T> | null {
  const isIt = (stamped: StampedFact): stamped is Stamped<T> => {
    const { atMs, node, fact } = stamped;
    if (node !== from || atMs > sentMs || fact.type !== type) return false;
    return to === ('candidate' in fact ? fact.candidate : fact.leader);
  };
  return facts.findLast(isIt) ?? null;
}

/** Returns a clause with the voter's answer to a vote request, or '' if the answer is unknown. */
function reply({ kind, from, to, term, sentMs }: TracedMessage, facts: readonly StampedFact[]): string {
  const answer = facts.find(
    ({ atMs, node, fact }) =>
      atMs >= sentMs &&
      node === to &&
      fact.type === 'voteAnswered' &&
      fact.candidate === from &&
      fact.preVote === (kind === 'preVote') &&
      fact.term === term,
  );
  if (answer === undefined) return '';
  const why = refusalInWords(answer, facts);
  const voter = nodeLetter(to);
  if (why !== null) return `; ${voter} refuses: ${why}`;
  return `; ${voter} grants it`;
}

const WHY_STAND: Readonly<Partial<Record<RoleReason, string>>> = {
  electionTimeout: 'times out and ',
  campaignRequested: 'is asked to campaign and ',
  leadershipTransfer: 'is asked to take over and ',
  preVoteWon: 'wins the pre-vote and ',
};

function changeInWords(who: string, change: NodeChange): string {
  if (change.type === 'snapshotInstalled')
    return `${who} installs the leader’s snapshot up to entry ${change.index}`;
  const { role, term, reason } = change;
  const why = WHY_STAND[reason] ?? '';
  switch (role) {
    case 'preCandidate':
      return `${who} ${why}starts a pre-vote, staying in term ${term}`;
    case 'candidate':
      return `${who} ${why}starts an election in term ${term}`;
    case 'leader':
      return `${who} gets a majority and becomes leader in term ${term}`;
    case 'follower':
      if (reason === 'higherTerm') return `${who} sees term ${term} and becomes a follower`;
      if (reason === 'quorumLost') return `${who} loses contact with a majority and steps down`;
      if (reason === 'electionLost') return `${who} is refused by a majority and waits for its next timeout`;
      return `${who} is a follower in term ${term}`;
  }
}

const OF_LEADERS: ReadonlySet<MessageKind> = new Set<MessageKind>([
  'heartbeat',
  'append',
  'appendOk',
  'snapshot',
  'snapshotOk',
]);

/** Whether a step is anything other than routine heartbeat, replication or snapshot traffic. */
export function isNotable(step: Step): boolean {
  return !('message' in step && OF_LEADERS.has(step.message.kind));
}
