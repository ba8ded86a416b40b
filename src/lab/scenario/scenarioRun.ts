import { LabError, messageOf } from '../../shared/basics/errors';
import type { NodeId } from '../../shared/basics/ids';
import type { Expectation } from '../../shared/scenario/expectation';
import type { Check, ScenarioProgress, StepProgress } from '../../shared/scenario/progress';
import {
  electsWhenAsked,
  type Scenario,
  type ScenarioAction,
  type Step,
} from '../../shared/scenario/scenario';
import { actionInWords } from '../../shared/scenario/words';
import { namesLeader, nodeOf, resolveTargets } from '../faults/resolveTargets';
import { ImpossibleFault } from '../faults/rules';
import { checksOf, leaderAmong } from './checks';
import { StepClients } from './stepClient';
import type { SteppedCluster } from './steppedCluster';

/** So long is waited for what is expected, ms of the cluster's time. */
const PATIENCE_MS = 10_000;
/** Where elections come by themselves, so many of the longest timeouts, if that is longer. */
const PATIENCE_TIMEOUTS = 10;
/** What is expected must last two heartbeats: what is about to change is not there yet. */
const HEARTBEATS_THAT_IT_LASTS = 2;
/** At most, ms. */
const LASTING_MS = 500;

/** One performance of a scenario, step by step. */
export class ScenarioRun {
  readonly #scenario: Scenario;
  readonly #cluster: SteppedCluster;
  readonly #clients: StepClients;
  readonly #onProgress: (progress: ScenarioProgress) => void;
  readonly #steps: StepProgress[];
  readonly #patienceMs: number;
  #ended = false;

  constructor(
    scenario: Scenario,
    cluster: SteppedCluster,
    onProgress: (progress: ScenarioProgress) => void = () => undefined,
  ) {
    this.#scenario = scenario;
    this.#cluster = cluster;
    this.#clients = new StepClients(cluster);
    this.#onProgress = onProgress;
    this.#steps = stepsAhead(scenario);
    const { electionTimeoutMaxMs } = scenario.cluster;
    this.#patienceMs = electsWhenAsked(scenario.cluster)
      ? PATIENCE_MS
      : Math.max(PATIENCE_MS, PATIENCE_TIMEOUTS * electionTimeoutMaxMs);
  }

  get progress(): ScenarioProgress {
    const { name, about } = this.#scenario;
    return { name, about, steps: [...this.#steps], verdict: verdictOf(this.#steps) };
  }

  /** The step under way is not finished, and no other begins. Call it in any case, before the cluster ends. */
  end(): void {
    this.#ended = true;
    this.#cluster.end();
  }

  /** Does the next step. Resolves to its result; null where none can begin now. */
  async next(): Promise<StepProgress | null> {
    const at = this.#steps.findIndex(({ state }) => state === 'ahead');
    const step = this.#scenario.steps[at];
    const isBusy = this.#steps.some(({ state }) => state === 'running');
    if (step === undefined || isBusy || this.progress.verdict !== null || this.#ended) return null;
    this.#update(at, { state: 'running' });
    let problem: string | null = null;
    let held = false;
    try {
      held = await this.#perform(step, at);
    } catch (error) {
      problem = messageOf(error);
    }
    if (!this.#hasEnded()) return this.#update(at, { state: held ? 'held' : 'failed', problem });
    this.#update(at, { state: 'ahead', checks: [] });
    return null;
  }

  /** A method, as it may change while a step is under way. */
  #hasEnded(): boolean {
    return this.#ended;
  }

  async #perform(step: Step, at: number): Promise<boolean> {
    for (const action of step.do) {
      if (this.#ended) return false;
      if (action.type === 'await') {
        if (!(await this.#await(action, at, 0))) return false;
      } else await this.#act(action).catch(unlessSoAlready);
    }
    return this.#await(step.expect, at, this.#lastingMs);
  }

  get #lastingMs(): number {
    return Math.min(LASTING_MS, HEARTBEATS_THAT_IT_LASTS * this.#scenario.cluster.heartbeatMs);
  }

  async #act(action: Exclude<ScenarioAction, { type: 'await' }>): Promise<void> {
    const needsLeader = namesLeader(action) || action.type === 'transfer';
    const leaders = { leader: needsLeader ? await this.#leader() : null, oldLeader: null };
    if ('through' in action) {
      const { through, name = null, ...operation } = action;
      this.#clients.send(operation, nodeOf(through, leaders), name);
    } else if (action.type === 'heartbeat') {
      await this.#cluster.perform({ type: action.type, node: nodeOf(action.node, leaders) });
    } else await this.#cluster.perform(resolveTargets(action, leaders));
  }

  /** Who leads, or is about to: a step may begin with an election. */
  async #leader(): Promise<NodeId> {
    const cluster = this.#cluster;
    const untilMs = cluster.nowMs + this.#patienceMs;
    for (;;) {
      const leader = leaderAmong(await cluster.look());
      if (leader !== null) return leader.id;
      if (cluster.nowMs >= untilMs || this.#ended)
        throw new LabError(
          'not-leader',
          'Nobody leads at this step: name a node, or let one campaign before.',
        );
      await cluster.changed(untilMs);
    }
  }

  /** @param lastingMs how long it must be so */
  async #await(expectation: Expectation, at: number, lastingMs: number): Promise<boolean> {
    const cluster = this.#cluster;
    const untilMs = cluster.nowMs + this.#patienceMs;
    let sinceMs: number | null = null;
    for (;;) {
      const checks = checksOf(expectation, { nodes: await cluster.look(), commands: this.#clients.sent });
      this.#check(at, checks);
      const holds = checks.every(({ found }) => found === null);
      sinceMs = holds ? (sinceMs ?? cluster.nowMs) : null;
      if (this.#ended || (sinceMs === null && cluster.nowMs >= untilMs)) return false;
      if (sinceMs !== null && cluster.nowMs >= sinceMs + lastingMs) return true;
      await cluster.changed(sinceMs === null ? untilMs : sinceMs + lastingMs);
    }
  }

  #check(at: number, checks: readonly Check[]): void {
    const before = this.#steps[at]?.checks ?? [];
    const isNew =
      before.length !== checks.length ||
      checks.some((check, i) => check.found !== before[i]?.found || check.expected !== before[i].expected);
    if (isNew) this.#update(at, { checks });
  }

  #update(at: number, change: Partial<StepProgress>): StepProgress | null {
    const before = this.#steps[at];
    if (before === undefined) return null;
    const after = { ...before, ...change };
    this.#steps[at] = after;
    this.#onProgress(this.progress);
    return after;
  }
}

/** All steps of a scenario that has not begun. */
export function stepsAhead({ steps }: Scenario): StepProgress[] {
  return steps.map((step) => ({
    say: step.say,
    done: step.do.map(actionInWords).filter((words) => words !== null),
    state: 'ahead',
    checks: [],
    problem: null,
  }));
}

function verdictOf(steps: readonly StepProgress[]): ScenarioProgress['verdict'] {
  if (steps.some(({ state }) => state === 'failed')) return 'failed';
  return steps.every(({ state }) => state === 'held') ? 'held' : null;
}

/** A step asks for a state, such as a mended link. It does not fail when the cluster is in that state already. */
function unlessSoAlready(error: unknown): void {
  if (!(error instanceof ImpossibleFault) || error.reason !== 'noChange') throw error;
}
