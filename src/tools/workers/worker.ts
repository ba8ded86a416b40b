import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker, WaitingError, type Job } from 'bullmq';
import type { Redis } from 'ioredis';
import { messageOf } from '../../shared/basics/errors';
import { plainLine } from '../../shared/basics/plainLine';
import type { Engine } from '../../shared/experiment/fields';
import { queueInWords } from '../../shared/sweep/queueAddress';
import type { SetAlarm } from '../../lab/processes/alarmClock';
import { SIMULATOR_POOL, type SimulatorPool } from '../../lab/simulation/simulatorPool';
import type { Spawner } from '../../lab/spawn/spawner';
import { sayWhenAway, type SweepQueue } from './connection';
import { editionHere, mismatch, type Edition } from './edition';
import { MachineUse } from './machineUse';
import { measureJob } from './measureJob';
import { jobSchema, sharedSweepHeadSchema, type WorkerState } from './messages';
import { ANSWERS_KEPT_S, answersKey, NoticeBoard, PREFIX, queueName } from './queueKeys';
import { disconnectIfSilent } from './queueConnection';
import { isOutOfMemory, watchMemory } from './queueMemory';
import { repeat } from './repeat';
import type { SharedWork } from './sharedWork';
import { simulateJob, SimulatorThreads } from './simulateJob';
import { SWEEP_KEPT_S, WantedSweeps } from './wantedSweeps';

/** Concurrent jobs per thread: one running and one waiting, so that the thread never idles. */
const SIMULATIONS_PER_THREAD = 2;
/** Interval at which a worker publishes its status, ms. */
const TELL_MS = 1000;
export const WORKER_KEPT_S = 10;
/** Interval at which a worker checks for sweeps from incompatible builds in order to warn about them, ms. */
const COMPARE_MS = 5000;
/**
 * Job lock duration per engine, ms. A job whose worker is silent for this long is reassigned. Jobs on real nodes take
 * minutes, so their lock must survive a network outage of some seconds.
 */
const LOCK_MS: Readonly<Record<Engine, number>> = { simulation: 10_000, processes: 30_000 };
const LOOK_FOR_STALLED_MS = 5000;
/** Number of times a job may lose its worker before it fails. Workers come and go, so a few losses are normal. */
const MOST_STALLS = 5;
/** Time for which a worker pauses after a job fails on it, ms, so that another worker gets the retry. */
const REST_MS = 3000;
const RETRY_MS = 1000;
/** Maximum number of in-progress cells listed in a worker's status. */
const MOST_TOLD = 64;

export interface WorkerOptions {
  /** The queue connection, which is closed when the worker stops. */
  readonly queue: SweepQueue;
  readonly name: string;
  /** Raft Lab's version. */
  readonly version: string;
  /** Number of simulator threads. */
  readonly threads: number;
  readonly spawner: Spawner;
  /** Executable of the measured system, such as etcd. Defaults to the first match on the PATH. */
  readonly binary?: string;
  /** Folder for the nodes' Raft logs. */
  readonly dataFolder: string;
  /** Aborting this signal stops the worker and returns its running jobs to the queue. */
  readonly signal: AbortSignal;
  /** Callback for status messages to the user. */
  readonly say: (text: string) => void;
  /** The pool of simulator threads. Defaults to the process-wide pool. */
  readonly simulators?: SimulatorPool;
  /** Timer that schedules each trial's disturbance. Defaults to the timer of the cluster's placement. */
  readonly setAlarm?: SetAlarm;
}

/** Runs sweep jobs from a queue until `options.signal` is aborted. */
export async function runWorker(options: WorkerOptions): Promise<void> {
  const { signal, say, name } = options;
  const { address, redis } = options.queue;
  const worker = new SweepWorker(await editionHere(options.version), options);
  say(`Waiting for sweeps at ${queueInWords(address)}, as ${name}.`);
  sayWhenAway(redis, signal, say);
  if (!signal.aborted) await once(signal, 'abort');
  await disconnectIfSilent(redis);
  try {
    await worker.close(redis.status === 'ready');
  } finally {
    redis.disconnect();
  }
}

/** Retries a write for as long as Redis is out of memory, so that a full queue does not fail the job. */
async function whenThereIsRoom(write: () => Promise<void>, signal: AbortSignal): Promise<void> {
  for (;;) {
    try {
      await write();
      return;
    } catch (error) {
      if (!isOutOfMemory(error)) throw error;
    }
    await sleep(RETRY_MS, undefined, { signal });
  }
}

class SweepWorker {
  readonly #redis: Redis;
  readonly #options: WorkerOptions;
  /** The last warning printed, kept to suppress repeats from later jobs. */
  #lastWarning = '';
  readonly #edition: Edition;
  readonly #id: string;
  readonly #sweeps: WantedSweeps;
  readonly #notices: NoticeBoard;
  readonly #threads: SimulatorThreads;
  readonly #use = new MachineUse();
  readonly #simulations: Worker;
  readonly #measurements: Worker;
  readonly #stopRepeating: readonly (() => void)[];
  readonly #work = new Set<WorkerState['work'][number]>();
  /** The error message of the last failed job. */
  #failure = '';
  /** Ids of the sweeps from incompatible builds that were already reported. */
  readonly #foreign = new Set<string>();

