import { LIGHT_LOAD_PER_SECOND } from '../../shared/experiment/concurrency';
import type { ClusterSettings } from '../../shared/cluster/settings';
import type { Experiment } from '../../shared/experiment/experiment';
import type { TrialRecord } from '../../shared/results/trialRecord';

/** Number of five-node clusters that can share one core without disturbing each other. */
const CLUSTERS_PER_CORE = 1;
const MOST_CLUSTERS = 4;
const TYPICAL_NODES = 5;

/** Returns the initial number of parallel clusters when concurrency is `auto`. */
export function startingClusters(
  cores: number,
  { nodes, clientLoadPerSecond }: Pick<ClusterSettings, 'nodes' | 'clientLoadPerSecond'>,
): number {
  if (clientLoadPerSecond > LIGHT_LOAD_PER_SECOND) return 1;
  const share = Math.min(1, TYPICAL_NODES / nodes);
  return Math.max(1, Math.min(MOST_CLUSTERS, Math.floor(cores * CLUSTERS_PER_CORE * share)));
}

export interface Governor {
  readonly clusters: number;
  /** Records a finished trial. Returns a notice for the user, or null. */
  observe(trial: TrialRecord, experiment: Experiment): string | null;
}

/** Number of recent trials examined for contamination when deciding whether to run fewer clusters. */
const WINDOW = 40;
const TOO_MANY = 4;

/** Reduces the number of parallel clusters by one whenever too many recent trials are contaminated. */
export class ConcurrencyGovernor implements Governor {
  #clusters: number;
  readonly #recent: boolean[] = [];

  constructor(clusters: number) {
    this.#clusters = clusters;
  }

  get clusters(): number {
    return this.#clusters;
  }

  observe({ clean }: Pick<TrialRecord, 'clean'>): string | null {
    this.#recent.push(clean);
    if (this.#recent.length > WINDOW) this.#recent.shift();
    const contaminated = this.#recent.filter((was) => !was).length;
    if (this.#clusters === 1 || contaminated < TOO_MANY) return null;
    this.#clusters -= 1;
    this.#recent.length = 0;
    return `Too many trials were contaminated: reducing the number of parallel clusters to ${this.#clusters}`;
  }
}
