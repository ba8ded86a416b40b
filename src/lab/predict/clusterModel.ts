import { hash } from 'node:crypto';
import { cached, LruCache, once } from '../../shared/basics/cache';
import { canonical } from '../../shared/basics/same';
import { preferredNodes } from '../../shared/cluster/nodeTimeouts';
import { activeTraits, withTraits } from '../../shared/cluster/traits';
import { DEFAULT_TIMEOUTS, withTimeouts, type Timeouts } from '../../shared/predict/timeouts';
import { withoutLoad, type ClusterDescription } from '../../shared/predict/description';
import type { ElectionRules } from '../../shared/systems/elections';
import { electionRules, sendsWrites, stabilityRules } from './electionRules';
import type { Crashes } from './failovers/crashes';
import { CrashSample } from './failovers/crashSample';
import { failoverEnvironment, type FailoverEnvironment } from './failovers/failoverEnvironment';
import { USUAL_SAMPLE, type SampleSize } from './failovers/sampleSize';
import { FailureCases, systemFailureCases } from './spurious/failureCases';
import { SpuriousRates, type SpuriousEnvironment } from './spurious/spuriousModel';

/** An answer takes a few variations of its cluster, such as a bad day, and a window goes back and forth between some. */
const models = new LruCache<ClusterModel>(32);
/** About 150 MB. A search for a downtime goal takes up to half of this, and would start over if it did not fit. */
const MOST_CRASHES = 3_000_000;
/**
 * The samples of all models, because clusters that differ only in their stalls or options have the same crashes under
 * the same rules. Even a short sample takes as much memory as a thousand crashes.
 */
const samples = new LruCache<CrashSample>(MOST_CRASHES, (sample) => Math.max(1000, sample.crashes));

/**
 * Returns the model of a cluster, which is the same for all of its timeouts and loads, and whether a trait is unstated
 * or ruled out.
 */
export function modelOf(described: ClusterDescription): ClusterModel {
  const cluster = {
    ...withoutLoad(withTimeouts(withTraits(described, activeTraits(described)), DEFAULT_TIMEOUTS)),
    preferred: preferredNodes(described),
    // Without the load, only this says whether the writes are sent as commands.
    assumed: { persist: false, stalls: false, writesPerSecond: !sendsWrites(described) },
  };
  return cached(models, canonical(cluster), () => new ClusterModel(cluster));
}

/** Owns all that is simulated or calculated for a cluster. Every predicted figure of any system is read from here. */
export class ClusterModel {
  /** The cluster without its load. Its own timeouts mean nothing. */
  readonly cluster: SpuriousEnvironment;
  readonly spurious = once(() => new SpuriousRates(this.cluster));
  readonly failureCases = once(() => new FailureCases(this.cluster));
  readonly systemFailureCases = once(() => systemFailureCases(this.cluster));
  readonly #environment = once(() => failoverEnvironment(this.cluster));
  /** A hash, because measured delays can have thousands of samples. */
  readonly #environmentKey = once(() => hash('sha256', canonical(this.#environment())));

  constructor(cluster: SpuriousEnvironment) {
    this.cluster = cluster;
  }

  /** @param varied replaces parts of the idle cluster, such as its load */
  sample(
    rules: ElectionRules,
    seed = USUAL_SAMPLE.seed,
    varied: Partial<FailoverEnvironment> = {},
  ): CrashSample {
    const usual: Partial<Record<string, unknown>> = { ...this.#environment() };
    const changes = Object.entries(varied).filter(([field, value]) => value !== usual[field]);
    const key = `${this.#environmentKey()} ${seed} ${JSON.stringify([rules, changes])}`;
    return cached(samples, key, () => new CrashSample(rules, { ...this.#environment(), ...varied }, seed));
  }

  /** Returns the sample of idle built-in nodes with these timeouts, on which ranges are compared. */
  sampleAt(timeouts: Timeouts): CrashSample {
    return this.sample(electionRules(withTimeouts(this.cluster, timeouts)));
  }

  crashesAt(timeouts: Timeouts, size: SampleSize): Crashes {
    return this.sampleAt(timeouts).take(size);
  }

  /** Returns the rules by which to judge whether a leader with these timeouts lasts. */
  rulesAt(timeouts: Timeouts): ElectionRules {
    return stabilityRules(withTimeouts(this.cluster, timeouts));
  }
}

/** Returns the sample of built-in nodes with a cluster's own timeouts and load. */
export function sampleOf(cluster: ClusterDescription, seed?: number): CrashSample {
  const { clientLoadPerSecond } = failoverEnvironment(cluster);
  return modelOf(cluster).sample(electionRules(cluster), seed, { clientLoadPerSecond });
}
