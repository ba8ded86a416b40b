import type { PropertyResult } from './safetyReport';
import type { CheckedTrace } from './traceView';

/** The rows of a trace's table. Raft's properties are left out for a Jepsen history, which cannot show them. */
export function shownResults({ results, isHistory }: CheckedTrace): readonly PropertyResult[] {
  return isHistory ? results.filter(({ property }) => property === 'linearizability') : results;
}
