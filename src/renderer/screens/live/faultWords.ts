import { duration, inSeries, interval, rangeInWords } from '../../basics/format';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { KIND_WORDS, type ExperimentKind } from '../../../shared/experiment/experimentKinds';
import type { Answer } from '../../state/subject/answerStore';

/**
 * Rephrases a fault list as a sentence, such as "E is down and A is isolated." or "Faults: partition AB / CDE."
 *
 * @param faults the output of `faultsInWords`
 */
export function faultsAsSentence(faults: string): string {
  const states = [...faults.matchAll(/\b([A-Z](?:, [A-Z])*) (down|isolated)(?:, |$)/g)];
  if (states.map(([whole]) => whole).join('') !== faults) return `Faults: ${faults}.`;
  const clauses = states.map(([, letters = '', state = '']) => {
    const nodes = letters.split(', ');
    return `${inSeries(nodes)} ${nodes.length === 1 ? 'is' : 'are'} ${state}`;
  });
  return `${inSeries(clauses)}.`;
}

/** Says what a further failure costs a cluster with faults. */
export function costInWords(kind: ExperimentKind, settings: ClusterSettings, answer: Answer): string {
  const { source, rate, splitVotes, p99Ms } = answer;
  const occasion = kind === 'leader-crash' ? 'If the leader fails now' : KIND_WORDS[kind].title;
  const p99 = p99Ms === null ? '' : `, p99 ${duration(p99Ms)}`;
  const bounds = source === 'predicted' ? '' : ` (${interval(splitVotes)})`;
  return `${occasion}: ${rate}${bounds} split votes${p99} at ${rangeInWords(settings)} (${source}).`;
}
