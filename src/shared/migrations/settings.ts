import { advisorSchema, preferencesSchema, sweepFormSchema, type Preferences } from '../contract/preferences';
import { DEFAULT_GOAL, DEFAULT_TIMEOUTS, FAILOVER_GOALS } from '../predict/advice';
import { withStatedDisk } from './experiment';

/** This file migrates settings.json. */

type Advisor = NonNullable<Preferences['advisor']>;
type Measurement = NonNullable<Preferences['measurement']>;

/** The number of nodes that the Advisor's form began with, up to 0.9.0. */
const FIRST_NODES = 5;

/** The Advisor's inputs that were added after the first release. Without them, nothing was entered. */
const { shape } = advisorSchema;
const withAddedInputs = advisorSchema.extend({
  system: shape.system.default(null),
  statedGoals: shape.statedGoals.optional(),
  observed: shape.observed.default({}),
  observedForMs: shape.observedForMs.default({}),
  pausesMs: shape.pausesMs.default({}),
  loggedPauses: shape.loggedPauses.default({}),
  followsLive: shape.followsLive.default(false),
});

/** The first release did not store which goals the user had set. Those that differ from their defaults count. */
function withStatedGoals(
  stored: Omit<Advisor, 'statedGoals'> & { statedGoals?: Advisor['statedGoals'] | undefined },
): Advisor {
  const { goal, statedGoals = FAILOVER_GOALS.filter((name) => goal[name] !== DEFAULT_GOAL[name]) } = stored;
  return { ...stored, statedGoals };
}

/** Up to 0.5.0, `entered` could lack the timeouts and the node count. Those that differ from their defaults count. */
function withEnteredTiming(stored: Advisor): Advisor {
  const { nodes, current = DEFAULT_TIMEOUTS, entered = [] } = stored.form;
  const differs = {
    nodes: nodes !== FIRST_NODES,
    range: current.minMs !== DEFAULT_TIMEOUTS.minMs || current.maxMs !== DEFAULT_TIMEOUTS.maxMs,
    heartbeat: current.heartbeatMs !== DEFAULT_TIMEOUTS.heartbeatMs,
  };
  const changed = (['nodes', 'range', 'heartbeat'] as const).filter((input) => differs[input]);
  return { ...stored, form: { ...stored.form, entered: [...new Set([...entered, ...changed])] } };
}

/** Reads the settings that any version has stored. */
export const storedPreferencesSchema = preferencesSchema.extend({
  advisor: withAddedInputs.transform(withStatedGoals).transform(withEnteredTiming).optional(),
  sweepForm: sweepFormSchema.transform((form) => ({ ...form, base: withStatedDisk(form.base) })).optional(),
});

/**
 * The measurement's options of 0.1.0 lack `fast`, and their default seed of 1 becomes random. The window applies this
 * step, because the call `preferences` answers with every value as it is stored.
 */
export function withFastMode({ fast, flush = false, ...stored }: Measurement) {
  if (fast !== undefined) return { ...stored, fast, flush };
  return { ...stored, fast: true, flush, seed: stored.seed === 1 ? null : stored.seed };
}
