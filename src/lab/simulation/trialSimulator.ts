import { LabError } from '../../shared/basics/errors';
import { nodeLetter, serverIds, type NodeId } from '../../shared/basics/ids';
import { longestTimeoutMs } from '../../shared/cluster/nodeTimeouts';
import { isSilencedByDisk } from '../../shared/cluster/reachability';
import { remedyForBriefLeaders } from '../../shared/cluster/remarks';
import { nodeTiming, timingOf, type Timing } from '../../shared/cluster/settings';
import { medianOf } from '../../shared/delays/delayTail';
import type { Distribution } from '../../shared/delays/distribution';
import type { Experiment } from '../../shared/experiment/experiment';
import { settingsOf } from '../../shared/experiment/liveSettings';
import type { TracedDisturbance } from '../../shared/results/trace';
import { RaftCore } from '../../node/raft/core';
import type { Message, RestoredState } from '../../node/raft/types';
import { seededRandom, type Random } from '../../node/random';
import { experimentSetup, type ExperimentSetup, type TrialContext } from '../trial/trialContext';
import { TrialObserver } from '../trial/trialObserver';
import { NO_FAULTS, withLinks, type LinkFaults } from '../cluster/linkFaults';
import { SimulatedDelays, type SummedDelay } from './delayModel';
import { initialState, type InitialState } from './initialState';
import { drawClocks, TRUE_CLOCK, type ServerClock } from './serverClock';
import { VirtualCluster, type ClusterObserver } from './virtualCluster';

export interface Simulation {
  readonly experiment: Experiment;
  /** Run id written into the trial records. Undefined if the records are not stored. */
  readonly runId?: string;
}

/** The node that stands first when a trial's cluster starts. */
export interface FirstLeader {
  readonly leader: NodeId;
  /**
   * Set if the node won the previous trial. An attempt in which it does not lead until the disturbance is then repeated
   * a few times, after which this function names a replacement: real followers would have deposed such a leader.
   */
  readonly replacement?: () => NodeId;
}

const ATTEMPTS_FOR_WINNER = 20;
/** Number of terms after which an attempt has shown that its leaders do not last. */
const FUTILE_TERMS = 200;
const MAX_APPEND_BYTES = 1200;
/** Maximum attempts per trial. An attempt is abandoned if its leader does not last until the disturbance. */
export const MAX_ATTEMPTS = 1000;

/** Receives the facts, messages and faults of a simulated trial, including those of abandoned attempts. */
export interface Tracer extends ClusterObserver {
  /** Called after a fault has taken effect. */
  fault(fault: TracedDisturbance): void;
  /** Called when a new attempt at the trial begins. */
  cleared(): void;
}

/** The virtual cluster on which trials are simulated one by one. Each attempt at a trial begins with `clear`. */
export class TrialSimulator {
  readonly experiment: Experiment;
  readonly servers: readonly NodeId[];
  /** The servers that are not down when a trial begins. */
  readonly present: readonly NodeId[];
  readonly cluster: VirtualCluster;
  /** The trial's only random number generator. One suffices, as the order of draws is deterministic in virtual time. */
  random: Random = seededRandom(0);
  observer = new TrialObserver();
  leader: NodeId = 1;
  /** An additional observer for the current attempt. Reset by `clear`. */
  attemptObserver: ClusterObserver | null = null;
  readonly #runId: string;
  readonly #tracer: Tracer | null;
  readonly #setup: ExperimentSetup;
  readonly #timings: readonly Timing[];
  readonly #delays: SimulatedDelays;
  /** Whether trials skip a random number. A stored trial replays only while its seed gives the same draws. */
  readonly #skipsDraw: boolean;
  /** Cached initial states, indexed by the leader's node id. */
  readonly #initialStates: (InitialState | undefined)[] = [];
  readonly #initialFaults: LinkFaults;
  #clocks: readonly ServerClock[] = [];
  /** Number of attempts at the current trial, including the current attempt. */
  #attempts = 0;
  #attemptFromStep = 0;
  #abandonedSteps = 0;
  #replacement: FirstLeader['replacement'];

  constructor({ experiment, runId = '' }: Simulation, tracer: Tracer | null = null) {
    const { cluster: settings, conditions, kind } = experiment;
    this.experiment = experiment;
    this.#runId = runId;
    this.#tracer = tracer;
    this.#setup = experimentSetup(experiment);
    this.servers = serverIds(settings.nodes);
    this.present = this.servers.filter((id) => !conditions.down.includes(id));
    this.#timings = this.servers.map((id) => timingIn(experiment, id));
    this.#delays = new SimulatedDelays(experiment, this);
    const linksDiffer = Boolean(settings.places) || conditions.links.length + conditions.slowDisks.length > 0;
    this.#skipsDraw = linksDiffer && conditions.leader === undefined && kind !== 'cold-start';
    this.#initialFaults = withLinks(NO_FAULTS, conditions.links);
    const mayRestart = conditions.timeline.some(({ action }) =>
      ['restart', 'add', 'remove'].includes(action.type),
    );
    const observesMessages = tracer !== null || kind === 'steady' || kind === 'workload';
    this.cluster = new VirtualCluster(
      this.#delays,
      {
        fact: (stamped) => {
          tracer?.fact(stamped);
          this.observer.observe(stamped);
          this.attemptObserver?.fact(stamped);
        },
        ...(observesMessages && {
          message: (message, sentMs, arrivesMs) => {
            tracer?.message?.(message, sentMs, arrivesMs);
            this.attemptObserver?.message?.(message, sentMs, arrivesMs);
          },
        }),
        applied: (node, index) => this.attemptObserver?.applied?.(node, index),
        ...(settings.durability === 'memory' && { died: failForLostLogs }),
      },
      mayRestart,
    );
  }

