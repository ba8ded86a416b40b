import type { Experiment } from '../experiment/experiment';
import type { CommonSettings } from '../cluster/settings';

/** An experiment's kind of trial, with the parameters that the kind uses. */
interface Task extends Pick<Experiment, 'kind'> {
  readonly crash?: Experiment['crash'];
  readonly outageMs?: number;
  readonly observeMs?: number;
}

/** Returns the label of an experiment's measuring method. Trials of different methods are never pooled. */
export function methodOf(
  {
    crash,
    fast,
    cluster,
    concurrency,
  }: Pick<Experiment, 'crash' | 'fast' | 'concurrency'> & { cluster: CommonSettings },
  flush = true,
): string {
  if (fast !== true) return concurrency === 1 ? crash : `${crash}, parallel clusters`;
  return flush && cluster.durability === 'fsync' ? 'fast, flushed' : 'fast, no flush';
}

export function taskOf({ kind, crash, outageMs, observeMs }: Experiment): Task {
  return {
    kind,
    ...(kind === 'leader-crash' && { crash }),
    ...(outageMs !== null && { outageMs }),
    ...(observeMs !== null && { observeMs }),
  };
}