  constructor(edition: Edition, options: WorkerOptions) {
    const { name, threads, simulators = SIMULATOR_POOL } = options;
    const { redis } = options.queue;
    this.#redis = redis;
    this.#options = options;
    this.#edition = edition;
    this.#id = `${name}-${randomUUID().slice(0, 8)}`;
    this.#sweeps = new WantedSweeps(redis, options.say);
    this.#notices = new NoticeBoard(redis, 'workers', WORKER_KEPT_S);
    this.#threads = new SimulatorThreads(simulators, threads);
    this.#simulations = this.#take('simulation', threads * SIMULATIONS_PER_THREAD, (work) =>
      this.#use.simulate(() => simulateJob(work, this.#threads)),
    );
    this.#measurements = this.#take('processes', 1, (work, job) =>
      this.#use.measure(() => this.#measure(work, job)),
    );
    this.#stopRepeating = [
      repeat(TELL_MS, () => this.#notices.put(this.#id, this.#state)),
      repeat(COMPARE_MS, () => this.#compare()),
      watchMemory(redis, options.say),
    ];
  }

  /** Shuts the worker down: returns running jobs to the queue and removes the worker's status record. */
  async close(isConnected: boolean): Promise<void> {
    for (const stop of this.#stopRepeating) stop();
    await this.#threads.close();
    await Promise.all([this.#simulations, this.#measurements].map((queue) => queue.close(!isConnected)));
    this.#sweeps.close();
    if (isConnected) await this.#notices.remove(this.#id);
  }

  get #state(): WorkerState {
    const { name, threads } = this.#options;
    const simulations = threads * SIMULATIONS_PER_THREAD;
    return { ...this.#edition, name, simulations, work: [...this.#work].slice(0, MOST_TOLD) };
  }

  #take(engine: Engine, concurrency: number, work: (work: SharedWork, job: Job) => Promise<void>): Worker {
    const worker = new Worker(
      queueName(engine, this.#edition),
      async (job, token) => {
        await this.#do(job, token, work);
      },
      {
        connection: this.#redis,
        prefix: PREFIX,
        name: this.#options.name,
        concurrency,
        lockDuration: LOCK_MS[engine],
        stalledInterval: LOOK_FOR_STALLED_MS,
        maxStalledCount: MOST_STALLS,
        runRetryDelay: RETRY_MS,
        skipVersionCheck: true,
      },
    );
    // Errors are safe to ignore: the client reconnects, and lost jobs are reassigned.
    worker.on('error', () => undefined);
    return worker;
  }

  async #do(
    job: Job,
    token: string | undefined,
    work: (work: SharedWork, job: Job) => Promise<void>,
  ): Promise<void> {
    const leaving = this.#options.signal;
    const { run, parts } = jobSchema.parse(job.data);
    const sweep = await this.#sweeps.find(run);
    // The sweep was withdrawn, so drop the job. If the coordinator returns, it resubmits the missing trials.
    if (sweep === null) return;
    const signal = AbortSignal.any([leaving, sweep.signal]);
    const shared: SharedWork = {
      job: job.id ?? '',
      machine: this.#options.name,
      sweep,
      parts,
      signal,
      answer: (bytes) => whenThereIsRoom(() => this.#answer(run, bytes), signal),
      begin: (cell) => {
        const part = { run, cell };
        this.#work.add(part);
        return () => this.#work.delete(part);
      },
    };
    try {
      await work(shared, job);
      signal.throwIfAborted();
    } catch (error) {
      if (sweep.signal.aborted) return;
      if (leaving.aborted) {
        await job.moveToWait(token);
        throw new WaitingError();
      }
      this.#sayWhy(messageOf(error));
      this.#rest();
      throw error;
    }
  }

  async #measure(work: SharedWork, job: Job): Promise<void> {
    const { spawner, binary, dataFolder, setAlarm } = this.#options;
    const goOn = this.#pause(this.#simulations);
    try {
      await measureJob(work, {
        spawner,
        binary,
        dataFolder,
        ...(setAlarm && { setAlarm }),
        onEvent: ({ text }) => {
          if (text !== this.#lastWarning) this.#options.say(text);
          this.#lastWarning = text;
        },
        progress: job.progress,
        onProgress: (done) => whenThereIsRoom(() => job.updateProgress([...done]), work.signal),
      });
    } finally {
      goOn();
    }
  }

  async #answer(run: string, bytes: Buffer): Promise<void> {
    const key = answersKey(run);
    await this.#redis.multi().rpush(key, bytes).expire(key, ANSWERS_KEPT_S).exec();
  }

  /** Reports a job failure, unless the previous failure had the same message. */
  #sayWhy(failure: string): void {
    if (failure === this.#failure) return;
    this.#failure = failure;
    this.#options.say(`Trials failed here and will be retried: ${plainLine(failure)}`);
  }

  #rest(): void {
    for (const queue of [this.#simulations, this.#measurements]) setTimeout(this.#pause(queue), REST_MS);
  }

  /** Stops taking jobs from the queue until the returned function is called. */
  #pause(queue: Worker): () => void {
    void queue.pause(true);
    return () => {
      if (!this.#options.signal.aborted) void queue.resume();
    };
  }

  /** Warns once about each sweep that comes from an incompatible build and cannot run on this worker. */
  async #compare(): Promise<void> {
    const sweeps = await new NoticeBoard(this.#redis, 'sweeps', SWEEP_KEPT_S).all(sharedSweepHeadSchema);
    for (const [run, { host, ...edition }] of sweeps) {
      const problem = mismatch(this.#edition, edition, `The sweep from ${host}`);
      if (problem === null || this.#foreign.has(run)) continue;
      this.#foreign.add(run);
      this.#options.say(problem);
    }
  }
}
