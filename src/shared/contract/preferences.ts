import { z } from 'zod';
import { clusterSettingsSchema, editsSchema } from '../cluster/settings';
import { wantedClusterSchema } from '../cluster/wantedCluster';
import { pingLossesSchema } from '../sweep/pingLosses';
import { crashModeSchema, experimentFields, MAX_TRIALS, seedSchema } from '../experiment/fields';
import { experimentKindSchema } from '../experiment/experimentKinds';
import { adviceGoalSchema, adviceRequestSchema, FAILOVER_GOALS } from '../predict/adviceRequest';
import { loggedPausesSchema } from '../predict/evidence';
import { goalsSchema } from '../predict/goals';
import { delayFileSchema, statedEnvironmentSchema } from '../predict/statedEnvironment';
import { trialsCsvSchema } from '../results/export';
import { targetSchema } from '../results/target';
import { scenarioIdSchema, stepCountSchema } from '../scenario/scenarioInfo';
import { systemIdSchema } from '../systems';
import { SETTING_IDS } from '../settings/settings';

/** This file defines the stored preferences. Forms are stored as the user left them, so their fields may conflict. */

const amount = z.number().min(0);
const trials = z.int().min(1).max(MAX_TRIALS);
const PRECISIONS = ['split', 'p50', 'p99'] as const;

export const sweepFormSchema = z.object({
  name: z.string(),
  base: z.object({
    ...experimentFields.shape,
    name: z.string(),
    trials,
    cluster: z.object(clusterSettingsSchema.shape),
  }),
  axes: z.array(z.object({ key: z.int(), parameter: z.enum(SETTING_IDS), text: z.string() })).readonly(),
  stop: z.object({
    rule: z.enum(['trials', 'precision']),
    trials,
    of: z.enum(PRECISIONS),
    halfWidth: amount,
    halfWidthMs: amount,
    minTrials: trials,
    maxTrials: trials,
  }),
  heartbeat: z.enum(['proportional', 'fixed']),
  pingLosses: pingLossesSchema.optional(),
  hasOwnSeed: z.boolean().optional(),
  hasOwnHeartbeat: z.boolean().optional(),
  /** If true, the cluster on Live takes the place of the one in `base`. */
  followsLive: z.boolean().optional(),
});

export const advisorSchema = z.object({
  /** The system selected in the advisor. Null if the user has not chosen one yet. */
  system: systemIdSchema.nullable(),
  /** The goals that the user set explicitly. */
  statedGoals: z.array(z.enum(FAILOVER_GOALS)),
  observed: z.partialRecord(systemIdSchema, amount.nullable()),
  /** Per system, the period in which `observed` was counted, ms. Null if the rate was typed, and so counts as exact. */
  observedForMs: z.partialRecord(systemIdSchema, z.number().positive().nullable()),
  /** Per system, the longest stall that a setting must survive. */
  pausesMs: z.partialRecord(systemIdSchema, amount.nullable()),
  /** Per system, the logged counts and cause of the stall in `pausesMs`. Null if that stall was typed. */
  loggedPauses: z.partialRecord(systemIdSchema, loggedPausesSchema.nullable()),
  goal: adviceGoalSchema,
  /** Null while the Advisor follows the cluster on Live. */
  environment: statedEnvironmentSchema.nullable(),
  /** Per system, the pasted configuration. The file has only the part that advice uses. */
  presentKeys: z.partialRecord(systemIdSchema, adviceRequestSchema.shape.present.unwrap()),
});
export type AdvisorInputs = z.infer<typeof advisorSchema>;

const measurementSchema = z.object({
  kind: experimentKindSchema,
  until: z.enum(['quick', 'trials', ...PRECISIONS]),
  trials,
  mostTrials: trials,
  halfWidth: amount,
  halfWidthMs: amount,
  crash: crashModeSchema,
  /** `withFastMode` in `migrations/settings.ts` gives this and `flush` their defaults. */
  fast: z.boolean().optional(),
  flush: z.boolean().optional(),
  outageMs: amount,
  observeMs: amount,
  /** The measurement's seed, or null for a random one. */
  seed: seedSchema.nullable(),
});

/** Lesson progress by scenario id: the steps completed when it was last open, and whether it was ever finished. */
const lessonsSchema = z.record(
  scenarioIdSchema,
  z.object({ completed: stepCountSchema, finished: z.boolean() }),
);
type Lessons = z.infer<typeof lessonsSchema>;

export const windowPreferencesSchema = z
  .object({
    theme: z.enum(['system', 'light', 'dark']),
    /** Height of the lower panel, or null to derive it from the window's height. */
    lowerPanelPx: amount.nullable(),
    measurement: measurementSchema,
    /** The target split-vote rate, or null for none. The file stores null by omitting the key. */
    target: targetSchema.nullable(),
    /** Live's goals, other than `target`. */
    goals: goalsSchema.omit({ splitVotes: true }),
    trialsCsv: trialsCsvSchema,
    /** Id of the run that the Live screen shows if several have the same settings. Null selects the newest. */
    selectedRun: z.string().nullable(),
    /** Entered settings that the cluster could not take yet, as during a measurement. Null if there are none. */
    waitingEdits: z.nullable(editsSchema),
    advisor: advisorSchema,
    sweepForm: sweepFormSchema,
    /** The latest ping files with loss, by which the window tells a file's loss from a typed one. */
    lossyFiles: z.array(delayFileSchema.pick({ delay: true, facts: true }).extend({ name: z.string() })),
    lessons: lessonsSchema,
    /** A migration's message to the user, or null once a window has shown it. */
    notice: z.string().nullable(),
  })
  .partial();
export type WindowPreferences = z.infer<typeof windowPreferencesSchema>;

/**
 * Preference sections to store. Each replaces the stored section, except that `lessons` stores only its changes from
 * `lessonsBefore`.
 */
export const rememberedSchema = windowPreferencesSchema.extend({
  lessonsBefore: lessonsSchema.optional(),
});
export type Remembered = z.infer<typeof rememberedSchema>;

/** Merges one window's changes into the stored lesson progress, preserving progress made in other windows. */
export function mergedLessons(
  stored: Lessons | undefined,
  before: Lessons | undefined,
  now: Lessons,
): Lessons {
  const merged = new Map(Object.entries(stored ?? {}));
  const known = new Map(Object.entries(before ?? {}));
  for (const id of known.keys()) if (!Object.hasOwn(now, id)) merged.delete(id);
  for (const [id, { completed, finished }] of Object.entries(now)) {
    if (known.get(id)?.completed === completed && known.get(id)?.finished === finished) continue;
    merged.set(id, { completed, finished: finished || merged.get(id)?.finished === true });
  }
  return Object.fromEntries(merged);
}

export const MAX_PRESET_NAME = 60;
export const presetNameSchema = z.string().trim().min(1).max(MAX_PRESET_NAME);
export const savedPresetSchema = z.object({ name: presetNameSchema, cluster: wantedClusterSchema });
export type SavedPreset = z.infer<typeof savedPresetSchema>;

export const preferencesSchema = windowPreferencesSchema.extend({
  /** The live cluster's settings. */
  cluster: z.optional(wantedClusterSchema),
  /** The last settings before `cluster` under which the live cluster kept a leader. */
  lastLed: z.optional(wantedClusterSchema),
  presets: z.array(savedPresetSchema).optional(),
});
export type Preferences = z.infer<typeof preferencesSchema>;
