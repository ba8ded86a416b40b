import { LabError } from '../../shared/basics/errors';
import { TOO_COSTLY } from '../../shared/predict/prediction';
import { cancel, isCancelled, newCancelFlag, type CancelFlag } from './cancellation';

/** Time that predictions get to finish before a measurement, since an export may be waiting for them, ms. */
const GRACE_MS = 2000;
/** Time after which a prediction is given up, ms. It is shorter than a window's patience with any call. */
const LIMIT_MS = 90_000;

/** The predictions that a lab has been asked for and has not answered yet. */
export class PendingPredictions {
  readonly #flags = new Map<Promise<unknown>, CancelFlag>();

  /** @throws LabError `cancelled` if `cancel` ended the prediction, or `unsupported` if it took too long */
  async run<T>(predict: (flag: CancelFlag) => Promise<T>): Promise<T> {
    const flag = newCancelFlag();
    const answer = predict(flag);
    this.#flags.set(answer, flag);
    let ending = new LabError('cancelled', 'The prediction was cancelled.');
    const limit = setTimeout(() => {
      ending = new LabError('unsupported', TOO_COSTLY);
      cancel(flag);
    }, LIMIT_MS);
    try {
      return await answer;
    } catch (error) {
      throw isCancelled(flag) ? ending : error;
    } finally {
      clearTimeout(limit);
      this.#flags.delete(answer);
    }
  }

  readonly cancel = (): void => {
    for (const flag of this.#flags.values()) cancel(flag);
  };

  /**
   * Resolves when the predictions no longer use a processor. They are cancelled if they take long. If `signal` aborts,
   * they are cancelled and not waited for.
   */
  readonly untilQuiet = async (signal: AbortSignal): Promise<void> => {
    const timer = setTimeout(this.cancel, GRACE_MS);
    await this.#unlessAborted(Promise.allSettled(this.#flags.keys()), signal);
    clearTimeout(timer);
  };

  /** Runs a prediction that a measurement needs, after `untilQuiet`. Resolves to null as soon as `signal` aborts. */
  async runAlone<T>(predict: (flag: CancelFlag) => Promise<T>, signal: AbortSignal): Promise<T | null> {
    await this.untilQuiet(signal);
    return signal.aborted ? null : this.#unlessAborted(this.run(predict), signal);
  }

  /** A cancelled prediction can still take long to end, if it waits in its thread behind an export's. */
  #unlessAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T | null> {
    return new Promise((resolve, reject) => {
      const stop = (): void => {
        this.cancel();
        resolve(null);
      };
      if (signal.aborted) stop();
      else signal.addEventListener('abort', stop);
      void work.then(resolve, reject).finally(() => {
        signal.removeEventListener('abort', stop);
      });
    });
  }
}
