import { MS_PER_DAY } from '../../../shared/basics/quantity';
import { delayOfSamples } from '../../../shared/delays/distribution';
import { MIN_SPAN_MS } from '../../../shared/delays/stallLog';
import type { Findings } from '../../../shared/diagnosis/findings';
import { lacksLogs } from '../../../shared/diagnosis/words';
import { DEFAULT_GOAL, HEADROOM } from '../../../shared/predict/adviceRequest';
import { ASSUMED_CONDITIONS, resolveInputs, type AdviceInputs } from '../../../shared/predict/adviceInputs';
import { MAX_ELECTIONS_PER_DAY, type LoggedPauses } from '../../../shared/predict/evidence';
import type { SystemAdvice } from '../../../shared/predict/systemAdvice';
import { survivesPauseMs } from '../../../lab/predict/spurious/stallModel';
import { timeoutOf } from '../../advisor/candidates';
import { observedRange } from '../../advisor/observation';
import { systemAdvice } from '../../advisor/systemAdvice';
import type { CurrentConfiguration } from './currentConfiguration';
import type { MeasuredFiles } from './measuredFiles';
import { isEarlier, ofKind, pauseToSurviveMs, type StallElections } from './stallElections';

export interface Situation {
  readonly findings: Findings;
  readonly nodes: number;
  readonly configuration: CurrentConfiguration;
  readonly measured: MeasuredFiles;
  readonly stalls: StallElections;
}

export interface Answer {
  readonly advice: SystemAdvice;
  /** True if the advice is based on observed rates or measurement files, not only on the longest stall. */
  readonly hasMeasurements: boolean;
  /** The advice based on measurements, if it was discarded for finding no reasonable timeout; otherwise null. */
  readonly overruled: SystemAdvice | null;
}

/** Asks the advisor for a setting that survives the stalls that caused elections and meets its default goals. */
export function askAdvisor(situation: Situation): Answer {
  const { measured, stalls } = situation;
  const inputs = {
    persist: measured.disk,
    latency: measured.network,
    stall: stallsIn(situation),
    observed: observationIn(situation),
  };
  const hasMeasurements = Object.values(inputs).some((input) => input !== undefined);
  const advice = adviceFor(situation, inputs);
  const { point, setting } = advice.advised;
  if (!hasMeasurements || (point.feasible && timeoutOf(setting) <= HEADROOM * stalls.longestTimeoutMs))
    return { advice, hasMeasurements, overruled: null };
  return { advice: adviceFor(situation, {}), hasMeasurements: false, overruled: advice };
}

function adviceFor(situation: Situation, inputs: AdviceInputs): SystemAdvice {
  const { findings, nodes, configuration, stalls } = situation;
  const { conditions, evidence } = resolveInputs(inputs, ASSUMED_CONDITIONS);
  const pauseMs = pauseToSurviveMs(stalls);
  return systemAdvice({
    system: findings.system,
    ...(configuration.text !== '' && { present: configuration.text }),
    goal: DEFAULT_GOAL,
    statedGoals: [],
    environment: { nodes, ...conditions, preVote: true, checkQuorum: true },
    evidence: { ...evidence, ...(pauseMs > 0 && { loggedPauses: pausesIn(situation) }) },
    ...(pauseMs > 0 && { pauseMs }),
    seed: 1,
  });
}

function pausesIn({ findings, configuration: { setting, mixed }, stalls }: Situation): LoggedPauses {
  const survivedMs = survivesPauseMs((mixed?.weakest ?? setting).elections);
  const outlasting = findings.stalls.filter(({ ms }) => ms > survivedMs).sort((a, b) => b.ms - a.ms);
  return { stalls: outlasting.length, elections: stalls.all.length, isSync: outlasting[0]?.kind === 'disk' };
}

/**
 * Builds the advisor's stall input from the logs. Omits stalls too long for a reasonable timeout, and slow syncs that
 * do not block heartbeats or that the metrics already count.
 */
function stallsIn({ findings, configuration, measured, stalls }: Situation): AdviceInputs['stall'] {
  const { span, members } = findings;
  if (span === null || span.toMs - span.fromMs < MIN_SPAN_MS) return undefined;
  const countsSyncs =
    configuration.setting.elections.diskStallsLeader === true && measured.disk?.isMetrics !== true;
  const counted = findings.stalls.filter(
    ({ ms, kind }) => ms <= stalls.longestPauseMs && (kind !== 'disk' || countsSyncs),
  );
  if (counted.length === 0) return undefined;
  const logs = Math.max(1, members.filter(({ hasLog }) => hasLog).length);
  return {
    delay: delayOfSamples(counted.map(({ ms }) => ms)),
    facts: {
      count: counted.length,
      syncs: counted.filter(({ kind }) => kind === 'disk').length,
      spanMs: logs * (span.toMs - span.fromMs),
    },
  };
}

/**
 * Returns the observed rate of stall-caused elections under the current settings, or undefined if the logs show too
 * little.
 */
function observationIn({ findings, nodes, stalls }: Situation): AdviceInputs['observed'] {
  const { span, settings, elections } = findings;
  if (span === null) return undefined;
  const forMs = span.toMs - (settings.changedAtMs ?? span.fromMs);
  if (forMs < MIN_SPAN_MS) return undefined;
  const { length } = ofKind(stalls, 'timeout', 'unexplained', 'unknown-length').filter(
    ({ election }) => !isEarlier(election, findings),
  );
  // Do not report a rate of zero if an election of unknown cause, or one in a missing log, may have followed a stall.
  const hasUnknown = elections.some(({ cause }) => cause === 'unknown');
  const mayMissStalls = hasUnknown || lacksLogs(findings) || stalls.otherPausesMs.length > 0;
  if (length === 0 && mayMissStalls) return undefined;
  const observed = { perDay: Math.min(MAX_ELECTIONS_PER_DAY, (length * MS_PER_DAY) / forMs), forMs };
  return observedRange(observed, nodes).least < observed.perDay ? undefined : observed;
}
