import type { Prediction, PredictRequest } from '../../../shared/predict/prediction';
import { setupKey, type Setup } from '../cluster/setup';
import { isNarrow, pooled, type Estimate } from './estimate';

export interface PredictorOptions {
  readonly ask: (request: PredictRequest) => Promise<Prediction>;
  /** Called with the estimates by `setupKey`, as they improve. */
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
/** A low rate is refined until either count is reached, so that it can be compared with a target. */
const RARE = { splits: 60, elections: 25_000 };
/** Large clusters simulate slowly. Past these limits the interval stays as wide as it is. */
const MAX_BATCHES = { headline: 300, curve: 8, empty: 3 };
/** Batches of the headline before the curve's second pass. */
const HEAD_START = 20;
/** Each report redraws the curve, so batches are reported together until the lab has spent this long on them. */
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

  /** Recalculates the headline's spurious elections and added delay, without simulation. */
  machineChanged(): void {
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

  async #recalculate(setup: Setup): Promise<void> {
    const { settings, system } = setup;
    const { spurious, addedDelayMs } = await this.options.ask({ settings, system, elections: 0, seed: 0 });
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
    const isOnCurve = this.#wanted?.curve.includes(setup) === true;
    const elections = known === null && isOnCurve ? SKETCH_ELECTIONS : BATCH_ELECTIONS;
    const simulates = this.#wanted?.simulate === true;
    const batch = await this.options.ask({
      settings: setup.settings,
      system: setup.system,
      elections: simulates ? elections : 0,
      seed: (known?.batches ?? 0) + 1,
    });
    estimates.delete(key);
    estimates.set(key, pooled(known, batch, simulates));
    const { headline, curve = [] } = this.#wanted ?? {};
    const needed = [headline, ...curve].filter((one) => one !== undefined).map(setupKey);
    const others = [...estimates.keys()].filter((other) => !needed.includes(other));
    for (const old of others.slice(0, -KEPT)) {
      estimates.delete(old);
      this.#outdated.delete(old);
    }
    this.#unreportedMs = (this.#unreportedMs ?? 0) + (batch.simulated?.tookMs ?? 0);
    const isFirstAnswer = !isOnCurve && (known?.batches ?? 0) === 0;
    if (isFirstAnswer || this.#unreportedMs >= REPORT_AFTER_MS) this.#report();
  }

  #next(): Setup | null {
    if (this.#wanted === null) return null;
    const { headline, curve, simulate } = this.#wanted;
    const known = (setup: Setup) => this.#estimates.get(setupKey(setup));
    const first = known(headline);
    if (first === undefined || this.#outdated.has(setupKey(headline))) return headline;
    const missing = curve.findLast((setup) => known(setup) === undefined);
    if (!simulate) return missing ?? null;
    const batchesOf = (setup: Setup) => known(setup)?.batches ?? 0;
    if (batchesOf(headline) === 0) return headline;
    const isSlow = curve
      .slice(missing && curve.indexOf(missing))
      .some((setup) => (known(setup)?.splitVotes.value ?? 0) > SLOW_FROM);
    if (missing !== undefined && !isSlow) return missing;
    const [coarsest] = curve
      .filter((setup) => needsMore(known(setup), 'curve'))
      .reverse()
      .sort((a, b) => batchesOf(a) - batchesOf(b));
    if (!needsMore(first, 'headline')) return coarsest ?? null;
    // A slow headline must not leave the curve a sketch for long.
    return coarsest !== undefined && batchesOf(coarsest) < 2 && batchesOf(headline) >= HEAD_START
      ? coarsest
      : headline;
  }
}

function needsMore(estimate: Estimate | undefined, role: 'headline' | 'curve'): boolean {
  if (estimate === undefined) return true;
  const { batches, splitVotes } = estimate;
  if (batches >= MAX_BATCHES[splitVotes.n === 0 ? 'empty' : role]) return false;
  const isRough =
    !isNarrow(splitVotes) || (splitVotes.successes < RARE.splits && splitVotes.n < RARE.elections);
  return batches < 2 || splitVotes.n < MIN_ELECTIONS || (role === 'headline' && isRough);
}
