import type { AdviceRequest, MappedAdvice } from '../../shared/predict/advice';
import type { SystemAdvice } from '../../shared/predict/systemAdvice';
import { LabError } from '../../shared/basics/errors';
import { builtWorkerEntry, WorkerThread } from '../../lab/threads/workerThread';
import { advise } from './advise';
import type { VerifyBudget } from './verify';

/** A person waits: the check of the recommendation ends after this, with what it has. */
const WHILE_SOMEBODY_WAITS: VerifyBudget = { elections: 10_000, budgetMs: 400 };

/** What worker.ts answers for advice. */
export interface AdviseCalls {
  advise: typeof advise;
}

/** Answers one question at a time, in a thread of its own; a newer one ends the older. */
export class Advisor {
  readonly #entry: string | null;
  #current: WorkerThread<AdviseCalls> | null = null;
  /** Kept from the last answer: loading and compiling take longer than most advice. */
  #idle: WorkerThread<AdviseCalls> | null = null;

  /** @param entry the built worker.ts; null: everything is computed here */
  constructor(entry: string | null = builtWorkerEntry()) {
    this.#entry = entry;
  }

  /** @throws LabError `busy` when it is stopped or a newer question takes its place */
  async advise(request: AdviceRequest): Promise<MappedAdvice | SystemAdvice> {
    if (this.#entry === null) return advise(request, WHILE_SOMEBODY_WAITS);
    const thread = this.#idle ?? new WorkerThread<AdviseCalls>(this.#entry);
    this.#idle = null;
    const older = this.#current;
    this.#current = thread;
    await older?.close();
    // A still newer question may have come meanwhile: it has closed this one's thread.
    if (this.#current !== thread) throw calledOff();
    try {
      return await thread.ask((calls) => calls.advise(request, WHILE_SOMEBODY_WAITS));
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
