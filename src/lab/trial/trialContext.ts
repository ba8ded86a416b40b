import { contaminationThresholdMs, slowWriteMs } from '../../shared/cluster/contamination';
import type { ClusterSettings } from '../../shared/cluster/settings';
import { distributionLabel } from '../../shared/delays/distribution';
import { formatPlaces } from '../../shared/delays/placesText';
import type { Experiment } from '../../shared/experiment/experiment';
import type { FaultHistory } from './faultHistory';

/** A trial's run and number, and what its records need. */
export interface TrialContext {
  readonly runId: string;
  /** Counted from 0. */
  readonly trial: number;
  /** Attempts at this trial that were given up; absent: none. */
  readonly startedOver?: number;
  readonly setup: ExperimentSetup;
  /** The run's start on the facts' axis. Times in records count from here. */
  readonly originMs: number;
  /** Absent: the trial has no fault but its leader's crash. */
  readonly faults?: FaultHistory;
  /** The entries of `skipped_faults`; absent: none. */
  readonly skipped?: readonly string[];
  /** The greatest lateness of a scheduled fault that was due by `untilMs`; absent: all were on time. */
  readonly faultLateMs?: (untilMs: number) => number;
}

/** What the records of all trials of an experiment share, calculated once. */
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

/** `15`; with places `0.2 a+a+b@a:b=70`. */
function latencyLabel({ latency, places }: ClusterSettings): string {
  return [distributionLabel(latency), ...(places ? [formatPlaces(places)] : [])].join(' ');
}

/** @param absorbedMs of hosted nodes: see `Hosting` */
export function experimentSetup(experiment: Experiment, absorbedMs = 0): ExperimentSetup {
  const { cluster, engine, system } = experiment;
  return {
    experiment,
    latencyLabel: latencyLabel(cluster),
    // Members of other systems do not tell how late their timers are. The lab's own are no measure: a second election
    // gives them more chances to be late, and the trials left would have too few.
    contaminationThresholdMs:
      system === undefined ? absorbedMs + contaminationThresholdMs(cluster) : Infinity,
    slowWriteMs: slowWriteMs(cluster),
    lateFaultMs: absorbedMs + slowWriteMs(cluster),
    measuresDelay: engine === 'processes' && system === undefined,
  };
}
