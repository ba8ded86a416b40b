import { asRun } from '../../../shared/experiment/chargedWrites';
import { knownStart, type RunInfo } from '../../../shared/results/runs/run';
import { givenNameOf } from '../../../shared/results/runs/title';
import type { SweepInfo } from '../../../shared/sweep/sweepData';

/** This file gives stored results their released form in `--json`, in which `durability` is the one that ran. */

/** Generated titles keep the older word "delay" for latency, as scripts may match it. */
export function runForJson<Run extends Pick<RunInfo, 'name' | 'experiment'>>(run: Run): Run {
  const name = givenNameOf(run) ?? run.name.replace(', latency ', ', delay ');
  return { ...run, name, experiment: asRun(run.experiment) };
}

export function listedRunForJson(info: RunInfo): object {
  return { ...runForJson(info), startedAt: knownStart(info) };
}

export function sweepForJson(info: SweepInfo): SweepInfo {
  return { ...info, sweep: { ...info.sweep, base: asRun(info.sweep.base) } };
}
