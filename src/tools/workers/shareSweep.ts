import { randomUUID } from 'node:crypto';
import { hostname } from 'node:os';
import { Queue } from 'bullmq';
import type { Redis } from 'ioredis';
import { LabError, messageOf } from '../../shared/basics/errors';
import { plainLine } from '../../shared/basics/plainLine';
import { queueInWords } from '../../shared/sweep/queueAddress';
import type { FinishedTrial } from '../../lab/trial/finishedTrial';
import { toItsEnd } from '../../lab/sweep/runSweep';
import type { SweepLog } from '../../lab/sweep/sweepLog';
import { sayWhenAway, type SweepQueue } from './connection';
import { editionHere, mismatch, type Edition } from './edition';
import {
  machineNameFrom,
  readAnswer,
  workerSchema,
  type Answer,
  type Part,
  type SharedSweep,
  type TrialsAnswer,
} from './messages';
import { Failures } from './failures';
import { machinesOf } from './machinesOf';
import { OpenJobs } from './openJobs';
import { portionsOf, type Capacity, type Portions } from './portions';
import { answersKey, NoticeBoard, PREFIX, queueName } from './queueKeys';
import { disconnectIfSilent } from './queueConnection';
import { isOutOfMemory, watchMemory } from './queueMemory';
import { repeat } from './repeat';
import { SWEEP_KEPT_S } from './wantedSweeps';
import { WORKER_KEPT_S } from './worker';

export interface ShareSweepOptions {
  /** The queue connection, closed when the sweep ends. */
  readonly queue: SweepQueue;
  /** Raft Lab's version. */
  readonly version: string;
  /** Aborting this signal stops the sweep and keeps the finished trials. */
  readonly signal: AbortSignal;
  /** Callback for status messages to the user. */
  readonly say?: (text: string) => void;
}

/** Interval between polls of worker and job status, ms. */
const LOOK_MS = 1000;
/** Age after which an unanswered job's state is polled, ms. Most jobs finish sooner. */
const OLD_JOB_MS = 3000;
/** Limit on outstanding trials. Their results take about 400 bytes each in Redis, and a few seconds to record here. */
const MOST_OPEN_TRIALS = 500_000;
/** Timeout of each blocking read (BLPOP) for worker results, s. */
const WAIT_S = 2;
/** Approximate limit on the length of BullMQ's event stream, which Raft Lab never reads. */
const EVENTS_KEPT = 100;

/**
 * Runs the remaining trials of a sweep like `runSweep`, but on the workers connected to a queue.
 *
 * @throws LabError if the sweep cannot be completed; the finished trials are kept
 */
export async function runSharedSweep(log: SweepLog, options: ShareSweepOptions): Promise<void> {
  await toItsEnd(log, () => shareSweep(log, options));
}

/**
 * Distributes a sweep's remaining trials to workers through a queue. The local `log` is the source of truth: work lost
 * by a worker, the network or the queue is resubmitted, and duplicate results count once.
 *
 * @throws LabError if trials cannot be saved
 */
async function shareSweep(log: SweepLog, options: ShareSweepOptions): Promise<void> {
  const shared = new SharedOutSweep(log, await editionHere(options.version), options);
  const stopWatching = watchMemory(options.queue.redis, (text) => options.say?.(text));
  try {
    await shared.run();
  } finally {
    stopWatching();
    await shared.close();
    options.queue.redis.disconnect();
  }
}

class SharedOutSweep {
  readonly #log: SweepLog;
  readonly #redis: Redis;
  /** A separate connection for blocking reads of results, which would stall other commands. */
  readonly #reader: Redis;
  readonly #options: ShareSweepOptions;
  readonly #edition: Edition;
  /** Unique id of this execution of the sweep. */
  readonly #run: string;
  readonly #queue: Queue;
  readonly #sweeps: NoticeBoard;
  readonly #workers: NoticeBoard;
  readonly #open = new OpenJobs();
  readonly #portions: Portions;
  #capacity: Capacity = { machines: 0, simulations: 0 };
  /** Number of finished trials by machine name. */
  readonly #done = new Map<string, number>();
  /** Ids of the jobs that the queue did not know at the last poll. */
  #missing: ReadonlySet<string> = new Set();
  readonly #failures = new Failures();
  /** Names of the workers whose edition is compatible with this sweep. */
  #able: ReadonlySet<string> = new Set();
  readonly #said = new Set<string>();
  readonly #over = new AbortController();

