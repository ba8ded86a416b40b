import { z } from 'zod';
import type { SpuriousRate } from './advice';
import { conditionsSchema } from '../experiment/conditions';
import { seedSchema } from '../experiment/experiment';
import type { RunSummary } from '../results/runStatistics';
import { targetSchema } from '../results/target';
import type { NodeId } from '../basics/ids';
import type { Distribution } from '../delays/distribution';
import { clusterSettingsSchema, type TimeoutRange } from '../cluster/settings';
import { measuredSystemSchema } from '../cluster/wantedCluster';

/** What to predict for: settings in a form, applied or not. */
export const predictRequestSchema = z.strictObject({
  settings: clusterSettingsSchema,
  /** By whose rules members elect; absent: the lab's own nodes'. */
  system: z.optional(measuredSystemSchema),
  /** Conditions of single nodes and links of the live cluster; absent: none. */
  faults: z.optional(conditionsSchema.pick({ nodeTimeouts: true, slowDisks: true, links: true, down: true })),
  /** Simulated elections; 0 asks for theory alone. */
  elections: z.int().min(0).max(100_000),
  seed: seedSchema,
});
export type PredictRequest = z.infer<typeof predictRequestSchema>;

/** The settings of a simulated experiment that a cluster's settings lack. Absent: the experiment's default. */
export interface SimulatedSettings {
  readonly persist?: Distribution | undefined;
  readonly timerNoise?: Distribution | undefined;
  readonly candidateTimeout?: TimeoutRange | undefined;
  readonly leader?: NodeId | undefined;
}

export const recommendRequestSchema = z.strictObject({
  settings: clusterSettingsSchema.check(z.refine(({ nodes }) => nodes >= 3, 'needs at least 3 nodes')),
  /** The highest acceptable split-vote rate; null for none. */
  target: targetSchema.nullable(),
});

/** Elections against a healthy leader, calculated: most settings have too few to be counted. */
export interface ExpectedSpurious {
  /** Null where too little is known. */
  readonly rate: SpuriousRate | null;
  /** What the rate rests on, part by part; where there is none, why. Sentences. */
  readonly basis: readonly string[];
  /** How long the stalls that the rate includes were measured, ms; absent where stalls are only assumed. */
  readonly stallsObservedMs?: number;
}

export interface Prediction {
  /** Formulas of docs/prediction.md. Null where they do not hold (see `assumptions`). */
  readonly theory: {
    readonly splitProbability: number | null;
    readonly meanDowntimeMs: number | null;
    readonly floorMs: number | null;
  };
  readonly assumptions: readonly string[];
  /** The price of short timeouts. */
  readonly spurious: ExpectedSpurious;
  /** What this machine adds to a vote request, ms. Present only where the other figures leave it out. */
  readonly addedDelayMs?: number;
  /** The same core in virtual time; null when it was not requested or is not available. */
  readonly simulated: {
    readonly summary: RunSummary;
    /** Sorted downtimes, ms (capped trials left out; see summary.capped). */
    readonly downtimesMs: readonly number[];
    /** How long the simulation took, ms. */
    readonly tookMs: number;
  } | null;
}
