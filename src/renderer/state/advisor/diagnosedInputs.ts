import { MS_PER_DAY } from '../../../shared/basics/quantity';
import { same } from '../../../shared/basics/same';
import type { AdvisorInputs } from '../../../shared/contract/preferences';
import type { Diagnosis } from '../../../shared/diagnosis/diagnosis';
import type { AdviceRequest } from '../../../shared/predict/adviceRequest';
import { ASSUMED_CONDITIONS } from '../../../shared/predict/adviceInputs';
import { sourceOf, type InputName } from '../../../shared/predict/evidence';
import {
  environmentSettingsSchema,
  type LoadedFile,
  type StatedEnvironment,
} from '../../../shared/predict/statedEnvironment';

/** Returns Advisor inputs that reproduce a diagnosis's advice, or null if the diagnosis has no advice. */
export function diagnosedInputs(
  { remedy: { advice } }: Diagnosis,
  present: AdvisorInputs,
): AdvisorInputs | null {
  if (advice === null) return null;
  const { system, request } = advice;
  return {
    system,
    goal: request.goal,
    statedGoals: request.statedGoals ?? [],
    environment: environmentOf(request),
    presentKeys: { ...present.presentKeys, [system]: request.present ?? '' },
    observed: { ...present.observed, [system]: request.evidence?.observed?.perDay ?? null },
    observedForMs: { ...present.observedForMs, [system]: request.evidence?.observed?.forMs ?? null },
    pausesMs: { ...present.pausesMs, [system]: request.pauseMs ?? null },
    loggedPauses: { ...present.loggedPauses, [system]: request.evidence?.loggedPauses ?? null },
  };
}

function environmentOf(request: AdviceRequest): StatedEnvironment {
  // A diagnosis measures the loss or assumes it, and a measured one comes with the ping file.
  const { loss: _, ...settings } = request.environment;
  const assumed = Object.entries(ASSUMED_CONDITIONS);
  const found = Object.entries(settings).filter((entry) => !assumed.some((usual) => same(usual, entry)));
  return { ...environmentSettingsSchema.parse(Object.fromEntries(found)), files: filesBehind(request) };
}

/** Returns files whose facts give the evidence of a request. */
function filesBehind({ environment, evidence }: AdviceRequest): LoadedFile[] {
  const { latency, persist, loss, stalls, writesPerSecond } = environment;
  const { syncs, episode, stallsAreSyncs } = evidence ?? {};
  const isMeasured = (input: InputName): boolean => sourceOf(evidence, input) === 'measured';
  const file = (input: InputName, read: Omit<LoadedFile, 'readAs'>): LoadedFile[] =>
    isMeasured(input) ? [{ ...read, readAs: 'From the files on the Diagnose screen.' }] : [];
  const ofWrites = syncs !== undefined && {
    count: syncs,
    ...(writesPerSecond && { spanMs: (1000 * syncs) / writesPerSecond }),
  };
  const ofStalls = isMeasured('stallRate') && {
    count: stalls.perDay,
    spanMs: MS_PER_DAY,
    ...(stallsAreSyncs && { syncs: stalls.perDay }),
  };
  return [
    ...file('latency', {
      role: 'latency',
      delay: latency,
      facts: isMeasured('loss') ? { loss } : {},
      episode,
    }),
    ...file('persist', { role: 'write', delay: persist, facts: { ...ofWrites } }),
    ...file('stalls', { role: 'stall', delay: stalls.duration, facts: { ...ofStalls } }),
  ];
}