  /** Begins a trial. All later random draws depend only on the trial number, the leader and the seed. */
  begin(trial: number, { leader, replacement }: FirstLeader): void {
    this.random = seededRandom(this.experiment.seed, trial);
    if (this.#skipsDraw) this.random();
    this.leader = leader;
    this.#replacement = replacement;
    this.#attempts = 0;
  }

  /** The node that must lead for the current attempt to count, or undefined if any may. */
  get requiredLeader(): NodeId | undefined {
    return this.experiment.conditions.leader ?? (this.#replacement && this.leader);
  }

  /** The steps of all attempts whose leader did not last. With a long heartbeat, one attempt can take millions. */
  get wastedSteps(): number {
    const isFutile = this.present.some((id) => (this.cluster.core(id)?.currentTerm ?? 0) > FUTILE_TERMS);
    return this.#abandonedSteps + (isFutile ? this.cluster.steps - this.#attemptFromStep : 0);
  }

  context(trial: number): TrialContext {
    const startedOver = this.#attempts - 1;
    return { runId: this.#runId, trial, startedOver, setup: this.#setup, originMs: 0 };
  }

  /** Begins an attempt: resets virtual time to 0, with no server running. */
  clear(): void {
    if (this.#attempts === ATTEMPTS_FOR_WINNER && this.#replacement !== undefined) {
      this.leader = this.#replacement();
      this.#replacement = undefined;
    }
    if (this.#attempts > 0) this.#abandonedSteps += this.cluster.steps - this.#attemptFromStep;
    this.#attemptFromStep = this.cluster.steps;
    this.#attempts += 1;
    this.#tracer?.cleared();
    this.cluster.reset();
    this.cluster.setFaults(this.#initialFaults);
    this.observer = new TrialObserver();
    this.attemptObserver = null;
    this.#delays.clear();
    this.#clocks = drawClocks(this.servers, this.experiment.environment, this.random);
  }

  /** Traces a message that the virtual cluster itself does not send. */
  traceMessage(message: Message, sentMs: number, arrivesMs: number): void {
    this.#tracer?.message?.(message, sentMs, arrivesMs);
  }

  traceFault(fault: TracedDisturbance): void {
    this.#tracer?.fault(fault);
  }

  /** Returns the default delay of a link, ignoring per-link conditions. */
  latency(from: NodeId, to: NodeId): SummedDelay {
    return this.#delays.latency(from, to);
  }

  /** Whether a retransmission delays a message that has just been sent. */
  isHeldUp(message: Message): boolean {
    return this.#delays.isHeldUp(message);
  }

  /** Sets the delay of a server's durable writes from now on. Null restores the initial delay. */
  setPersist(id: NodeId, delay: Distribution | null): void {
    this.#delays.setPersist(id, delay);
  }

  isSilencedByDisk(id: NodeId): boolean {
    const ownWrite = this.#delays.ownPersist(id);
    return ownWrite !== null && isSilencedByDisk({ settings: settingsOf(this.experiment) }, ownWrite);
  }

  get longestTimeoutMs(): number {
    return longestTimeoutMs(settingsOf(this.experiment), this.experiment.conditions.candidateTimeout);
  }

  clock(id: NodeId): ServerClock {
    return this.#clocks[id - 1] ?? TRUE_CLOCK;
  }

  /**
   * Creates a server's Raft core.
   *
   * @param restored the state read from the server's disk
   * @param servers the voters at the start of its log
   */
  core(id: NodeId, startMs: number, restored = this.#initialDisk(id), servers = this.servers): RaftCore {
    const config = {
      id,
      servers,
      timing: this.#timings[id - 1] ?? timingOf(this.experiment.cluster),
      random: this.random,
      maxAppendBytes: MAX_APPEND_BYTES,
    };
    return new RaftCore(config, restored, startMs * this.clock(id).rate);
  }

  /** Starts a server now. @param restored its disk contents; defaults to those at the start of a trial */
  start(id: NodeId, restored = this.#initialDisk(id), servers = this.servers): void {
    this.cluster.start(this.core(id, this.cluster.nowMs, restored, servers), this.clock(id), restored);
  }

  get initial(): InitialState {
    const { experiment, leader } = this;
    return (this.#initialStates[leader] ??= initialState(experiment, leader, this.#delays.latency));
  }

  #initialDisk(id: NodeId): RestoredState | null {
    return this.initial.disks[id - 1] ?? null;
  }

  noLeaderLasts(): LabError {
    const { experiment } = this;
    const remedy = remedyForBriefLeaders(settingsOf(experiment), medianOf(experiment.environment.persist));
    return new LabError(
      'bad-argument',
      `No leader lasts until the scheduled crash: followers time out before its next heartbeat reaches them. ${remedy}`,
    );
  }
}

function failForLostLogs(node: NodeId, why: string): never {
  throw new LabError(
    'bad-argument',
    `${nodeLetter(node)} died (${why}): with durability memory, restarted nodes forget committed entries. Choose fsync or os, or restart fewer nodes.`,
  );
}

function timingIn({ cluster, conditions }: Experiment, id: NodeId): Timing {
  const { candidateTimeout, nodeTimeouts } = conditions;
  return nodeTiming(cluster, candidateTimeout, nodeTimeouts.find(({ node }) => node === id)?.range ?? null);
}
