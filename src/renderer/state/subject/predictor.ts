import type { Prediction, PredictRequest } from '../../../shared/predict/prediction';
import { setupKey, type Setup } from '../cluster/setup';
import { isNarrow, MIN_ELECTIONS, pooled, type Estimate } from './estimate';

export interface PredictorOptions {
  readonly ask: (request: PredictRequest) => Promise<Prediction>;
  /** Called with all estimates, keyed by `setupKey`, after they improve. Several batches may share one call. */
  readonly onEstimates: (estimates: ReadonlyMap<string, Estimate>) => void;
  readonly onError: (error: unknown) => void;
}

export interface Wanted {
  /** Setups to predict. They are refined in rotation until their confidence intervals are narrow. */
  readonly setups: readonly Setup[];
  /** Whether to simulate. If false, only formulas are evaluated, and existing estimates are not refined. */
  readonly simulate: boolean;
}

/** Elections requested per batch. The lab usually ends a batch after about 0.1 s, so new requests start soon. */
const BATCH_ELECTIONS = 2500;
/** A low split-vote rate is refined until it reaches either of these counts, so it can be compared with a target. */
const RARE = { splits: 60, elections: 25_000 };
/** Batch limits per estimate, as large clusters simulate slowly. `empty` applies while no election has finished. */
const MAX_BATCHES = { simulated: 300, empty: 3 };
/** Real time spent simulating before new estimates are reported, ms, because each report redraws a chart. */
const REPORT_AFTER_MS = 50;
/** Number of estimates cached, so that returning to earlier settings shows the same figure immediately. */
const KEPT = 40;

/** Refines predictions one batch at a time, always for the most recent request. */
export class Predictor {
  #wanted: Wanted | null = null;
  readonly #estimates = new Map<string, Estimate>();
  /** Keys of the estimates whose spurious elections and added delay are based on outdated machine measurements. */
  #outdated = new Set<string>();
  #working = false;
  /** Real time spent simulating the batches not yet reported, ms; null if there are none. */
  #unreportedMs: number | null = null;

  constructor(private readonly options: PredictorOptions) {}

  /** Sets the setups to predict, or pauses prediction if `wanted` is null. */
  want(wanted: Wanted | null): void {
    this.#wanted = wanted;
    if (!this.#working) void this.#work();
  }

  /** Drops the estimates that have no simulated elections, so that they are tried again. */
  retryEmpty(): void {
    for (const [key, { splitVotes }] of this.#estimates) if (splitVotes.n === 0) this.#estimates.delete(key);
  }

  /** Marks all estimates for recalculating their spurious elections and added delay, which needs no simulation. */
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
