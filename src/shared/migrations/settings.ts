import { z } from 'zod';
import { wantedClusterSchema } from '../cluster/wantedCluster';
import { advisorSchema, preferencesSchema, sweepFormSchema, type Preferences } from '../contract/preferences';
import { DEFAULT_GOAL, FAILOVER_GOALS } from '../predict/adviceRequest';
import { goalsOf, goalsSchema } from '../predict/goals';
import { advisorFormSchema, clusterOfForm, environmentOfForm, hasOwnSettings } from './advisorForm';
import { withStatedDisk } from './experiment';
import { withOwnOnLive } from './ownImplementation';

/** This file migrates settings.json. */

type Measurement = NonNullable<Preferences['measurement']>;

/** The Advisor's inputs up to 0.10.0. Without those that were added after the first release, nothing was entered. */
const { shape } = advisorSchema;
const earlierAdvisorSchema = advisorSchema.omit({ environment: true }).extend({
  system: shape.system.or(z.literal('own')).default(null),
  statedGoals: shape.statedGoals.optional(),
  observed: shape.observed.default({}),
  observedForMs: shape.observedForMs.default({}),
  pausesMs: shape.pausesMs.default({}),
  loggedPauses: shape.loggedPauses.default({}),
  followsLive: z.boolean().default(false),
  form: advisorFormSchema,
});

/** The Advisor's inputs, with the parts that `withOwnOnLive` has yet to move. */
const splitAdvisorSchema = advisorSchema.extend({
  own: z.object({ cluster: z.optional(wantedClusterSchema), goals: goalsSchema.optional() }).optional(),
});

/** Splits the Advisor's form into the environment of other systems, and the user's own implementation. */
function withSplitForm(earlier: z.infer<typeof earlierAdvisorSchema>): z.input<typeof splitAdvisorSchema> {
  const { system, form, followsLive, goal, ...others } = earlier;
  // The first release did not store which goals the user had set. Those that differ from their defaults count.
  const { statedGoals = FAILOVER_GOALS.filter((name) => goal[name] !== DEFAULT_GOAL[name]) } = earlier;
  const isOwn = system === 'own';
  return {
    ...others,
    system: isOwn ? null : system,
    goal,
    statedGoals,
    environment: followsLive ? null : environmentOfForm(form),
    own: {
      cluster: !followsLive && (isOwn || hasOwnSettings(form)) ? clusterOfForm(form) : undefined,
      goals: isOwn ? goalsOf({ goal, statedGoals }) : undefined,
    },
  };
}

/** Validates the settings that any version has stored, section by section. `migratedPreferences` completes them. */
export const storedPreferencesSchema = preferencesSchema.extend({
  advisor: splitAdvisorSchema
    .or(earlierAdvisorSchema.transform(withSplitForm).pipe(splitAdvisorSchema))
    .optional(),
  sweepForm: sweepFormSchema.transform((form) => ({ ...form, base: withStatedDisk(form.base) })).optional(),
});

/** Takes the step that spans several sections. The next save stores them together, so it is never taken twice. */
export function migratedPreferences(stored: z.infer<typeof storedPreferencesSchema>): Preferences {
  if (stored.advisor === undefined) return stored;
  const { own = {}, ...advisor } = stored.advisor;
  return withOwnOnLive({ ...stored, advisor }, own);
}

/**
 * The measurement's options of 0.1.0 lack `fast`, and their default seed of 1 becomes random. The window applies this
 * step, because the call `preferences` answers with every value as it is stored.
 */
export function withFastMode({ fast, flush = false, ...stored }: Measurement) {
  if (fast !== undefined) return { ...stored, fast, flush };
  return { ...stored, fast: true, flush, seed: stored.seed === 1 ? null : stored.seed };
}
