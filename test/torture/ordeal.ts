import type { Spawner } from '../../src/lab/spawn/spawner';
import type { Experiment } from '../../src/shared/experiment/experiment';
import type { SafetyReport } from '../../src/shared/safety/safetyReport';

/** What a cluster went through, and how it came out. */
export interface Ordeal {
  readonly report: Pick<SafetyReport, 'checked' | 'undecided'>;
  /** What is wrong, in sentences; none when all is well. */
  readonly problems: readonly string[];
  /** Number of compactions and installed snapshots on real nodes. */
  readonly compactions?: number;
}

export interface RealOrdealOptions {
  readonly spawner: Spawner;
  /** For the nodes' logs. */
  readonly dataFolder: string;
  /** The settings and the seed. */
  readonly experiment: Experiment;
}
