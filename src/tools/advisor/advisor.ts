import type { Advice } from '../../shared/predict/advice';
import type { AdviceRequest } from '../../shared/predict/adviceRequest';
import type { SystemAdvice } from '../../shared/predict/systemAdvice';
import type { TradeOff } from '../../shared/predict/tradeOff';
import { LabError } from '../../shared/basics/errors';
import { builtWorkerEntry, WorkerThread } from '../../lab/threads/workerThread';
import { advise, adviseTradeOff } from './advise';

export interface AdviseCalls {
  advise: typeof advise;
  adviseTradeOff: typeof adviseTradeOff;
}

type Thread = WorkerThread<AdviseCalls>;

/** Computes advice in a worker thread, one request at a time. A new request cancels the one in flight. */
export class Advisor {
  readonly #entry: string | null;
  #current: Thread | null = null;
  /** The previous request's thread, reused because loading and compiling take longer than most requests. */
  #idle: Thread | null = null;

  /** @param entry path of the built worker.ts, or null to compute on the calling thread */
  constructor(entry: string | null = builtWorkerEntry()) {
    this.#entry = entry;
  }

  /** @throws LabError `busy` if the advisor is stopped or a newer request cancels this one */
  async advise(request: AdviceRequest): Promise<Advice | SystemAdvice> {
    if (this.#entry === null) return advise(request);
    return this.#ask(this.#entry, (thread) => thread.ask((calls) => calls.advise(request)));
  }

  async tradeOff(request: AdviceRequest): Promise<TradeOff> {
    if (this.#entry === null) return adviseTradeOff(request);
    return this.#ask(this.#entry, (thread) => thread.ask((calls) => calls.adviseTradeOff(request)));
  }

  async #ask<T>(entry: string, question: (thread: Thread) => Promise<T>): Promise<T> {
    const thread: Thread = this.#idle ?? new WorkerThread(entry);
    this.#idle = null;
    const older = this.#current;
    this.#current = thread;
    await older?.close();
    // A newer request may have arrived during the await and closed this request's thread.
    if (this.#current !== thread) throw calledOff();
    try {
      return await question(thread);
    } catch (error) {
      if (this.#current === thread) throw error;
      throw calledOff(error);
    } finally {
      if (this.#current === thread) [this.#current, this.#idle] = [null, thread];
    }
  }

  async stop(): Promise<void> {
    const thread = this.#current ?? this.#idle;
    this.#current = this.#idle = null;
    await thread?.close();
  }
}

function calledOff(cause?: unknown): LabError {
  return new LabError('busy', 'The advice was cancelled.', { cause });
}
