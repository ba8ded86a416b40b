import type { NodeId } from '../../shared/basics/ids';
import { monotonicMs } from '../../shared/basics/time';
import { votersOf, type ClusterSnapshot } from '../../shared/cluster/clusterSnapshot';
import type { StampedFact } from '../../shared/cluster/facts';
import type { LabEvent } from '../../shared/cluster/labEvent';
import type { ManualElection } from '../../shared/cluster/manualElection';
import { followersOf } from '../../shared/cluster/recovery';
import { SplitVotes } from '../../shared/cluster/splitVotes';

const KEPT = 1000;
/** Least number of recent votes and changes of role that are kept. Five nodes need hundreds of terms to exceed it. */
const KEPT_VOTES = 20_000;

/** Times the elections that a user's faults cause on the live cluster. */
export class ManualElections {
  /** The most recent manual elections, oldest first. */
  list: readonly ManualElection[] = [];
  /** Total number of manual elections, including those dropped from `list`. */
  count = 0;
  private pending: (NonNullable<LabEvent['failover']> & { readonly electedMs: number }) | null = null;
  private readonly recognised = new Map<NodeId, { readonly term: number; readonly atMs: number }>();
  /** Votes are counted after the recovery, because the majority is known only from a costly snapshot. */
  private votes: StampedFact[] = [];
  private votesDroppedMs = -Infinity;
  /**
   * Faults up to this monotonic time are ignored: they were not the user's, ran in slow motion or preceded a suspend.
   */
  private excludedUntilMs = -Infinity;

  /** @param userCluster returns the live cluster's snapshot, or null while a measurement or scenario controls it */
  constructor(private readonly userCluster: () => ClusterSnapshot | null) {}

  event({ failover, atMs, kind, suspendedMs }: Omit<LabEvent, 'sequence'>): void {
    // A snapshot is costly, and a storm has hundreds of such events per second.
    if (kind === 'election' && failover === undefined && this.pending === null) return;
    if (this.userCluster()?.slowdown !== 1 || suspendedMs !== undefined) {
      this.excludedUntilMs = Math.max(this.excludedUntilMs, atMs);
      this.pending = null;
    } else if (failover !== undefined && failover.faultMs > this.excludedUntilMs) {
      this.pending = { ...failover, electedMs: atMs };
    }
    if (kind === 'election' || kind === 'fault') this.finishIfRecovered();
  }

  fact(stamped: StampedFact): void {
    const { node, atMs, fact } = stamped;
    if (fact.type === 'voteAnswered' || fact.type === 'roleChanged') this.keepVote(stamped);
    if (fact.type !== 'leaderRecognised') return;
    this.recognised.set(node, { term: fact.term, atMs });
    this.finishIfRecovered();
  }

  /** Discards the pending election and ignores all faults up to now. */
  reset(): void {
    this.excludedUntilMs = monotonicMs();
    this.pending = null;
    this.recognised.clear();
    this.votes = [];
  }

  private keepVote(vote: StampedFact): void {
    this.votes.push(vote);
    if (this.votes.length < 2 * KEPT_VOTES) return;
    for (const { atMs } of this.votes.splice(0, KEPT_VOTES))
      this.votesDroppedMs = Math.max(this.votesDroppedMs, atMs);
  }

  private splitTermsSince(faultMs: number, wonTerm: number, voters: number): number | null {
    if (faultMs <= this.votesDroppedMs) return null;
    const splitVotes = new SplitVotes();
    for (const vote of this.votes) if (vote.atMs >= faultMs) splitVotes.add(vote, voters);
    return splitVotes.count({ fromMs: faultMs, toMs: Infinity }, wonTerm);
  }

  private finishIfRecovered(): void {
    const snapshot = this.pending === null ? null : this.userCluster();
    if (this.pending === null || snapshot === null) return;
    const { cause, faultMs, leader, term, electedMs } = this.pending;
    const heardMs = followersOf(snapshot, leader).map((id) => {
      const heard = this.recognised.get(id);
      return heard !== undefined && heard.term >= term ? heard.atMs : Infinity;
    });
    const recoveredMs = Math.max(electedMs, ...heardMs);
    if (recoveredMs === Infinity) return;
    this.pending = null;
    this.count += 1;
    const election: ManualElection = {
      at: new Date().toISOString(),
      cause,
      cluster: { ...snapshot.settings, system: snapshot.system },
      reachable: heardMs.length + 1,
      leader,
      term,
      downtimeMs: recoveredMs - faultMs,
      splitTerms: this.splitTermsSince(faultMs, term, votersOf(snapshot).length),
    };
    this.list = [...this.list, election].slice(-KEPT);
  }
}
