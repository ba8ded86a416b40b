import { z } from 'zod';
import { conditionsSchema, DEFAULT_CONDITIONS } from './conditions';
import { IDEAL, statedEnvironmentSchema } from './environment';
import { experimentKindSchema } from './experimentKinds';
import { precisionSchema } from './precision';
import { failureNameSchema } from '../cluster/failures';
import { clusterSettingsSchema, DEFAULT_SETTINGS } from '../cluster/settings';
import { measuredSystemSchema } from '../cluster/wantedCluster';
import { MAX_TRIAL_MS } from './faultSchedule';
import { SIMULATION_SEED } from './seed';

/** This file defines each field of an experiment on its own, with its limits and its default. */

export const MAX_TRIALS = 1_000_000;
export const MAX_SEED = 0xffff_ffff;
export const seedSchema = z.int().min(0).max(MAX_SEED);

export const crashModeSchema = z.enum(['kill', 'pause']);
export type CrashMode = z.infer<typeof crashModeSchema>;

const concurrencySchema = z.union([z.literal('auto'), z.int().min(1).max(16)]);

export const engineSchema = z.enum(['processes', 'simulation']);
/** How an experiment runs: as real nodes on this machine (`processes`), or in virtual time (`simulation`). */
export type Engine = z.infer<typeof engineSchema>;

export const MAX_STRETCH = 8;

export const DEFAULT_TRIALS = 100;
export const DEFAULT_OUTAGE_MS = 1000;
export const DEFAULT_OBSERVE_MS = 10_000;
export const SHORTEST_OBSERVE_MS = 100;
export const DEFAULT_TRIAL_CAP_MS = 30_000;

export const experimentFields = z.strictObject({
  kind: experimentKindSchema.default('leader-crash'),
  /** The named failure of each trial. It needs the kind `workload`, which is then the default. */
  failure: z.optional(failureNameSchema),
  /** Display name, also used in the run folder's name. Defaults to the kind. */
  name: z.string().trim().min(1).max(80).optional(),
  engine: engineSchema.default('processes'),
  /** The third-party system to measure. Defaults to the built-in nodes. */
  system: z.optional(measuredSystemSchema),
  cluster: z._default(clusterSettingsSchema, DEFAULT_SETTINGS),
  environment: statedEnvironmentSchema.default(IDEAL),
  conditions: conditionsSchema.default(DEFAULT_CONDITIONS),
  /** How a `leader-crash` trial stops the leader: by killing or pausing its process. */
  crash: crashModeSchema.default('kill'),
  /** Whether many clusters share one process per node, so that a crash only drops an instance. Defaults to false. */
  fast: z.boolean().optional(),
  /** Whether fast mode flushes with durability `fsync`. If false, each write is charged the write time instead. */
  flush: z.boolean().optional(),
  /** True if nobody stated a write time and `environment` has the assumed one, and false if the user stated 0. */
  assumesWrite: z.boolean().optional(),
  /** How many times slower the clocks run in fast mode. Defaults to `auto` in a new run, and to 1 in a stored one. */
  stretch: z.union([z.literal('auto'), z.int().min(1).max(MAX_STRETCH)]).optional(),
  /** How long a cut, a pause or an isolation lasts, ms; null for kinds without one. */
  outageMs: z.number().min(1).max(MAX_TRIAL_MS).nullable().default(null),
  /** How long a trial observes the cluster, ms; null for kinds that end with recovery. */
  observeMs: z.number().min(SHORTEST_OBSERVE_MS).max(MAX_TRIAL_MS).nullable().default(null),
  /**
   * Number of trials, or the maximum if `precision` is set. Defaults to 100, to 20 000 with `precision`, and to
   * `FAILURE_TRIALS` with a failure.
   */
  trials: z.int().min(1).max(MAX_TRIALS).optional(),
  /** The precision at which the run stops early. If null, precision does not end the run. */
  precision: precisionSchema.nullable().default(null),
  /**
   * Number of clusters to run in parallel; `auto` uses as many as the machine can run without late timers. In a
   * simulation this is the thread count, which does not affect the results.
   */
  concurrency: concurrencySchema.default('auto'),
  /** The random seed. If the user gives none, flags, files and the window use `defaultSeed` instead of this default. */
  seed: seedSchema.default(SIMULATION_SEED),
  /** Time limit for the cluster to recover, ms. Kinds that observe the cluster run for `observeMs` instead. */
  trialCapMs: z.number().min(100).max(MAX_TRIAL_MS).default(DEFAULT_TRIAL_CAP_MS),
});
export type Fields = z.infer<typeof experimentFields>;
