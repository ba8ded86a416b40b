import type { LoggedSystem } from '../../shared/diagnosis/findings';

/** How a system behaves and what it logs, as far as a diagnosis depends on that. */
interface SystemTraits {
  /** Runs etcd, so etcd's metrics can be read and stalls can be replayed on a real etcd. */
  readonly runsEtcd: boolean;
  /** A leader steps down when its lease expires, before a follower can win an election. */
  readonly hasLease: boolean;
  /** A leader that hears from no majority starts an election at once, instead of logging the loss of quorum. */
  readonly campaignsWithoutQuorum: boolean;
  /** A leader that is told to stop transfers its leadership first. */
  readonly transfersOnStop: boolean;
  /** The timeouts cannot be configured, so they are known without being logged. */
  readonly hasFixedTimeouts: boolean;
  /** A server starts sealed: it takes part in Raft only after it is unsealed, or initialized as the only voter. */
  readonly startsSealed: boolean;
  /** How users get PreVote. `unknown`: the advisor only assumes that the system lacks PreVote. */
  readonly preVoteBy: 'flag' | 'upgrade' | 'nothing' | 'unknown';
  /** Which members log a new leader. */
  readonly leaderLoggedBy: 'all' | 'some' | 'winner';
  /** A member logs the signal that stops it. */
  readonly logsSignals: boolean;
  /** The winner's log shows whether leadership was transferred to it. */
  readonly logsTransfers: boolean;
  /** A pattern for the system's name in systemd's messages. Absent: the system's id. */
  readonly unitPattern?: string;
}

const USUAL = {
  runsEtcd: false,
  hasLease: false,
  campaignsWithoutQuorum: false,
  transfersOnStop: false,
  hasFixedTimeouts: false,
  startsSealed: false,
  logsSignals: true,
  logsTransfers: true,
};
const ETCD: SystemTraits = { ...USUAL, runsEtcd: true, preVoteBy: 'flag', leaderLoggedBy: 'all' };
const HASHICORP: SystemTraits = { ...USUAL, hasLease: true, preVoteBy: 'upgrade', leaderLoggedBy: 'winner' };

export const TRAITS: Readonly<Record<LoggedSystem, SystemTraits>> = {
  etcd: { ...ETCD, transfersOnStop: true },
  k3s: { ...ETCD, logsSignals: false, unitPattern: 'k3s|rke2|Lightweight' },
  'hashicorp-raft': HASHICORP,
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

/** "enable it with --pre-vote=true" */
export function howToGetPreVote(system: LoggedSystem): string {
  return `enable it${TRAITS[system].preVoteBy === 'flag' ? ' with --pre-vote=true' : ', or upgrade to a version that has it'}`;
}

/** Whether a version or a setting of the system has PreVote. */
export function offersPreVote(system: LoggedSystem): boolean {
  return TRAITS[system].preVoteBy === 'flag' || TRAITS[system].preVoteBy === 'upgrade';
}
