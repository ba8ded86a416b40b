import { plural } from '../basics/format';
import { VERDICT_WORDS, type PropertyResult, type SafetyVerdict } from '../safety/safetyReport';
import { PROPERTIES } from '../safety/violation';
import { table, type Table, type Tone } from './blocks';

const TONES: Readonly<Record<SafetyVerdict, Tone>> = {
  holds: 'good',
  violated: 'bad',
  tooLong: 'warn',
  unchecked: 'soft',
};

/** Builds a table of safety properties and verdicts. @param isExplained adds a column with each property's guarantee */
export function propertyTable(results: readonly PropertyResult[], isExplained: boolean): Table {
  return table(
    ['Property', 'Verdict', 'Checked', ...(isExplained ? ['Guarantee'] : [])],
    results.map(({ property, verdict, checked }) => [
      PROPERTIES[property].name,
      { text: VERDICT_WORDS[verdict], tone: TONES[verdict] },
      { text: plural(checked, ...PROPERTIES[property].checked), tone: 'soft' },
      ...(isExplained ? [PROPERTIES[property].says] : []),
    ]),
  );
}
