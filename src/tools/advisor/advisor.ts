import type { AdviceRequest, MappedAdvice, Recommendation } from '../../shared/predict/advice';
import type { SystemAdvice } from '../../shared/predict/systemAdvice';
import { LabError } from '../../shared/basics/errors';
import type { PredictCalls } from '../../lab/predict/predict';
import { recommendRange } from '../../lab/predict/recommendRange';
import { builtWorkerEntry, WorkerThread } from '../../lab/threads/workerThread';
import { advise } from './advise';
import type { VerifyBudget } from './verify';

/** A person waits: the check of the recommendation ends after this, with what it has. */
const WHILE_SOMEBODY_WAITS: VerifyBudget = { elections: 10_000, budgetMs: 400 };

/** What worker.ts answers for advice. */
export interface AdviseCalls {
  advise: typeof advise;
}

type Thread = WorkerThread<AdviseCalls & PredictCalls>;

/** Answers one question at a time, in a thread of its own; a newer one ends the older. */
export class Advisor {
  readonly #entry: string | null;
  #current: Thread | null = null;
  /** Kept from the last answer: loading and compiling take longer than most advice. */
  #idle: Thread | null = null;

  /** @param entry the built worker.ts; null: everything is computed here */
  constructor(entry: string | null = builtWorkerEntry()) {
    this.#entry = entry;
  }

  /** @throws LabError `busy` when it is stopped or a newer question takes its place */
  async advise(request: AdviceRequest): Promise<MappedAdvice | SystemAdvice> {
    if (this.#entry === null) return advise(request, WHILE_SOMEBODY_WAITS);
    return this.#ask(this.#entry, (thread) =>
      thread.ask((calls) => calls.advise(request, WHILE_SOMEBODY_WAITS)),
    );
  }

  /** The first part of `advise` without a system. The thread keeps its samples, so `advise` does not repeat them. */
  async range(request: AdviceRequest): Promise<Recommendation> {
    if (this.#entry === null) return recommendRange(request);
    return this.#ask(this.#entry, (thread) => thread.ask((calls) => calls.recommend(request)));
  }

  async #ask<T>(entry: string, question: (thread: Thread) => Promise<T>): Promise<T> {
    const thread: Thread = this.#idle ?? new WorkerThread(entry);
    this.#idle = null;
    const older = this.#current;
    this.#current = thread;
    await older?.close();
    // A still newer question may have come meanwhile: it has closed this one's thread.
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
