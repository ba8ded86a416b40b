import { MS_PER_DAY } from '../../../shared/basics/quantity';
import type { WindowPreferences } from '../../../shared/contract/preferences';
import type { DelayFacts, DelayFile } from '../../../shared/delays/delayFile';
import { medianOf, p99Of } from '../../../shared/delays/delayTail';
import type { Distribution } from '../../../shared/delays/distribution';
import type { Diagnosis } from '../../../shared/diagnosis/diagnosis';
import type { AdviceRequest } from '../../../shared/predict/advice';
import { sourceOf, type InputName } from '../../../shared/predict/evidence';
import { FIRST_ENVIRONMENT, rounded, writeFields, type EnvironmentForm } from './environment';

type Inputs = NonNullable<WindowPreferences['advisor']>;

/** Returns Advisor inputs that reproduce a diagnosis's advice, or null if the diagnosis has no advice. */
export function diagnosedInputs({ remedy: { advice } }: Diagnosis, present: Inputs): Inputs | null {
  if (advice === null) return null;
  const { system, request } = advice;
  return {
    system,
    goal: request.goal,
    statedGoals: request.statedGoals ?? [],
    followsLive: false,
    form: formOf(request),
    presentKeys: { ...present.presentKeys, [system]: request.present ?? '' },
    observed: { ...present.observed, [system]: request.evidence?.observed?.perDay ?? null },
    observedForMs: { ...present.observedForMs, [system]: request.evidence?.observed?.forMs ?? null },
    pausesMs: { ...present.pausesMs, [system]: request.pauseMs ?? null },
    loggedPauses: { ...present.loggedPauses, [system]: request.evidence?.loggedPauses ?? null },
  };
}

function formOf({ environment, evidence }: AdviceRequest): EnvironmentForm {
  const { nodes, latency, persist, loss, stalls, writesPerSecond, preVote, checkQuorum } = environment;
  const isMeasured = (input: InputName): boolean => sourceOf(evidence, input) === 'measured';
  const file = (input: InputName, delay: Distribution, facts: DelayFacts): DelayFile | null =>
    isMeasured(input) ? { delay, facts, readAs: 'From the files on the Diagnose screen.' } : null;
  const { syncs, episode } = evidence ?? {};
  const pings = file('latency', latency, isMeasured('loss') ? { loss } : {});
  return {
    ...FIRST_ENVIRONMENT,
    nodes,
    // A diagnosis assumes three nodes, so the form's default of five can come only from its files.
    entered: ['nodes'],
    preVote,
    checkQuorum,
    roundTripMs: rounded(2 * medianOf(latency)),
    roundTripP99Ms: rounded(2 * p99Of(latency)),
    copiedLatency: latency,
    ...writeFields(persist),
    lossPercent: rounded(100 * loss),
    files: {
      latency: pings && { ...pings, ...(episode && { episode }) },
      write: file('persist', persist, {
        ...(syncs !== undefined && { count: syncs }),
        ...(syncs !== undefined && writesPerSecond && { spanMs: (1000 * syncs) / writesPerSecond }),
      }),
      stall: file(
        'stalls',
        stalls.duration,
        isMeasured('stallRate')
          ? {
              count: stalls.perDay,
              spanMs: MS_PER_DAY,
              ...(evidence?.stallsAreSyncs === true && { syncs: stalls.perDay }),
            }
          : {},
      ),
    },
  };
}