  constructor(log: SweepLog, edition: Edition, options: ShareSweepOptions) {
    const { redis } = options.queue;
    this.#log = log;
    log.machines = [];
    this.#redis = redis;
    this.#reader = redis.duplicate();

    this.#options = options;
    sayWhenAway(this.#reader, AbortSignal.any([options.signal, this.#over.signal]), (text) =>
      options.say?.(text),
    );
    this.#edition = edition;
    this.#run = `${log.sweepId.slice(-60).replaceAll(/[^\w.-]/g, '-')}-${randomUUID().slice(0, 8)}`;
    this.#queue = new Queue(queueName(log.sweep.base.engine, this.#edition), {
      connection: redis,
      prefix: PREFIX,
      skipVersionCheck: true,
      streams: { events: { maxLen: EVENTS_KEPT } },
      defaultJobOptions: { attempts: 1, removeOnComplete: true },
    });
    this.#queue.on('error', () => undefined);
    this.#sweeps = new NoticeBoard(redis, 'sweeps', SWEEP_KEPT_S);
    this.#workers = new NoticeBoard(redis, 'workers', WORKER_KEPT_S);
    this.#portions = portionsOf(log);
  }

  async run(): Promise<void> {
    const { signal } = this.#options;
    const stop = (): void => {
      this.#reader.disconnect();
      void disconnectIfSilent(this.#redis);
    };
    signal.addEventListener('abort', stop);
    const stopLooking = repeat(LOOK_MS, () => this.#look());
    try {
      while (!this.#log.isComplete && !signal.aborted) {
        const bytes = await this.#nextAnswer();
        const answer = bytes === null ? null : this.#read(bytes);
        if (answer === null) continue;
        await this.#take(answer);
        await this.#handOut();
      }
    } finally {
      stopLooking();
      signal.removeEventListener('abort', stop);
    }
  }

  /** Withdraws the sweep and its jobs from the queue, so that workers stop running it. */
  async close(): Promise<void> {
    this.#over.abort();
    this.#reader.disconnect();
    await disconnectIfSilent(this.#redis);
    if (this.#redis.status === 'ready') {
      await this.#sweeps.remove(this.#run);
      // Workers drop the jobs that a full queue refuses to remove.
      await Promise.allSettled(this.#open.ids.map((id) => this.#queue.remove(id)));
      await this.#redis.del(answersKey(this.#run));
    }
    await this.#queue.close();
  }

  /** Waits for the next worker response. Returns null on timeout or abort. */
  async #nextAnswer(): Promise<Buffer | null> {
    try {
      const [, answer = null] = (await this.#reader.blpopBuffer(answersKey(this.#run), WAIT_S)) ?? [];
      return answer;
    } catch (error) {
      if (this.#options.signal.aborted) return null;
      throw error;
    }
  }

  /** Decodes a worker response. Warns and returns null if it is invalid or belongs to another sweep. */
  #read(bytes: Buffer): Answer | null {
    try {
      const answer = readAnswer(bytes);
      requireOfSweep(this.#log, answer);
      return answer;
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      this.#sayOnce(error.message);
      return null;
    }
  }

  async #take(answer: Answer): Promise<void> {
    const log = this.#log;
    const { cell, machine } = answer;
    if (answer.kind === 'problem') log.fail(cell, answer.problem);
    else {
      const { from, tookMs, finished, problem } = answer;
      const to = problem === null ? from + finished.length : Infinity;
      if (!this.#open.answered(cell, from, to)) return;
      this.#done.set(machine, (this.#done.get(machine) ?? 0) + finished.length);
      if (tookMs !== null && finished.length > 0) this.#portions.learn(cell, finished.length, tookMs);
      const trials = log.sweep.base.engine === 'processes' ? ranOn(machine, finished) : finished;
      await log.record(cell, from, trials, problem);
    }
    if (log.isOver(cell)) this.#open.forget((each) => log.isOver(each));
  }

  async #handOut(): Promise<void> {
    const jobs: Part[][] = [];
    const wanted = this.#portions.wanted(this.#capacity);
    let trials = this.#open.trials;
    while (this.#open.size + jobs.length < wanted && trials < MOST_OPEN_TRIALS) {
      const parts = this.#portions.next(this.#capacity);
      if (parts.length === 0) break;
      jobs.push(parts);
      for (const { from, to } of parts) trials += to - from;
    }
    await this.#add(jobs);
  }

  async #add(jobs: readonly Part[][]): Promise<void> {
    if (jobs.length === 0) return;
    const run = this.#run;
    const entries = jobs.map((parts) => ({
      name: this.#log.sweep.name,
      data: { run, parts },
      opts: { jobId: this.#open.open(run, parts) },
    }));
    // Jobs that the queue rejects are later detected as missing and resubmitted.
    await this.#queue.addBulk(entries).catch((error: unknown) => {
      if (this.#options.signal.aborted || isOutOfMemory(error)) return;
      this.#sayOnce(`The queue is not accepting work: ${messageOf(error)}`);
    });
  }

  async #look(): Promise<void> {
    const host = machineNameFrom(hostname());
    const shared: SharedSweep = { ...this.#edition, host, sweep: this.#log.sweep };
    await this.#sweeps.put(this.#run, shared);
    await this.#lookAtMachines();
    await this.#lookAtJobs();
    await this.#handOut();
  }

  async #lookAtMachines(): Promise<void> {
    const workers = [...(await this.#workers.all(workerSchema)).values()];
    const problems = workers.map((worker) => mismatch(this.#edition, worker, `The worker on ${worker.name}`));
    const able = workers.filter((_, i) => problems[i] === null);
    this.#capacity = {
      machines: able.length,
      simulations: able.reduce((sum, { simulations }) => sum + simulations, 0),
    };
    this.#able = new Set(able.map(({ name }) => name));
    for (const problem of problems) if (problem !== null) this.#sayOnce(problem);
    if (able.length === 0) {
      const command = `raft-lab worker ${queueInWords(this.#options.queue.address)}`;
      this.#sayOnce(`No worker is running this sweep yet. Start one with: ${command}`);
    }
    this.#log.machines = machinesOf(this.#run, workers, problems, this.#done);
  }

  /** Polls the state of overdue jobs, and resubmits those that are missing or failed. */
  async #lookAtJobs(): Promise<void> {
    const ids = this.#open.olderThan(OLD_JOB_MS);
    const states = await Promise.all(ids.map((id) => this.#queue.getJobState(id)));
    const missing = ids.filter((_, i) => states[i] === 'unknown');
    // Resubmit only after two consecutive misses: the result of a job that just finished may still be in flight.
    for (const id of missing)
      if (this.#missing.has(id)) await this.#add([this.#open.close(id)].filter(isSome));
    this.#missing = new Set(missing);
    for (const id of ids.filter((_, i) => states[i] === 'failed')) await this.#tryAgain(id);
  }

  /** Retries a failed job until enough machines have tried it, because a failure may be specific to one machine. */
  async #tryAgain(id: string): Promise<void> {
    const job = await this.#queue.getJob(id);
    if (job === undefined) return;
    const { processedBy: machine = 'a machine', failedReason: reason } = job;
    if (isOutOfMemory(reason)) return job.retry();
    if (isLost(reason) || this.#failures.isEnough(id, machine, this.#able)) {
      await this.#giveUp(id, reason);
      return;
    }
    this.#sayOnce(`Trials failed on ${machine} and will be retried: ${plainLine(reason)}`);
    await job.retry();
  }

  /** Splits a failing job into one job per part to isolate the faulty cell. If it has one part, fails that cell. */
  async #giveUp(id: string, reason: string): Promise<void> {
    await this.#queue.remove(id);
    this.#failures.forget(id);
    const parts = this.#open.close(id);
    const [part, ...others] = parts;
    if (part === undefined) return;
    if (others.length > 0) await this.#add(parts.map((each) => [each]));
    else this.#log.fail(part.cell, `Its trials failed repeatedly: ${reasonInWords(reason)}`);
  }

  #sayOnce(text: string): void {
    if (this.#said.has(text)) return;
    this.#said.add(text);
    this.#options.say?.(text);
  }
}

/** Returns true if BullMQ failed a job as `stalled`, meaning that its workers stopped renewing the lock. */
function isLost(reason: string): boolean {
  return /\bstalled\b/.test(reason);
}

function reasonInWords(reason: string): string {
  return isLost(reason) ? 'every machine that started them was lost' : plainLine(reason);
}

/** Tags trials with the machine that ran them. Used only for real nodes: simulated trials are the same everywhere. */
function ranOn(host: string, finished: readonly FinishedTrial[]): FinishedTrial[] {
  return finished.map(({ trial, terms }) => ({ trial: { ...trial, host }, terms }));
}

function isSome(parts: readonly Part[]): boolean {
  return parts.length > 0;
}

/** @throws LabError `bad-file` if the worker response does not belong to this sweep */
function requireOfSweep(log: SweepLog, answer: Answer): void {
  const { cell } = answer;
  if (cell < log.size && (answer.kind === 'problem' || isOfCell(log, answer))) return;
  throw new LabError('bad-file', `The queue contains a result for another sweep, from ${answer.machine}.`);
}

function isOfCell(log: SweepLog, { cell, from, finished }: TrialsAnswer): boolean {
  const { seed, kind, engine, cluster } = log.experimentOf(cell);
  const runId = log.runIdOf(cell);
  return finished.every(
    ({ trial }, i) =>
      trial.trial === from + i &&
      trial.runId === runId &&
      trial.seed === seed &&
      trial.kind === kind &&
      trial.engine === engine &&
      trial.nodes === cluster.nodes,
  );
}
