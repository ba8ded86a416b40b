import { LabError, messageOf } from '../../shared/basics/errors';
import type { NodeId } from '../../shared/basics/ids';
import { commandInWords } from '../../shared/cluster/commandWords';
import type { Expectation } from '../../shared/scenario/expectation';
import type { Check, ScenarioProgress, StepProgress } from '../../shared/scenario/progress';
import {
  startingSettings,
  timersHeldAfter,
  type Scenario,
  type ScenarioAction,
  type Step,
} from '../../shared/scenario/scenario';
import { actionInWords } from './words';
import { namesLeader, nodeOf, resolveTargets } from '../../lab/faults/resolveTargets';
import { ImpossibleFault } from '../../lab/faults/rules';
import { checksOf, leaderAmong } from './checks';
import { StepClients } from './stepClient';
import type { SteppedCluster } from './steppedCluster';

/** Time for which a step waits for its expectation to hold, in ms of cluster time. */
const PATIENCE_MS = 10_000;
/**
 * Minimum wait for a step's expectation, in maximum election timeouts, if the scenario runs election timers.
 * `MODIFIED_PATIENCE_MS` may shorten the wait.
 */
const PATIENCE_TIMEOUTS = 10;
/** Number of heartbeat intervals for which an expectation must hold, so that a transient state does not pass. */
const HEARTBEATS_THAT_IT_LASTS = 2;
/** Upper limit on the time for which an expectation must hold, ms. */
const LASTING_MS = 500;
/**
 * Real-time limit, ms, on a step's wait in slow motion after a user action, since the step may then never pass. The
 * wait is not cut below its length at full speed.
 */
const MODIFIED_PATIENCE_MS = 20_000;
/** Heartbeat intervals until a scripted timeout expires, so that a reachable leader can still reset the timer. */
const COUNTDOWN_HEARTBEATS = 2;

export class ScenarioRun {
  readonly #scenario: Scenario;
  readonly #cluster: SteppedCluster;
  readonly #clients: StepClients;
  readonly #onProgress: (progress: ScenarioProgress) => void;
  readonly #steps: StepProgress[];
  readonly #fullPatienceMs: number;
  #running: { readonly at: number; readonly abort: AbortController } | null = null;
  #modified = false;
  #ended = false;

