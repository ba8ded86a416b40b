import { inSeries } from '../basics/format';
import type { TraitKey } from '../cluster/traits';
import type { CauseName } from './causes';
import { ruledOutInWords } from './unstatedTraits';

/** The inputs that need absurd timeouts, or for which no range works. */
export interface FirstFix {
  /** The inputs to fix, the most important first. */
  readonly causes: readonly [CauseName, ...CauseName[]];
  /** The unstated traits without which the inputs need no fix. */
  readonly traits: readonly TraitKey[];
}

export function firstFixInWords({ causes, traits }: FirstFix): string {
  const instead = traits.length === 0 ? '' : `, or state that your nodes run ${ruledOutInWords(traits)}`;
  return `Fix the ${inSeries(causes, 'and the')} first${instead}`;
}
