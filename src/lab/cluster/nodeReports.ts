import { asClause } from '../../shared/basics/format';
import { nodeLetter } from '../../shared/basics/ids';
import { STALLED_FROM_MS, type Hosting } from '../../shared/cluster/control/hosted';
import type { Answer, LogAnswer, NodeStatus, Telemetry } from '../../shared/cluster/control/toLab';
import type { LogReport } from '../../shared/cluster/logReport';
import { longestDelayMs } from '../../shared/delays/delayTail';
import type { ClusterClock } from '../basics/clusterClock';
import type { ClusterEvents } from './clusterEvents';
import type { ClusterMembership } from './clusterMembership';
import type { DiskLogs } from './diskLogs';
import type { Disks } from './disks';
import type { ElectionReporter } from './electionReporter';
import type { Idleness } from './idleness';
import type { LogReader } from './logReader';
import { delaySamplesOf } from './machineDelayLog';
import type { Members } from './members';
import type { Monitor } from './monitor';
import type { NodeHandle, NodeListener } from './nodeHandle';
import type { StrainGuard } from './strainGuard';
import type { Tuning } from './tuning';
import type { Workload } from './workload';

interface ReportingCluster {
  readonly clock: ClusterClock;
  readonly isStopped: boolean;
  readonly hosting: Hosting | undefined;
  readonly resumedMs: number;
  readonly events: ClusterEvents;
  readonly elections: ElectionReporter;
  readonly members: Members;
  readonly membership: ClusterMembership;
  readonly tuning: Tuning;
  readonly guard: StrainGuard;
  readonly idleness: Idleness;
  readonly disks: Disks;
  readonly diskLogs: DiskLogs;
  readonly logs: LogReader;
  readonly workload: Workload;
}

export class NodeReports implements NodeListener {
  /** Delay samples reported before this time are discarded, as they may span a suspension or freeze, cluster ms. */
  delaysFromMs = -Infinity;

  constructor(
    private readonly cluster: ReportingCluster,
    private readonly monitor: Monitor,
  ) {}

  telemetry(node: NodeHandle, message: Telemetry): void {
    const { cluster, monitor } = this;
    if (cluster.isStopped) return;
    const { events, elections, tuning } = cluster;
    const resumedMs = Math.max(node.resumedMs, cluster.resumedMs);
    cluster.guard.observe(message, tuning.settings.nodes - 1);
    const isExact = tuning.slowdown === 1 && cluster.guard.strain === undefined;
    const isTimed = !cluster.idleness.isIdle && isExact && !tuning.timersHeld;
    const heartbeatMs = isTimed ? tuning.settings.heartbeatMs : null;
    // Skip live metrics and the event log for a cluster in shared processes, which the UI never shows.
    const isShown = cluster.hosting === undefined;
    if (isShown) monitor.observe(message, { id: node.id, resumedMs, heartbeatMs });
    if (node.id === cluster.members.leader) this.#membership(node.status);
    // Discard the samples of a stalled host process: its trials are repeated, and they would distort the run's
    // prediction.
    const hasStalled =
      !isShown &&
      message.waits?.some(
        ({ kind, forMs }) => kind === 'stall' && cluster.clock.realMs(forMs) >= STALLED_FROM_MS,
      ) === true;
    if (message.atMs >= this.delaysFromMs && !hasStalled) {
      const samples = delaySamplesOf(message, resumedMs);
      if (isShown && isExact) monitor.samples(samples);
      events.samples(samples);
    }
    for (const { kind, fromMs, forMs } of message.waits ?? []) {
      if (fromMs < resumedMs) continue;
      const intendedMs = kind === 'write' ? longestDelayMs(cluster.disks.delayOf(node.id)) : 0;
      events.wait({ node: node.id, kind, fromMs, forMs: Math.max(0, forMs - intendedMs) });
    }
    for (const { atMs, fact } of message.facts) {
      const stamped = { atMs, node: node.id, fact };
      events.fact(stamped);
      if (isShown) for (const event of elections.observe(stamped)) events.report(event);
    }
    if (isShown) for (const event of elections.failedTerms(message.atMs)) events.report(event);
    if (cluster.hosting !== undefined) cluster.workload.followLeader();
    for (const trace of message.traces) events.trace(trace);
    events.changed(node.id);
  }

  logged(report: LogReport): void {
    this.cluster.diskLogs.take(report);
    // A stopped cluster ignores facts, and the safety checker would misjudge writes without the facts between them.
    if (!this.cluster.isStopped) this.cluster.events.log(report);
  }

  answered(node: NodeHandle, answers: readonly Answer[], atMs?: number): void {
    this.cluster.workload.answered(node.id, answers, atMs);
    this.cluster.events.answered(answers);
  }

  logRead(answer: LogAnswer): void {
    this.cluster.logs.answered(answer);
  }

  died(node: NodeHandle, why: string): void {
    const { isStopped, workload, events } = this.cluster;
    if (isStopped) return;
    workload.nodeGone(node.id);
    const who = nodeLetter(node.id);
    events.report({
      kind: 'warning',
      node: node.id,
      text: `${who} died: ${asClause(why)}`,
      marker: `${who} died`,
    });
    events.changed(node.id);
  }

  #membership({ membership: reported, currentTerm }: NodeStatus): void {
    if (reported === undefined) return;
    const { members, membership, events, tuning } = this.cluster;
    const terms = members.present.map(({ status }) => status.currentTerm);
    for (const event of membership.take(reported, currentTerm, Math.max(...terms)))
      events.report({ kind: 'info', marker: null, ...event });
    tuning.setVoters(membership.voters);
  }
}
