import type { Prediction, PredictRequest } from '../../../shared/predict/prediction';
import { setupKey, type Setup } from '../cluster/setup';
import { isNarrow, MIN_ELECTIONS, pooled, type Estimate } from './estimate';

export interface PredictorOptions {
  readonly ask: (request: PredictRequest) => Promise<Prediction>;
  /** Called with the estimates by `setupKey`, as they improve. */
  readonly onEstimates: (estimates: ReadonlyMap<string, Estimate>) => void;
  readonly onError: (error: unknown) => void;
}

export interface Wanted {
  /** Refined in turns until their confidence intervals are narrow. */
  readonly setups: readonly Setup[];
  /** False: formulas only, and only where nothing is known. */
  readonly simulate: boolean;
}

/** The lab ends a batch after about 0.1 s, so a new request never waits long. */
const BATCH_ELECTIONS = 2500;
/** A low rate is refined until either count is reached, so that it can be compared with a target. */
const RARE = { splits: 60, elections: 25_000 };
/** Large clusters simulate slowly. Past these limits the interval stays as wide as it is. */
const MAX_BATCHES = { simulated: 300, empty: 3 };
/** Each report redraws a chart, so batches are reported together until the lab has spent this long on them. */
const REPORT_AFTER_MS = 50;
/** Earlier estimates that are kept, so that going back shows the same figure at once. */
const KEPT = 40;

/** Refines predictions one batch at a time, always for the most recent request. */
export class Predictor {
  #wanted: Wanted | null = null;
  readonly #estimates = new Map<string, Estimate>();
  /** The keys of estimates whose spurious elections and added delay rest on older measurements of the machine. */
  #outdated = new Set<string>();
  #working = false;
  /** The lab's time for the batches since the last report; null if there are none. */
  #unreportedMs: number | null = null;

  constructor(private readonly options: PredictorOptions) {}

  /** @param wanted null: pause */
  want(wanted: Wanted | null): void {
    this.#wanted = wanted;
    if (!this.#working) void this.#work();
  }

  /** Gives settings for which the lab had no time another chance. */
  retryEmpty(): void {
    for (const [key, { splitVotes }] of this.#estimates) if (splitVotes.n === 0) this.#estimates.delete(key);
  }

  /** Recalculates spurious elections and added delay, without simulation. */
  machineChanged(): void {
    this.#outdated = new Set(this.#estimates.keys());
    this.want(this.#wanted);
  }

  async #work(): Promise<void> {
    this.#working = true;
    try {
      for (let setup = this.#next(); setup !== undefined; setup = this.#next()) {
        if (this.#outdated.delete(setupKey(setup))) await this.#recalculate(setup);
        else await this.#refine(setup);
      }
      this.#reportRest();
    } catch (error) {
      this.#reportRest();
      this.options.onError(error);
    }
    this.#working = false;
  }

  #report(): void {
    this.#unreportedMs = null;
    this.options.onEstimates(new Map(this.#estimates));
  }

  #reportRest(): void {
    if (this.#unreportedMs !== null) this.#report();
  }

  #ask({ settings, system, own }: Setup, elections: number, seed: number): Promise<Prediction> {
    return this.options.ask({ settings, system, faults: own, elections, seed });
  }

  async #recalculate(setup: Setup): Promise<void> {
    const { spurious, addedDelayMs } = await this.#ask(setup, 0, 0);
    const known = this.#estimates.get(setupKey(setup));
    if (known === undefined) return;
    this.#estimates.set(setupKey(setup), {
      ...known,
      spurious,
      ...(addedDelayMs !== undefined && { addedDelayMs }),
    });
    this.#report();
  }

  async #refine(setup: Setup): Promise<void> {
    const estimates = this.#estimates;
    const key = setupKey(setup);
    const known = estimates.get(key) ?? null;
    const simulates = this.#wanted?.simulate === true;
    const batch = await this.#ask(setup, simulates ? BATCH_ELECTIONS : 0, (known?.batches ?? 0) + 1);
    estimates.delete(key);
    estimates.set(key, pooled(known, batch, simulates));
    for (const old of [...estimates.keys()].slice(0, -KEPT)) {
      estimates.delete(old);
      this.#outdated.delete(old);
    }
    this.#unreportedMs = (this.#unreportedMs ?? 0) + (batch.simulated?.tookMs ?? 0);
    if ((known?.batches ?? 0) === 0 || this.#unreportedMs >= REPORT_AFTER_MS) this.#report();
  }

  #next(): Setup | undefined {
    const { setups = [], simulate = false } = this.#wanted ?? {};
    const known = (setup: Setup) => this.#estimates.get(setupKey(setup));
    const missing = setups.find((setup) => known(setup) === undefined || this.#outdated.has(setupKey(setup)));
    if (missing !== undefined || !simulate) return missing;
    return setups
      .filter((setup) => needsMore(known(setup)))
      .sort((a, b) => (known(a)?.batches ?? 0) - (known(b)?.batches ?? 0))[0];
  }
}

function needsMore(estimate: Estimate | undefined): boolean {
  if (estimate === undefined) return true;
  const { batches, splitVotes } = estimate;
  if (batches >= MAX_BATCHES[splitVotes.n === 0 ? 'empty' : 'simulated']) return false;
  const isRough =
    !isNarrow(splitVotes) || (splitVotes.successes < RARE.splits && splitVotes.n < RARE.elections);
  return batches < 2 || splitVotes.n < MIN_ELECTIONS || isRough;
}