  constructor(
    scenario: Scenario,
    cluster: SteppedCluster,
    onProgress: (progress: ScenarioProgress) => void = () => undefined,
  ) {
    this.#scenario = scenario;
    this.#cluster = cluster;
    this.#clients = new StepClients(cluster, () => {
      if (!this.#ended) onProgress(this.progress);
    });
    this.#onProgress = onProgress;
    this.#steps = stepsAhead(scenario);
    this.#fullPatienceMs = timersHeldAfter(scenario, scenario.steps.length)
      ? PATIENCE_MS
      : Math.max(PATIENCE_MS, PATIENCE_TIMEOUTS * startingSettings(scenario).electionTimeoutMaxMs);
  }

  get progress(): ScenarioProgress {
    const { name, about } = this.#scenario;
    const commands = this.#clients.sent.map(({ operation, status }) => ({
      text: commandInWords(operation),
      status,
    }));
    return { name, about, steps: [...this.#steps], commands, verdict: verdictOf(this.#steps) };
  }

  /** Abandons the running step and prevents further ones. Must always be called before the cluster is stopped. */
  end(): void {
    this.#ended = true;
    this.#abandonStep();
    this.#cluster.end();
  }

  /** Records that the user is modifying the cluster. The running step is abandoned and becomes the next step again. */
  interrupt(): void {
    this.#modified = true;
    this.#abandonStep();
  }

  #abandonStep(): void {
    if (this.#running === null) return;
    const { at, abort } = this.#running;
    this.#running = null;
    abort.abort();
    this.#update(at, { state: 'ahead', checks: [] });
  }

  /** Runs the next step and resolves to its result, or to null if no step can start or the step is abandoned. */
  async next(): Promise<StepProgress | null> {
    const at = this.#steps.findIndex(({ state }) => state === 'ahead');
    const step = this.#scenario.steps[at];
    if (step === undefined || this.#running !== null || this.progress.verdict !== null || this.#ended)
      return null;
    const abort = new AbortController();
    this.#running = { at, abort };
    this.#update(at, { state: 'running' });
    let problem: string | null = null;
    let held = false;
    try {
      held = await this.#perform(step, at, abort.signal);
    } catch (error) {
      problem = messageOf(error);
    }
    if (abort.signal.aborted) return null;
    this.#running = null;
    return this.#update(at, { state: held ? 'held' : 'failed', problem });
  }

  async #perform(step: Step, at: number, signal: AbortSignal): Promise<boolean> {
    for (const action of step.do) {
      signal.throwIfAborted();
      if (action.type === 'await') {
        if (!(await this.#await(action, at, 0, signal))) return false;
      } else await this.#act(action, signal).catch(unlessSoAlready);
    }
    // A step with only narration does not wait longer in slow motion.
    const isText = step.do.length === 0 && Object.keys(step.expect).length === 0;
    return this.#await(step.expect, at, this.#lastingMs / (isText ? this.#cluster.slowdown : 1), signal);
  }

  get #patienceMs(): number {
    if (!this.#modified) return this.#fullPatienceMs;
    const realMs = Math.max(this.#fullPatienceMs, MODIFIED_PATIENCE_MS);
    return Math.min(this.#fullPatienceMs, realMs / this.#cluster.slowdown);
  }

  get #lastingMs(): number {
    return Math.min(LASTING_MS, HEARTBEATS_THAT_IT_LASTS * this.#scenario.cluster.heartbeatMs);
  }

  async #act(action: Exclude<ScenarioAction, { type: 'await' }>, signal: AbortSignal): Promise<void> {
    const needsLeader = namesLeader(action) || action.type === 'transfer';
    const leaders = { leader: needsLeader ? await this.#leader(signal) : null, oldLeader: null };
    if ('through' in action) {
      const { through, name = null, ...operation } = action;
      this.#clients.send(operation, nodeOf(through, leaders), name);
    } else if (action.type === 'heartbeat') {
      await this.#cluster.perform({ type: action.type, node: nodeOf(action.node, leaders) });
    } else if (action.type === 'timeout') {
      const afterMs = COUNTDOWN_HEARTBEATS * this.#scenario.cluster.heartbeatMs;
      await this.#cluster.perform({ ...action, afterMs });
    } else if (action.type === 'startTimers') await this.#cluster.perform(action);
    else await this.#cluster.perform(resolveTargets(action, leaders));
  }

  /** Returns the leader's ID, first waiting for one to be elected if necessary. */
  async #leader(signal: AbortSignal): Promise<NodeId> {
    const cluster = this.#cluster;
    const untilMs = cluster.nowMs + this.#patienceMs;
    for (;;) {
      const leader = leaderAmong(await cluster.look());
      signal.throwIfAborted();
      if (leader !== null) return leader.id;
      if (cluster.nowMs >= untilMs)
        throw new LabError(
          'not-leader',
          'There is no leader at this step: name a node, or start an election first.',
        );
      await cluster.changed(untilMs);
    }
  }

  /** Waits until the expectation has held for `lastingMs`. Returns false on timeout. `at` is the step's index. */
  async #await(
    expectation: Expectation,
    at: number,
    lastingMs: number,
    signal: AbortSignal,
  ): Promise<boolean> {
    const cluster = this.#cluster;
    const untilMs = cluster.nowMs + this.#patienceMs;
    let sinceMs: number | null = null;
    for (;;) {
      const checks = checksOf(expectation, { nodes: await cluster.look(), commands: this.#clients.sent });
      signal.throwIfAborted();
      this.#check(at, checks);
      const holds = checks.every(({ found }) => found === null);
      sinceMs = holds ? (sinceMs ?? cluster.nowMs) : null;
      if (sinceMs === null && cluster.nowMs >= untilMs) return false;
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

export function stepsAhead(scenario: Scenario): StepProgress[] {
  const { nodes } = startingSettings(scenario);
  return scenario.steps.map((step) => ({
    say: step.say,
    ...(step.cue !== undefined && { cue: step.cue }),
    ...(step.predict && { predict: step.predict }),
    done: step.do.map((action) => actionInWords(action, nodes)).filter((words) => words !== null),
    state: 'ahead',
    checks: [],
    problem: null,
  }));
}

function verdictOf(steps: readonly StepProgress[]): ScenarioProgress['verdict'] {
  if (steps.some(({ state }) => state === 'failed')) return 'failed';
  return steps.every(({ state }) => state === 'held') ? 'held' : null;
}

/** Rethrows the error unless the action failed only because the cluster was already in the requested state. */
function unlessSoAlready(error: unknown): void {
  if (!(error instanceof ImpossibleFault) || error.reason !== 'noChange') throw error;
}
