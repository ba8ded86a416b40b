import type { PropertyResult } from './safetyReport';
import type { CheckedTrace } from './traceView';

/** Returns the property results to display. For a Jepsen history, which has no Raft events, only linearizability. */
export function shownResults({ results, isHistory }: CheckedTrace): readonly PropertyResult[] {
  return isHistory ? results.filter(({ property }) => property === 'linearizability') : results;
}
