import { isDeepStrictEqual } from 'node:util';
import type { NodeId } from '../../shared/basics/ids';
import type { LossBursts } from '../../shared/cluster/lossBursts';
import type { TimeoutRange } from '../../shared/cluster/settings';
import { isNone, type Distribution } from '../../shared/delays/distribution';
import type { Experiment } from '../../shared/experiment/experiment';
import { trialsTake } from '../../shared/experiment/failureTrials';
import { allEnded } from '../basics/wait';
import type { Cluster } from '../cluster/cluster';
import {
  isCut,
  isolateNode,
  linkSnapshots,
  NO_FAULTS,
  withLinks,
  type LinkFaults,
} from '../cluster/linkFaults';
import { requirePausable } from '../cluster/pauseGuard';
import { ruledCluster } from '../faults/actions';
import { putBackLinks } from '../faults/linkActions';
import { crash, restart } from '../faults/processActions';
import { setCandidateRange, setLossBursts, setOwnPersist, setOwnRange } from '../faults/retuneActions';
import { faultStateOf, liveServers, type FaultState } from '../trial/faultHistory';

interface Adjustments {
  readonly ownRanges: readonly (readonly [NodeId, TimeoutRange | null])[];
  readonly candidateRange: TimeoutRange | null;
  readonly persist: Distribution;
  readonly ownPersists: readonly (readonly [NodeId, Distribution | null])[];
  readonly lossBursts: LossBursts | null;
}

export class ClusterConditions {
  /** Nodes that take part in trials: running, not listed as `down`, and connected to a majority. */
  readonly participants: readonly NodeId[];
  /** The voting members at the start of the run. */
  readonly voters: readonly NodeId[];
  /** Non-voting members at the start of the run. They are isolated before each trial, to keep them from promotion. */
  readonly learners: readonly NodeId[];
  readonly #cluster: Cluster;
  readonly #experiment: Experiment;
  readonly #linksBefore: LinkFaults;
  readonly #before: Pick<FaultState, 'up' | 'paused'>;
  readonly #adjustmentsBefore: Adjustments;
  /** The link faults in effect at the start of each trial. */
  readonly #links: LinkFaults;
  #applied = false;

