import { byAudience } from '../../shared/basics/audience';
import { inSeries } from '../../shared/basics/format';
import type { CauseName } from '../../shared/predict/causes';
import type { EnvironmentInput } from '../../shared/predict/evidence';
import { areAssumed, inputsFrom, type Inputs } from '../../shared/predict/inputSources';
import type { Verdict } from '../../shared/predict/systemAdvice';
import type { Finding } from './warnings';

/** This file words the causes of spurious elections. A cause is a finding only if its input was measured or entered. */

interface Cause {
  readonly verdict: Verdict;
  readonly headline: string;
  readonly remedy: string;
  /** Set if the cause is only an assumption, such as "the assumed stall length". */
  readonly assumption?: string;
}

/** Fraction of the elections that the model must leave unexplained before their cause is reported as unknown. */
const MOSTLY_UNEXPLAINED = 0.8;

export const SAME_SETTINGS = 'Give every server the same settings';

const MIX: Cause = {
  verdict: 'adjust',
  headline: SAME_SETTINGS,
  remedy:
    'The main cause is the mix of settings: the shortest timeout would be stable if every server had it.',
};
const UNEXPLAINED: Cause = {
  verdict: 'find-cause',
  headline: 'Find the cause of the elections first',
  remedy:
    'The inputs do not explain most of these elections. Measure disk syncs and stalls, and rule out restarts, which no timeout prevents.',
};

const TIMING: Cause = {
  verdict: 'relax-goals',
  headline: 'Relax a goal',
  remedy: 'The settings themselves cause these elections, even without any delay, loss or stall.',
};

const MODELED = {
  disk: {
    what: 'slow disk syncs',
    fix: 'Writes wait for them at any timeout: put the log on a faster or dedicated disk.',
    measure: 'Measure the disk with fio, and load its output',
    flags: '--persist',
  },
  network: {
    what: 'lost or late heartbeats',
    fix: 'Look for packet loss and congestion between the servers.',
    measure: 'Measure the network with ping, and load its output',
    flags: '--latency',
  },
  stalls: {
    what: 'server stalls',
    fix: 'Look for CPU throttling, swapping, garbage collection and blocked I/O.',
    measure: 'Measure how long and how often your servers pause, and enter that',
    flags: '--stall and --stalls-per-day',
  },
} as const;

/** Returns the inputs that show a cause to exist, and those that only set how often it strikes. */
function inputsOf(name: CauseName, request: Inputs): Record<'shown' | 'rate', EnvironmentInput[]> {
  if (name === 'disk') return { shown: ['persist'], rate: ['writeRate'] };
  if (name === 'stalls') return { shown: ['stalls'], rate: ['stallRate'] };
  if (request.environment.loss === 0) return { shown: ['latency'], rate: [] };
  return { shown: areAssumed(request, 'loss') ? ['latency', 'loss'] : ['loss'], rate: [] };
}

/** @param names the inputs without which the elections mostly vanish, the most important first */
export function modeledCause(names: readonly CauseName[], request: Inputs): Cause {
  const [first] = names;
  if (first === undefined) return TIMING;
  const inputs = names
    .map((name) => inputsOf(name, request))
    .flatMap(({ shown, rate }) => [...shown, ...rate]);
  const assumed = inputsFrom('assumed', request, inputs);
  const assumption = `the assumed ${inSeries(assumed)}`;
  const found = names.find((name) => !areAssumed(request, ...inputsOf(name, request).shown));
  if (found !== undefined) {
    const others = names.filter((name) => name !== found);
    return foundCause([found, ...others], request, assumed.length > 0 ? `, given ${assumption}` : '');
  }
  const { measure, flags } = MODELED[first];
  return {
    verdict: 'find-cause',
    headline: `Measure the ${first} first`,
    remedy: `The model’s elections come mostly from ${assumption}, and yours may differ. ${measure} ${byAudience({ terminal: `(${flags})`, window: 'under Environment' })}.`,
    assumption,
  };
}

function foundCause(names: readonly [CauseName, ...CauseName[]], { evidence }: Inputs, proviso = ''): Cause {
  const asSeen = (name: CauseName): CauseName =>
    name === 'stalls' && (evidence?.stallsAreSyncs ?? evidence?.loggedPauses?.isSync) === true
      ? 'disk'
      : name;
  const first = asSeen(names[0]);
  const all = [...new Set(names.map((name) => MODELED[asSeen(name)].what))];
  return {
    verdict: `fix-${first}`,
    headline: `Fix the ${first} first`,
    remedy: `The main ${all.length > 1 ? 'causes are' : 'cause is'} ${inSeries(all)}${proviso}. ${MODELED[first].fix}`,
  };
}

/** Returns the main reason why the present setting is unstable. */
export function mainCause({ present, judge, mixed }: Finding): Cause {
  const { setting, point } = present;
  const rate = point.outlook.spurious;
  const stallToSurvive = foundCause(['stalls'], judge.request);
  if (rate.perDay <= judge.goal.spuriousPerDay) {
    if (!judge.survivesPause(setting)) return stallToSurvive;
    return modeledCause(judge.causesOfInstability(setting), judge.request);
  }
  if (mixed && judge.isStable(mixed.shortest)) return MIX;
  if ((rate.unexplained ?? 0) > MOSTLY_UNEXPLAINED * rate.perDay) return UNEXPLAINED;
  const cause = modeledCause(judge.causesOfElections(setting), judge.request);
  return cause.assumption === undefined || judge.survivesPause(setting)
    ? cause
    : { ...stallToSurvive, remedy: cause.remedy };
}
