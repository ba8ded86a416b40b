import { z } from 'zod';
import { same } from '../basics/same';
import { ASSUMED_STALLS, machineShape } from '../cluster/machineSettings';
import { clusterSettingsSchema, DEFAULT_SETTINGS } from '../cluster/settings';
import { distributionSchema, type Distribution } from '../delays/distribution';
import { filesInUse, filesWith } from '../delays/linkFiles';
import { episodeSchema } from '../delays/pingEpisode';
import { placesFor } from '../delays/places';
import { UNKNOWN_ROUND_TRIP_MS } from '../delays/regions';
import {
  ASSUMED_CONDITIONS,
  loggedStallsPerDay,
  measuredWritesPerSecond,
  resolveInputs,
  type AdviceInputs,
} from './adviceInputs';
import { withSiteLinks } from './adviceLinks';
import type { Observation } from './evidence';

/** This file defines the Advisor's environment, and resolves it as `advise --for` resolves its flags. */

const { nodes, latency, places, loss } = clusterSettingsSchema.shape;

/** The settings of a cluster that do not depend on its Raft system. One that is omitted or null is assumed. */
export const environmentSettingsSchema = z
  .object({ nodes, latency, places, loss, ...machineShape })
  .partial();
export type EnvironmentSettings = z.infer<typeof environmentSettingsSchema>;

export const delayFileSchema = z.object({
  delay: distributionSchema,
  facts: z.partialRecord(z.enum(['count', 'syncs', 'spanMs', 'loss', 'leaderChanges']), z.number().min(0)),
  readAs: z.string(),
  episode: episodeSchema.optional(),
});

const loadedFileSchema = delayFileSchema.extend({ role: z.enum(['latency', 'write', 'stall']) });
export type LoadedFile = z.infer<typeof loadedFileSchema>;

export const statedEnvironmentSchema = environmentSettingsSchema.extend({
  /** A preset's assumptions, in place of those of `advise --for`. */
  assumed: z.object({ latency, loss, persist: distributionSchema }).optional(),
  /** The loaded files. A file counts while a setting has its samples. */
  files: z.array(loadedFileSchema).optional(),
});
export type StatedEnvironment = z.infer<typeof statedEnvironmentSchema>;

/** Returns the values that apply where an environment states none. */
export function assumptionsOf({ assumed }: StatedEnvironment) {
  return { nodes: DEFAULT_SETTINGS.nodes, ...ASSUMED_CONDITIONS, ...assumed };
}

/** Returns the file behind each delay. `links` are those of pairs of sites. */
export function filesOf(stated: StatedEnvironment) {
  const { nodes = assumptionsOf(stated).nodes, places = null, files = [] } = stated;
  const having = (role: LoadedFile['role']) => files.filter((file) => file.role === role);
  const behind = (role: LoadedFile['role'], delay: Distribution | null | undefined) =>
    filesWith(having(role), delay ? [delay] : []).at(-1);
  return {
    latency: behind('latency', stated.latency),
    links: filesInUse(having('latency'), places && placesFor(places, nodes)),
    persist: behind('write', stated.persist),
    stall: behind('stall', stated.stalls?.duration),
  };
}

/** Returns the environment of an advice request, without the system's switches, and the source of each input. */
export function inputsOf(stated: StatedEnvironment, observed?: Observation) {
  return withSiteLinks(resolved(stated, { observed }), UNKNOWN_ROUND_TRIP_MS);
}

/** Like `inputsOf`, but leaves the links between sites as they are. @param more the inputs that no environment has */
export function resolved(stated: StatedEnvironment, more: AdviceInputs) {
  const assumed = assumptionsOf(stated);
  const { nodes = assumed.nodes, places, latency, loss, persist } = stated;
  const { duration, perDay } = stated.stalls ?? ASSUMED_STALLS;
  const files = filesOf(stated);
  const { conditions, evidence } = resolveInputs(
    {
      hasNodeCount: stated.nodes !== undefined || Boolean(places),
      latency: files.latency ?? (latency && { delay: latency }),
      links: files.links,
      loss,
      persist: files.persist ?? (persist ? { delay: persist } : undefined),
      writesPerSecond: typedRate(stated.writesPerSecond, measuredWritesPerSecond(files.persist)),
      stall: files.stall ?? (same(duration, ASSUMED_STALLS.duration) ? undefined : { delay: duration }),
      stallsPerDay: typedRate(perDay, loggedStallsPerDay(files.stall) ?? ASSUMED_STALLS.perDay),
      ...more,
    },
    assumed,
  );
  const environment = { nodes, ...(places && { places: placesFor(places, nodes) }), ...conditions };
  return { environment, evidence };
}

/** Loading a file fills in the field of its rate, which counts as typed only if it differs from the file's. */
function typedRate(inField: number | null | undefined, untyped: number | undefined): number | undefined {
  return inField === untyped ? undefined : (inField ?? undefined);
}
