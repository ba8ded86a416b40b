import { z } from 'zod';
import type { SpuriousRate } from './advice';
import type { ClusterDescription } from './description';
import { goalsSchema } from './goals';
import type { Proportion } from '../basics/estimates';
import { conditionsSchema } from '../experiment/conditions';
import { seedSchema } from '../experiment/fields';
import type { RunSummary } from '../results/runStatistics';
import { MAX_NODES, nodeIdSchema } from '../basics/ids';
import { liveSettingsSchema } from '../cluster/settings';
import { measuredSystemSchema } from '../cluster/wantedCluster';

/** Number of leader crashes behind a predicted figure, unless they are too costly or the user asks for another. */
export const PREDICTED_ELECTIONS = 20_000;

export const TOO_COSTLY =
  'These settings send too many messages to simulate. Use fewer nodes, less load, or a heartbeat of about half the minimum timeout.';

/** A request to predict failover for cluster settings, which need not be applied to the live cluster. */
export const predictRequestSchema = z.strictObject({
  settings: liveSettingsSchema,
  /** The system whose election rules apply. Defaults to the built-in nodes. */
  system: z.optional(measuredSystemSchema),
  /** Per-node and per-link conditions of the live cluster. Defaults to none. */
  faults: z.optional(conditionsSchema.pick({ slowDisks: true, links: true, down: true })),
  /** Number of elections to simulate. With 0, only the formulas are evaluated. */
  elections: z.int().min(0).max(100_000),
  seed: seedSchema,
});
export type PredictRequest = z.infer<typeof predictRequestSchema>;

/** A `PredictRequest` with its defaults resolved. */
export interface PredictQuestion extends Pick<PredictRequest, 'elections' | 'seed'> {
  readonly cluster: ClusterDescription;
}

export const recommendRequestSchema = z.strictObject({
  settings: liveSettingsSchema.check(z.refine(({ nodes }) => nodes >= 3, 'needs at least 3 nodes')),
  goals: goalsSchema,
});

export const preferRequestSchema = z.strictObject({
  settings: liveSettingsSchema,
  /** The nodes that should lead. Empty to give all nodes one range again. */
  nodes: z.array(nodeIdSchema).max(MAX_NODES),
});
export type PreferRequest = z.infer<typeof preferRequestSchema>;

/** The rate of elections against a healthy leader. It is calculated, because most settings cause too few to count. */
export interface ExpectedSpurious {
  /** The spurious election rate, or null if it cannot be calculated, in which case `basis` gives the reason. */
  readonly rate: SpuriousRate | null;
  /** Sentences that explain each component of the rate, or why there is no rate. */
  readonly basis: readonly string[];
  /** Length of the period over which stalls were measured. Undefined if the stalls are only assumed. */
  readonly stallsObservedMs?: number;
}

export interface Prediction {
  /** Results of the formulas in docs/prediction.md. A value is null if its formula does not apply. */
  readonly theory: {
    readonly splitProbability: number | null;
    readonly meanDowntimeMs: number | null;
    readonly floorMs: number | null;
  };
  readonly assumptions: readonly string[];
  /** The expected rate of elections against a healthy leader, which rises as timeouts get shorter. */
  readonly spurious: ExpectedSpurious;
  /** The delay that this machine adds to a vote request. Present only if the other predicted values exclude it. */
  readonly addedDelayMs?: number;
  /** Results of simulating elections in virtual time. Null if no simulation was requested or available. */
  readonly simulated: SimulatedCrashes | null;
  /** Set if nothing was simulated because the cluster has no leader to crash: the reason, and what to change. */
  readonly whyNoLeader?: string;
}

export interface SimulatedCrashes {
  readonly summary: RunSummary;
  /** Fraction of crashes followed by a term without a leader, split votes included. Only from the failover model. */
  readonly lostTermRate?: Proportion;
  /** Sorted downtimes, excluding capped trials, which `summary.capped` counts. */
  readonly downtimesMs: readonly number[];
}
