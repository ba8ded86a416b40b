import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker, WaitingError, type Job } from 'bullmq';
import type { Redis } from 'ioredis';
import { messageOf } from '../../shared/basics/errors';
import { plainLine } from '../../shared/basics/plainLine';
import type { Engine } from '../../shared/experiment/experiment';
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
import { isOutOfMemory, watchMemory } from './queueMemory';
import { repeat } from './repeat';
import type { SharedWork } from './sharedWork';
import { simulateJob, SimulatorThreads } from './simulateJob';
import { SWEEP_KEPT_S, WantedSweeps } from './wantedSweeps';

/** Each thread has another simulation waiting, so that it never idles. */
const SIMULATIONS_PER_THREAD = 2;
/** How often a worker tells of itself, ms, and after how long it counts as gone, s. */
const TELL_MS = 1000;
export const WORKER_KEPT_S = 10;
/** How often it looks for sweeps of other editions, which would wait for it in vain, ms. */
const COMPARE_MS = 5000;
/**
 * After this time without a sign of its machine a job is done by another one, ms. A measurement takes minutes, and a
 * network may be away for some seconds.
 */
const LOCK_MS: Readonly<Record<Engine, number>> = { simulation: 10_000, processes: 30_000 };
const LOOK_FOR_STALLED_MS = 5000;
/** A job that its machines did not survive is given up after this often. Machines come and go: a few prove nothing. */
const MOST_STALLS = 5;
/** After an error of its own a machine rests, so that another one tries the job, ms. */
const REST_MS = 3000;
const RETRY_MS = 1000;
/** Of what it works on, a worker tells so much. */
const MOST_TOLD = 64;

export interface WorkerOptions {
  /** Is closed at the end. */
  readonly queue: SweepQueue;
  /** What this machine is called. */
  readonly name: string;
  /** Raft Lab's version. */
  readonly version: string;
  /** So many simulations run side by side. */
  readonly threads: number;
  readonly spawner: Spawner;
  /** Program of other systems that are measured; absent: the first on the PATH. */
  readonly binary?: string;
  /** For the nodes' logs. */
  readonly dataFolder: string;
  /** Its abort ends the work: jobs under way go back to the queue. */
  readonly signal: AbortSignal;
  /** Told in sentences what goes on. */
  readonly say: (text: string) => void;
  /** Absent: the threads of this process. */
  readonly simulators?: SimulatorPool;
  /** When leaders crash; absent: an alarm clock. */
  readonly setAlarm?: SetAlarm;
}

/** Works on the sweeps that are shared out at a queue, until it is stopped. */
export async function runWorker(options: WorkerOptions): Promise<void> {
  const { signal, say, name } = options;
  const { address, redis } = options.queue;
  const worker = new SweepWorker(options);
  say(`Waiting for sweeps at ${queueInWords(address)}, as ${name}.`);
  const isAway = sayWhenAway(redis, signal, say);
  try {
    await aborted(signal);
  } finally {
    await worker.close(!isAway());
    redis.disconnect();
  }
}

function aborted(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) resolve();
    else {
      signal.addEventListener('abort', () => {
        resolve();
      });
    }
  });
}

/** Retries a write for as long as the queue is full: that is no fault of the trials. */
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
  /** Each job may warn of the same. */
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
  /** Why a job failed last. */
  #failure = '';
  /** Sweeps of other editions that were spoken of. */
  readonly #foreign = new Set<string>();

  constructor(options: WorkerOptions) {
    const { name, threads, simulators = SIMULATOR_POOL } = options;
    const { redis } = options.queue;
    this.#redis = redis;
    this.#options = options;
    this.#edition = editionHere(options.version);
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

  /** Gives back what is under way, and leaves. */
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
    // A connection that is lost comes back, and a job that was lost is done elsewhere.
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
    // Nobody wants it any more. A machine that comes back hands out anew what is missing.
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

  /** Once, and not for each job that fails for the same reason. */
  #sayWhy(failure: string): void {
    if (failure === this.#failure) return;
    this.#failure = failure;
    this.#options.say(`Trials failed here and will be retried: ${plainLine(failure)}`);
  }

  #rest(): void {
    for (const queue of [this.#simulations, this.#measurements]) setTimeout(this.#pause(queue), REST_MS);
  }

  /** Takes no further job, until the returned function is called. */
  #pause(queue: Worker): () => void {
    void queue.pause(true);
    return () => {
      if (!this.#options.signal.aborted) void queue.resume();
    };
  }

  /** Says once of each sweep of another edition that it cannot be worked on here. */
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
