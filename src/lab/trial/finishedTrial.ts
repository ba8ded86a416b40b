import { crashOf } from '../../shared/experiment/experiment';
import { NOT_MEASURED } from '../../shared/results/trialColumns';
import type { TermRecord, TrialRecord } from '../../shared/results/trialRecord';
import type { NodeId } from '../../shared/basics/ids';
import type { TrialContext } from './trialContext';
import type { SteadyObservation } from './steadyObserver';
import { termRecords } from './termRecords';
import type { Disturbance, TrialObserver } from './trialObserver';

export interface FinishedTrial {
  readonly trial: TrialRecord;
  /** The trial's terms that had a candidate and a known outcome, the lowest first. */
  readonly terms: readonly TermRecord[];
}

/** The result of a trial that a stop or a time limit may cut off. */
export type TrialEnding =
  | { readonly isCutOff: false; readonly records: FinishedTrial }
  /** The records are censored, like a capped trial's. They are null if no term had failed yet. */
  | { readonly isCutOff: true; readonly records: FinishedTrial | null };

/** Columns that only some kinds of experiment fill. */
export type KindColumns = Partial<Pick<TrialRecord, keyof typeof NOT_MEASURED>>;

/**
 * Builds the records of a trial that recovered or reached its time cap. The records are complete as soon as the
 * observer has seen the recovery, because each node's events arrive in order.
 *
 * @param endMs end of observation, on the same clock as node events; used only for capped trials
 * @throws Error if the observer has seen no disturbance
 */
export function finishTrial(
  context: TrialContext,
  observer: TrialObserver,
  endMs: number,
  columns: KindColumns = NOT_MEASURED,
): FinishedTrial {
  const disturbance = disturbanceOf(observer);
  const { recovery } = observer;
  const ending: TrialEnd = {
    untilMs: recovery?.sinceMs ?? endMs,
    outcome: recovery === null ? 'capped' : 'recovered',
    electedMs: recovery?.electedMs ?? null,
    recoveredMs: recovery?.sinceMs ?? null,
    downtimeMs: recovery === null ? null : Math.max(0, recovery.sinceMs - disturbance.scheduledMs),
    leader: recovery?.leader ?? null,
    term: recovery?.term ?? null,
  };
  return recordsOf(context, observer, disturbance, ending, columns);
}

/**
 * Builds the records of a trial that observed the cluster for a fixed time. The start of the observation is recorded as
 * the trial's disturbance.
 *
 * @param ledBy the leader at the end, and the highest term
 * @throws Error if the observer has seen no disturbance
 */
export function finishObservation(
  context: TrialContext,
  observer: TrialObserver,
  observation: SteadyObservation,
  ledBy: { readonly leader: NodeId | null; readonly term: number },
  columns: KindColumns = NOT_MEASURED,
): FinishedTrial {
  const disturbance = disturbanceOf(observer);
  const { observedMs, leaderlessMs, spuriousElections, causes } = observation;
  const ending: TrialEnd = {
    untilMs: disturbance.happenedMs + observedMs,
    outcome: 'observed',
    electedMs: null,
    recoveredMs: null,
    downtimeMs: leaderlessMs,
    ...ledBy,
  };
  return recordsOf(context, observer, disturbance, ending, {
    ...columns,
    observedMs,
    spuriousElections,
    spuriousLateHeartbeat: causes.lateHeartbeat,
    spuriousLostDatagrams: causes.lostDatagrams,
    spuriousStall: causes.stall,
    spuriousPaused: causes.paused,
    spuriousAsymmetricLink: causes.asymmetricLink,
  });
}

function disturbanceOf({ disturbance }: TrialObserver): Disturbance {
  if (disturbance === null) throw new Error('a trial without a disturbance has no record');
  return disturbance;
}

/** The outcome of a trial. Timestamps use the same clock as node events. */
interface TrialEnd {
  /** End of the trial. Later node events are ignored. */
  readonly untilMs: number;
  readonly outcome: TrialRecord['outcome'];
  readonly electedMs: number | null;
  readonly recoveredMs: number | null;
  readonly downtimeMs: number | null;
  readonly leader: NodeId | null;
  readonly term: number | null;
}

function countOutcomes(terms: readonly TermRecord[]): Record<TermRecord['outcome'], number> {
  const counts = { won: 0, split: 0, preempted: 0, refused: 0, noQuorum: 0, lost: 0 };
  for (const { outcome } of terms) counts[outcome] += 1;
  return counts;
}

