import * as z from 'zod/mini';
import { liveSettingsSchema } from '../../../shared/cluster/settings';
import { measuredSystemSchema } from '../../../shared/cluster/wantedCluster';

/**
 * This file keeps the changes that wait for the user to start a new cluster, so that they survive a reload or a quit.
 * They are unconfirmed, so they belong to one window and are not among the preferences, which every window would take up.
 */

const KEY = 'raft-lab-plan';

/** The desktop app has one window, whereas all tabs of a browser share `localStorage`. */
const storage = (): Storage => (window.raftLab === undefined ? sessionStorage : localStorage);

/** The settings may contradict each other until `startable` fits them to the node count. */
const settingsSchema = z.object(liveSettingsSchema.shape);
const planSchema = z.object({
  planned: z.nullable(z.object({ system: z.optional(measuredSystemSchema), settings: settingsSchema })),
  edits: z.partial(settingsSchema),
});
type Plan = z.infer<typeof planSchema>;

/** Returns null if no plan is stored, or if the browser denies storage. */
export function storedPlan(): Plan | null {
  try {
    return planSchema.parse(JSON.parse(storage().getItem(KEY) ?? ''));
  } catch {
    return null;
  }
}

export function storePlan(plan: Plan | null): void {
  try {
    if (plan === null) storage().removeItem(KEY);
    else storage().setItem(KEY, JSON.stringify(plan));
  } catch {
    // Storage may be denied; the plan then lasts only as long as the page.
  }
}
