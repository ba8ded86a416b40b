import { durabilityOf } from '../experiment/chargedWrites';
import type { Experiment } from '../experiment/experiment';
import type { CommonSettings } from '../cluster/settings';

/** An experiment's kind of trial, with the parameters that the kind uses. */
interface Task extends Pick<Experiment, 'kind'> {
  readonly failure?: Experiment['failure'];
  readonly crash?: Experiment['crash'];
  readonly outageMs?: number;
  readonly observeMs?: number;
}

/** Returns the label of an experiment's measuring method. Trials of different methods are never pooled. */
export function methodOf(
  experiment: Pick<Experiment, 'crash' | 'fast' | 'flush' | 'concurrency'> & { cluster: CommonSettings },
): string {
  const { crash, fast, concurrency } = experiment;
  if (fast !== true) return concurrency === 1 ? crash : `${crash}, parallel clusters`;
  return durabilityOf(experiment) === 'fsync' ? 'fast, flushed' : 'fast, no flush';
}

export function taskOf({ kind, failure, crash, outageMs, observeMs }: Experiment): Task {
  return {
    kind,
    ...(failure !== undefined && { failure }),
    ...(kind === 'leader-crash' && { crash }),
    ...(outageMs !== null && { outageMs }),
    ...(observeMs !== null && { observeMs }),
  };
}
