import { contaminationThresholdMs, slowWriteMs } from '../../shared/cluster/contamination';
import type { ClusterSettings } from '../../shared/cluster/settings';
import { distributionLabel } from '../../shared/delays/distribution';
import { placesLabel } from '../../shared/delays/placesText';
import type { Experiment } from '../../shared/experiment/experiment';
import { settingsOf } from '../../shared/experiment/liveSettings';
import type { FaultHistory } from './faultHistory';

/** A trial's identity, and the run-level information needed to build its records. */
export interface TrialContext {
  readonly runId: string;
  /** The trial's 0-based number within its run. */
  readonly trial: number;
  /** Number of earlier attempts at this trial that were discarded. Defaults to 0. */
  readonly startedOver?: number;
  readonly setup: ExperimentSetup;
  /** The run's start time, on the same clock as node events. Times in trial records are relative to it. */
  readonly originMs: number;
  /** The trial's fault history. May be omitted if the only fault is the leader's crash. */
  readonly faults?: FaultHistory;
  /** Descriptions of the scheduled faults that were skipped, for the `skipped_faults` CSV column. */
  readonly skipped?: readonly string[];
  /** Returns the maximum lateness of the scheduled faults due by `untilMs`. If omitted, all faults were on time. */
  readonly faultLateMs?: (untilMs: number) => number;
}

/** Values derived once from an experiment and shared by the records of all its trials. */
export interface ExperimentSetup {
  readonly experiment: Experiment;
  readonly latencyLabel: string;
  readonly contaminationThresholdMs: number;
  readonly slowWriteMs: number;
  /** How late a scheduled fault may be in a clean trial, ms. */
  readonly lateFaultMs: number;
  /** Whether the nodes report the delays that the machine adds. */
  readonly measuresDelay: boolean;
}

/** Formats the latency setting for the CSV: `15`, or `0.2 a+a+b@a:b=70` for a cluster with sites. */
function latencyLabel({ latency, places }: ClusterSettings): string {
  return [distributionLabel(latency), ...(places ? [placesLabel(places)] : [])].join(' ');
}

/** @param absorbedMs timer lateness that the clocks of nodes in shared host processes compensate for, ms */
export function experimentSetup(experiment: Experiment, absorbedMs = 0): ExperimentSetup {
  const { engine, system } = experiment;
  const cluster = settingsOf(experiment);
  const measuresDelay = engine === 'processes' && system === undefined;
  return {
    experiment,
    latencyLabel: latencyLabel(cluster),
    // A simulation has no threshold, because its timers are late only on request. Nor have external systems, which do
    // not report timer lateness. Using Raft Lab's own timers instead would bias the clean trials, since a trial with a
    // second election has more chances of a late timer.
    contaminationThresholdMs: measuresDelay ? absorbedMs + contaminationThresholdMs(cluster) : Infinity,
    slowWriteMs: slowWriteMs(cluster),
    lateFaultMs: absorbedMs + slowWriteMs(cluster),
    measuresDelay,
  };
}
