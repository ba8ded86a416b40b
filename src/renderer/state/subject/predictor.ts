import type { Prediction, PredictRequest } from '../../../shared/predict/prediction';
import { setupKey, type Setup } from '../cluster/setup';
import { isNarrow, pooled, type Estimate } from './estimate';

export interface PredictorOptions {
  readonly ask: (request: PredictRequest) => Promise<Prediction>;
  /** Called after each batch with the estimates by `setupKey`. */
  readonly onEstimates: (estimates: ReadonlyMap<string, Estimate>) => void;
  readonly onError: (error: unknown) => void;
}

export interface Wanted {
  /** Refined until its confidence interval is narrow. */
  readonly headline: Setup;
  /** From left to right. */
  readonly curve: readonly Setup[];
  /** False: formulas only, and only where nothing is known. */
  readonly simulate: boolean;
}

/** The lab ends a batch after about 0.1 s, so a new request never waits long. */
const BATCH_ELECTIONS = 2500;
/** A curve's first pass is this coarse, so that it appears at once. */
const SKETCH_ELECTIONS = 200;
/** From this split-vote rate on, narrower ranges take many terms to simulate and wait for the headline. */
const SLOW_FROM = 0.6;
/** Enough for a smooth curve, and for a p99 where split votes are rare. */
const MIN_ELECTIONS = 2000;
/** Large clusters simulate slowly. Past these limits the interval stays as wide as it is. */
const MAX_BATCHES = { headline: 300, curve: 8, empty: 3 };
/** Batches of the headline before the curve's second pass. */
const HEAD_START = 20;
/** Earlier estimates that are kept, so that going back shows the same figure at once. */
const KEPT = 40;

/** Refines predictions one batch at a time, always for the most recent request. */
export class Predictor {
  #wanted: Wanted | null = null;
  #estimates = new Map<string, Estimate>();
  /** The keys of estimates whose spurious elections were calculated with older stalls. */
  #outdated = new Set<string>();
  #working = false;

  constructor(private readonly options: PredictorOptions) {}

  /** @param wanted null: pause */
  want(wanted: Wanted | null): void {
    this.#wanted = wanted;
    if (!this.#working) void this.#work();
  }

  /** Discards all batches, including the one in flight. Call `want` afterwards. */
  forget(): void {
    this.#estimates = new Map();
    this.#outdated.clear();
  }

  /** Call when more stalls have been measured. The headline's spurious elections are calculated again, without simulation. */
  stallsChanged(): void {
    this.#outdated = new Set(this.#estimates.keys());
    this.want(this.#wanted);
  }

  async #work(): Promise<void> {
    this.#working = true;
    try {
      for (let setup = this.#next(); setup !== null; setup = this.#next()) {
        if (this.#outdated.delete(setupKey(setup))) await this.#recalculate(setup);
        else await this.#refine(setup);
      }
    } catch (error) {
      this.options.onError(error);
    }
    this.#working = false;
  }

  async #recalculate(setup: Setup): Promise<void> {
    const { settings, system } = setup;
    const { spurious } = await this.options.ask({ settings, system, elections: 0, seed: 1 });
    const known = this.#estimates.get(setupKey(setup));
    if (known === undefined) return;
    this.#estimates.set(setupKey(setup), { ...known, spurious });
    this.options.onEstimates(new Map(this.#estimates));
  }

  async #refine(setup: Setup): Promise<void> {
    const estimates = this.#estimates;
    const key = setupKey(setup);
    const known = estimates.get(key) ?? null;
    const elections = known === null && setup !== this.#wanted?.headline ? SKETCH_ELECTIONS : BATCH_ELECTIONS;
    const batch = await this.options.ask({
      settings: setup.settings,
      system: setup.system,
      elections: this.#wanted?.simulate === true ? elections : 0,
      seed: (known?.batches ?? 0) + 1,
    });
    if (estimates !== this.#estimates) return;
    estimates.delete(key);
    estimates.set(key, pooled(known, batch));
    const needed = this.#wanted === null ? [] : [this.#wanted.headline, ...this.#wanted.curve].map(setupKey);
    const others = [...estimates.keys()].filter((other) => !needed.includes(other));
    for (const old of others.slice(0, -KEPT)) {
      estimates.delete(old);
      this.#outdated.delete(old);
    }
    this.options.onEstimates(new Map(estimates));
  }

  #next(): Setup | null {
    if (this.#wanted === null) return null;
    const { headline, curve, simulate } = this.#wanted;
    const known = (setup: Setup) => this.#estimates.get(setupKey(setup));
    const first = known(headline);
    if (first === undefined || this.#outdated.has(setupKey(headline))) return headline;
    if (!simulate) return null;
    const missing = curve.findLast((setup) => known(setup) === undefined);
    const isSlow = curve
      .slice(missing && curve.indexOf(missing))
      .some((setup) => (known(setup)?.splitVotes.value ?? 0) > SLOW_FROM);
    if (missing !== undefined && !isSlow) return missing;
    const batchesOf = (setup: Setup) => known(setup)?.batches ?? 0;
    const [coarsest] = curve
      .filter((setup) => needsMore(known(setup), 'curve'))
      .reverse()
      .sort((a, b) => batchesOf(a) - batchesOf(b));
    if (!needsMore(first, 'headline')) return coarsest ?? null;
    // A slow headline must not leave the curve a sketch for long.
    return coarsest !== undefined && batchesOf(coarsest) < 2 && first.batches >= HEAD_START
      ? coarsest
      : headline;
  }
}

function needsMore(estimate: Estimate | undefined, role: 'headline' | 'curve'): boolean {
  if (estimate === undefined) return true;
  const { batches, splitVotes } = estimate;
  if (batches >= MAX_BATCHES[splitVotes.n === 0 ? 'empty' : role]) return false;
  return batches < 2 || splitVotes.n < MIN_ELECTIONS || (role === 'headline' && !isNarrow(splitVotes));
}
