import { z } from 'zod';
import { same } from '../basics/same';
import { ASSUMED_STALLS, machineSettingsOf } from '../cluster/machineSettings';
import { DEFAULT_SETTINGS, type ClusterSettings } from '../cluster/settings';
import { statedTraits, traitsShape } from '../cluster/traits';
import { delayWithTail } from '../delays/delayTail';
import { distributionSchema } from '../delays/distribution';
import { placesFor, placesSchema } from '../delays/places';
import { ASSUMED_WRITE } from '../experiment/chargedWrites';
import { adviceEnvironmentSchema } from '../predict/adviceRequest';
import { DEFAULT_TIMEOUTS, timeoutsSchema, withTimeouts } from '../predict/timeouts';
import { loggedStallsPerDay, measuredWritesPerSecond, oneWay } from '../predict/adviceInputs';
import { INPUT_NAMES, type InputName } from '../predict/evidence';
import { delayFileSchema, inputsOf, type StatedEnvironment } from '../predict/statedEnvironment';

/** This file reads the Advisor's form of up to 0.10.0, which described both an environment and the user's own cluster. */

const amount = z.number().min(0);
const { nodes, leasesOnly, clientLoadPerSecond } = adviceEnvironmentSchema.shape;
const ROLES = ['latency', 'write', 'stall'] as const;

/** A file takes the place of a `copied…` delay, and that of the figures before it. */
export const advisorFormSchema = z.object({
  nodes,
  places: z.nullable(placesSchema),
  roundTripMs: amount,
  roundTripP99Ms: amount,
  assumesTail: z.boolean().optional(),
  copiedLatency: z.optional(distributionSchema),
  persistMs: amount,
  persistP99Ms: amount,
  copiedPersist: z.optional(distributionSchema),
  lossPercent: amount,
  stallsPerDay: amount,
  stallMs: amount,
  copiedStall: z.optional(distributionSchema),
  writesPerSecond: amount.optional(),
  /** The inputs that the user set. Up to 0.5.0, this could lack the node count. */
  entered: z.array(z.enum(INPUT_NAMES)).default([]),
  files: z.partialRecord(z.enum(ROLES), delayFileSchema.nullable()).default({}),
  pairFiles: z.array(delayFileSchema).default([]),
  current: timeoutsSchema.default(DEFAULT_TIMEOUTS),
  preVote: z.boolean(),
  checkQuorum: z.boolean(),
  ...traitsShape,
  leasesOnly,
  clientLoadPerSecond,
  assumesLoad: z.boolean().optional(),
});
type AdvisorForm = z.infer<typeof advisorFormSchema>;

export function environmentOfForm(form: AdvisorForm): StatedEnvironment {
  const { entered, files, places } = form;
  const shown = {
    latency: form.copiedLatency ?? oneWay(form.roundTripMs, form.roundTripP99Ms),
    persist: form.copiedPersist ?? delayWithTail(form.persistMs, form.persistP99Ms),
    loss: Number((form.lossPercent / 100).toPrecision(12)),
  };
  const ifEntered = <T>(input: InputName, value: T) => (entered.includes(input) ? value : undefined);
  const stalls = {
    duration: files.stall?.delay ?? form.copiedStall ?? { kind: 'exponential', meanMs: form.stallMs },
    perDay:
      ifEntered('stallRate', form.stallsPerDay) ??
      loggedStallsPerDay(files.stall ?? undefined) ??
      form.stallsPerDay,
  } as const;
  return {
    nodes: form.nodes === DEFAULT_SETTINGS.nodes ? ifEntered('nodes', form.nodes) : form.nodes,
    places,
    latency: files.latency?.delay ?? ifEntered('latency', shown.latency),
    loss: ifEntered('loss', shown.loss),
    persist: files.write?.delay ?? ifEntered('persist', shown.persist),
    stalls: same(stalls, ASSUMED_STALLS) ? null : stalls,
    writesPerSecond:
      ifEntered('writeRate', form.writesPerSecond) ?? measuredWritesPerSecond(files.write ?? undefined),
    assumed: shown,
    files: [
      ...ROLES.flatMap((role) => (files[role] ? { ...files[role], role } : [])),
      ...form.pairFiles.map((file) => ({ ...file, role: 'latency' as const })),
    ],
  };
}

/** Whether the form has a setting that only "My own implementation" had a field for. */
export function hasOwnSettings(form: AdvisorForm): boolean {
  return (
    !same(form.current, DEFAULT_TIMEOUTS) ||
    // Both switches are also on in the first releases' default form, and in one that came from Diagnose.
    form.preVote !== form.checkQuorum ||
    !same(statedTraits(form), {}) ||
    ((form.clientLoadPerSecond ?? 0) > 0 && form.assumesLoad !== true)
  );
}

/** Returns the cluster for which the form gave advice under "My own implementation". */
export function clusterOfForm(form: AdvisorForm): ClusterSettings {
  const stated = environmentOfForm(form);
  const { nodes, latency, places, loss, persist, writesPerSecond } = inputsOf(stated).environment;
  // The links between sites did not take the spread of a latency that came from Live, or whose tail was assumed.
  const isSpread = Boolean(form.files.latency) || !(form.copiedLatency ?? form.assumesTail);
  const isDiskAssumed = !stated.persist && same(persist, ASSUMED_WRITE);
  return {
    ...withTimeouts(DEFAULT_SETTINGS, form.current),
    nodes,
    latency,
    ...(form.places && { places: isSpread ? places : placesFor(form.places, nodes) }),
    loss,
    ...machineSettingsOf({ persist: isDiskAssumed ? null : persist, stalls: stated.stalls, writesPerSecond }),
    preVote: form.preVote,
    checkQuorum: form.checkQuorum && !form.leasesOnly,
    ...(form.leasesOnly && { leaseReads: true }),
    ...statedTraits(form),
    clientLoadPerSecond: form.clientLoadPerSecond ?? 0,
  };
}