  constructor(cluster: Cluster, experiment: Experiment) {
    const { servers, network, tuning, disks } = cluster;
    const { links, down } = experiment.conditions;
    // Treat nodes in shared host processes as up: users cannot crash them, so one that is down lost its host, and the
    // first trial restarts it.
    const faultState = {
      ...faultStateOf(ruledCluster(cluster)),
      ...(cluster.hosting && { up: new Set(servers) }),
    };
    this.#cluster = cluster;
    this.#experiment = experiment;
    this.#linksBefore = network.faults;
    this.#before = faultState;
    this.#adjustmentsBefore = {
      ownRanges: servers.map((id) => [id, tuning.ownRange(id)]),
      candidateRange: tuning.candidateRange,
      persist: disks.delay,
      ownPersists: servers.map((id) => [id, disks.ownDelay(id)]),
      lossBursts: network.lossBursts,
    };
    const { voters } = cluster.membership;
    this.voters = voters;
    this.learners = servers.filter((id) => !voters.includes(id));
    const withoutLearners = this.learners.reduce(isolateNode, network.faults);
    const wanted = withLinks(withoutLearners, links);
    // Keep the existing link faults if they are equivalent, so that an isolation can still be undone as an isolation.
    this.#links = areEqual(wanted, withoutLearners, servers) ? withoutLearners : wanted;
    this.participants = liveServers({
      ...faultState,
      fromMs: -Infinity,
      up: new Set([...faultState.up].filter((id) => !down.includes(id))),
      isCut: (from, to) => isCut(wanted, from, to),
    });
  }

  /** Applies the conditions that last for the whole run. Later calls do nothing. */
  async apply(): Promise<void> {
    if (this.#applied) return;
    this.#applied = true;
    const { conditions, environment } = this.#experiment;
    if (pausesNodes(this.#experiment)) requirePausable(this.#cluster.system);
    await this.#adjust({
      ownRanges: conditions.nodeTimeouts.map(({ node, range }) => [node, range]),
      candidateRange: conditions.candidateTimeout,
      persist: environment.persist,
      ownPersists: conditions.slowDisks.map(({ node, delay }) => [node, delay]),
      lossBursts: environment.lossBursts,
    });
  }

  async resetLinks(): Promise<void> {
    await this.#setLinks(this.#links);
  }

  /** Connects all voters to each other, ignoring the experiment's link conditions. Learners stay isolated. */
  async connectVoters(): Promise<void> {
    await this.#setLinks(this.learners.reduce(isolateNode, NO_FAULTS));
  }

  /**
   * Reverts the slow disks set by the failure or the fault schedule. Affected nodes are also crashed, because a write in progress
   * might never finish.
   */
  async resetDisks(): Promise<void> {
    if (!trialsTake('slowDisk', this.#experiment)) return;
    const { slowDisks } = this.#experiment.conditions;
    const { disks, members } = this.#cluster;
    for (const [id, before] of this.#adjustmentsBefore.ownPersists) {
      const delay = slowDisks.find(({ node }) => node === id)?.delay ?? before;
      if (isDeepStrictEqual(delay, disks.ownDelay(id))) continue;
      setOwnPersist(this.#cluster, id, delay);
      if (members.all[id - 1]?.process !== 'crashed') await crash(this.#cluster, id);
    }
  }

  /** Crashes the nodes listed as `down` in the conditions. A node that was paused before the run stays paused. */
  async takeDown(): Promise<void> {
    const up = this.#experiment.conditions.down.filter((id) => {
      const { process } = this.#cluster.members.require(id);
      return process !== 'crashed' && !(process === 'paused' && this.#before.paused.has(id));
    });
    await Promise.all(up.map((id) => crash(this.#cluster, id)));
  }

  async restoreLinks(): Promise<void> {
    await this.#setLinks(this.#linksBefore);
  }

  /** Reverts the timeout, disk and loss overrides, and restores the nodes that the conditions took down. */
  async restore(): Promise<void> {
    if (!this.#applied) return;
    await this.#adjust(this.#adjustmentsBefore);
    const { members } = this.#cluster;
    await allEnded(
      this.#experiment.conditions.down.map(async (id) => {
        const isUp = members.require(id).process !== 'crashed';
        if (isUp !== this.#before.up.has(id)) await (isUp ? crash : restart)(this.#cluster, id);
      }),
    );
  }

  async #setLinks(faults: LinkFaults): Promise<void> {
    const { network, members } = this.#cluster;
    // Compare the links of removed nodes too: their cuts apply again if they are re-added.
    const all = members.all.map(({ id }) => id);
    if (!areEqual(network.faults, faults, all)) await putBackLinks(this.#cluster, faults);
  }

  async #adjust(wanted: Adjustments): Promise<void> {
    const cluster = this.#cluster;
    const { tuning, disks, network } = cluster;
    const { ownRanges, candidateRange, persist, ownPersists, lossBursts } = wanted;
    for (const [id, range] of ownRanges) {
      if (!isDeepStrictEqual(range, tuning.ownRange(id))) await setOwnRange(cluster, id, range);
    }
    if (!isDeepStrictEqual(candidateRange, tuning.candidateRange)) {
      await setCandidateRange(cluster, candidateRange);
    }
    if (!isDeepStrictEqual(persist, disks.delay))
      await cluster.retune({ persist: isNone(persist) ? null : persist });
    if (!isDeepStrictEqual(lossBursts, network.lossBursts)) await setLossBursts(cluster, lossBursts);
    for (const [id, delay] of ownPersists) {
      if (!isDeepStrictEqual(delay, disks.ownDelay(id))) setOwnPersist(cluster, id, delay);
    }
  }
}

function pausesNodes({ kind, crash: crashMode, conditions }: Experiment): boolean {
  return (
    kind === 'leader-pause' ||
    crashMode === 'pause' ||
    conditions.timeline.some(({ action }) => action.type === 'pause')
  );
}

function areEqual(a: LinkFaults, b: LinkFaults, servers: readonly NodeId[]): boolean {
  return isDeepStrictEqual(linkSnapshots(a, servers), linkSnapshots(b, servers));
}
