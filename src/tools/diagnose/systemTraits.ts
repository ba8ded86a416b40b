import type { LoggedSystem } from '../../shared/diagnosis/findings';

export interface SystemTraits {
  /** Whether the system runs etcd, so that etcd's metrics can be read and stalls can be replayed on real etcd. */
  readonly runsEtcd: boolean;
  /** Whether a leader steps down when its lease expires, before a follower can win an election. */
  readonly hasLease: boolean;
  /** Whether one multiplier sets the lease and the timeouts, so that a logged lease shows the timeouts. */
  readonly hasMultiplier: boolean;
  /** Whether a leader that loses its majority starts an election immediately instead of logging the loss of quorum. */
  readonly campaignsWithoutQuorum: boolean;
  /** Whether a leader transfers leadership before a graceful shutdown. */
  readonly transfersOnStop: boolean;
  /** Whether the timeouts are not configurable, and are therefore known without being logged. */
  readonly hasFixedTimeouts: boolean;
  /** Whether a server starts sealed, and joins Raft only once it is unsealed or initialized as the only voter. */
  readonly startsSealed: boolean;
  /** How users can enable PreVote. `nothing`: they cannot. `unknown`: the advisor only assumes that it is missing. */
  readonly preVoteBy: 'flag' | 'upgrade' | 'nothing' | 'unknown';
  /** The members that log a newly elected leader: all, some, or only the winner. */
  readonly leaderLoggedBy: 'all' | 'some' | 'winner';
  /** Whether a member logs the signal that stops it. */
  readonly logsSignals: boolean;
  /** Whether the winner's log shows that leadership was transferred to it. */
  readonly logsTransfers: boolean;
  /** Regular expression source for the system's name in systemd messages. Defaults to the system's ID. */
  readonly unitPattern?: string;
}

const USUAL = {
  runsEtcd: false,
  hasLease: false,
  hasMultiplier: false,
  campaignsWithoutQuorum: false,
  transfersOnStop: false,
  hasFixedTimeouts: false,
  startsSealed: false,
  logsSignals: true,
  logsTransfers: true,
};
const ETCD: SystemTraits = { ...USUAL, runsEtcd: true, preVoteBy: 'flag', leaderLoggedBy: 'all' };
const HASHICORP: SystemTraits = {
  ...USUAL,
  hasLease: true,
  hasMultiplier: true,
  preVoteBy: 'upgrade',
  leaderLoggedBy: 'winner',
};

export const TRAITS: Readonly<Record<LoggedSystem, SystemTraits>> = {
  etcd: { ...ETCD, transfersOnStop: true },
  k3s: { ...ETCD, logsSignals: false, unitPattern: 'k3s|rke2|Lightweight' },
  'hashicorp-raft': { ...HASHICORP, hasMultiplier: false },
  consul: { ...HASHICORP, leaderLoggedBy: 'some' },
  nomad: HASHICORP,
  vault: { ...HASHICORP, startsSealed: true },
  nats: {
    ...USUAL,
    hasFixedTimeouts: true,
    logsTransfers: false,
    preVoteBy: 'nothing',
    leaderLoggedBy: 'some',
  },
  ovsdb: { ...USUAL, campaignsWithoutQuorum: true, preVoteBy: 'unknown', leaderLoggedBy: 'all' },
};

/** Returns a clause that tells the user how to get PreVote, such as "enable it with --pre-vote=true". */
export function howToGetPreVote(system: LoggedSystem): string {
  return `enable it${TRAITS[system].preVoteBy === 'flag' ? ' with --pre-vote=true (etcd 3.4 or later)' : ', or upgrade to a version that has it'}`;
}

export function offersPreVote(system: LoggedSystem): boolean {
  return TRAITS[system].preVoteBy === 'flag' || TRAITS[system].preVoteBy === 'upgrade';
}