function recordsOf(
  context: TrialContext,
  observer: TrialObserver,
  disturbance: Disturbance,
  ending: TrialEnd,
  columns: KindColumns,
): FinishedTrial {
  const { runId, trial, setup, originMs } = context;
  const { experiment } = setup;
  const settings = experiment.cluster;
  const { untilMs } = ending;
  const onRunAxis = (ms: number | null): number | null => (ms === null ? null : ms - originMs);

  const terms = termRecords(context, observer, disturbance, Math.min(untilMs, observer.capMs));
  const outcomes = countOutcomes(terms);
  const timerLateMs = observer.maxTimerLateMs(untilMs);
  const faultLateMs = context.faultLateMs?.(untilMs) ?? 0;
  // In observation trials a stall is a measured cause of elections, so it does not count as contamination.
  const stallMs = setup.measuresDelay && ending.outcome !== 'observed' ? observer.maxStallMs(untilMs) : 0;
  const hasWaited =
    setup.measuresDelay && Math.max(stallMs, observer.maxWriteMs(untilMs)) > setup.slowWriteMs;

  return {
    terms,
    trial: {
      runId,
      trial,
      seed: experiment.seed,
      nodes: settings.nodes,
      alive: disturbance.live.length,
      electionTimeoutMinMs: settings.electionTimeoutMinMs,
      electionTimeoutMaxMs: settings.electionTimeoutMaxMs,
      heartbeatMs: settings.heartbeatMs,
      latency: setup.latencyLabel,
      loss: settings.loss,
      preVote: settings.preVote,
      checkQuorum: settings.checkQuorum,
      crashMode: crashOf(experiment),
      scheduledCrashMs: disturbance.scheduledMs - originMs,
      crashMs: disturbance.happenedMs - originMs,
      detectedMs: onRunAxis(observer.detectedMs(untilMs)),
      electedMs: onRunAxis(ending.electedMs),
      recoveredMs: onRunAxis(ending.recoveredMs),
      downtimeMs: ending.downtimeMs,
      oldLeader: disturbance.oldLeader,
      newLeader: ending.leader,
      oldTerm: disturbance.oldTerm,
      newTerm: ending.term,
      termsUsed: ending.term === null ? null : ending.term - disturbance.oldTerm,
      splitTerms: outcomes.split,
      preemptedTerms: outcomes.preempted,
      refusedTerms: outcomes.refused,
      noQuorumTerms: outcomes.noQuorum,
      lostTerms: outcomes.lost,
      maxTimerLateMs: Math.max(timerLateMs, faultLateMs, stallMs),
      clean: timerLateMs <= setup.contaminationThresholdMs && faultLateMs <= setup.lateFaultMs && !hasWaited,
      outcome: ending.outcome,
      firstTermSplit: terms[0]?.outcome === 'split',
      engine: experiment.engine,
      kind: experiment.kind,
      // Copy each field by name: an object spread here would cost a fifth of a simulated election's run time.
      observedMs: columns.observedMs ?? null,
      spuriousElections: columns.spuriousElections ?? null,
      spuriousLateHeartbeat: columns.spuriousLateHeartbeat ?? null,
      spuriousLostDatagrams: columns.spuriousLostDatagrams ?? null,
      spuriousStall: columns.spuriousStall ?? null,
      spuriousPaused: columns.spuriousPaused ?? null,
      spuriousAsymmetricLink: columns.spuriousAsymmetricLink ?? null,
      termInflation: columns.termInflation ?? null,
      leaderDeposed: columns.leaderDeposed ?? null,
      clientDowntimeMs: columns.clientDowntimeMs ?? null,
      acknowledgedCommands: columns.acknowledgedCommands ?? null,
      commitMsCounts: columns.commitMsCounts ?? null,
      commitP50Ms: columns.commitP50Ms ?? null,
      commitP99Ms: columns.commitP99Ms ?? null,
      startedOver: context.startedOver ?? 0,
      host: null,
      skippedFaults: context.skipped?.length ? context.skipped.join(' ') : null,
      addedDelayMs: setup.measuresDelay ? observer.addedDelayMs(untilMs) : null,
      availability: columns.availability ?? null,
      shareWithoutCommits: columns.shareWithoutCommits ?? null,
    },
  };
}
