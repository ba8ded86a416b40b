import { createHash } from 'node:crypto';
import { DEFAULT_SETTINGS } from '../../shared/cluster/settings';
import { experimentSchema } from '../../shared/experiment/experiment';
import { EXPERIMENT_KINDS } from '../../shared/experiment/experimentKinds';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { WITHOUT_SETTINGS } from '../../lab/runs/settingColumns';
import { TrialWriter } from '../../lab/runs/trialWriter';
import { simulateInParallel } from '../../lab/simulation/parallelThreads';

/**
 * Identifies a Raft Lab build. Machines can share a sweep only if their editions match: they have the same version and
 * simulate a sample of trials identically.
 */
export interface Edition {
  readonly version: string;
  /** Hash of a few sample trials simulated on this machine. Changes with the Raft core or floating-point behaviour. */
  readonly fingerprint: string;
}

const TRIALS_OF_A_KIND = 3;

/** Computes this machine's edition by simulating sample trials. @param version Raft Lab's version */
export async function editionHere(version: string): Promise<Edition> {
  const { signal } = new AbortController();
  const hash = createHash('sha256');
  for (const kind of EXPERIMENT_KINDS) {
    const experiment = experimentSchema.parse({
      kind,
      engine: 'simulation',
      trials: TRIALS_OF_A_KIND,
      observeMs: kind === 'steady' || kind === 'workload' ? 500 : null,
      cluster: {
        ...DEFAULT_SETTINGS,
        latency: { kind: 'lognormal', medianMs: 4, sigma: 0.6 },
        loss: 0.01,
        clientLoadPerSecond: kind === 'workload' ? 50 : 0,
      },
    });
    const trials: TrialRecord[] = [];
    await simulateInParallel(
      { experiment },
      { threads: 1, signal, take: (finished) => void trials.push(...finished.map(({ trial }) => trial)) },
    );
    hash.update(new TrialWriter(WITHOUT_SETTINGS).encode(trials));
  }
  return { version, fingerprint: hash.digest('hex').slice(0, 12) };
}

/** Formats an edition for use in a queue name, so that incompatible builds use separate queues. */
export function editionId({ version, fingerprint }: Edition): string {
  return `${version}-${fingerprint}`;
}

/** Explains why two editions are incompatible, or returns null. @param who such as `the worker on rack-3` */
export function mismatch(own: Edition, other: Edition, who: string): string | null {
  if (own.version !== other.version) {
    return `${who} has Raft Lab ${other.version}, but this machine has ${own.version}: install the same version on both.`;
  }
  if (own.fingerprint !== other.fingerprint) {
    return `${who} has a different build of Raft Lab ${own.version}, or a different Node version, so it would simulate different trials. Install the same on both.`;
  }
  return null;
}
