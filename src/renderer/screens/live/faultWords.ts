import { inSeries } from '../../basics/format';
import { capitalised } from '../../../shared/basics/format';
import { nodeLetter } from '../../../shared/basics/ids';
import { shortName, type Site } from '../../widgets/ring/sites';

/**
 * Rephrases a fault list as a sentence, such as "E is down and A is isolated.", "Site london (B, E) is cut off." or
 * "Faults: partition AB / CDE."
 *
 * @param faults the output of `faultsInWords`
 */
export function faultsAsSentence(faults: string, sites: readonly Site[] = []): string {
  const states = [
    ...faults.matchAll(/\b(?:([A-Z](?:, [A-Z])*) (down|isolated)|partition ([A-Z]+) \/ ([A-Z]+))(?:, |$)/g),
  ];
  const clauses = states.map(([, letters = '', state, ...sides]) => {
    if (state === undefined) return cutOff(sites, sides);
    const nodes = letters.split(', ');
    const site = state === 'isolated' ? cutOff(sites, [nodes.join('')]) : null;
    return site ?? `${inSeries(nodes)} ${nodes.length === 1 ? 'is' : 'are'} ${state}`;
  });
  const known = clauses.filter((clause) => clause !== null);
  const isComplete = known.length === clauses.length && states.map(([whole]) => whole).join('') === faults;
  return isComplete ? `${capitalised(inSeries(known))}.` : `Faults: ${faults}.`;
}

/** Returns a clause that names the smallest site whose nodes are exactly one of `sides`, such as "BE", or else null. */
function cutOff(sites: readonly Site[], sides: readonly string[]): string | null {
  const [site] = sites
    .filter(({ nodes }) => sides.includes(nodes.map(nodeLetter).join('')))
    .toSorted((a, b) => a.nodes.length - b.nodes.length);
  if (site === undefined) return null;
  return `site ${shortName(site.name)} (${site.nodes.map(nodeLetter).join(', ')}) is cut off`;
}
