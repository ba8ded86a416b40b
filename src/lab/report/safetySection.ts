import { resultsOf, runSafetyInWords, VERDICT_WORDS } from '../../shared/safety/safetyReport';
import { PROPERTIES } from '../../shared/safety/violation';
import { plural } from '../../shared/basics/format';
import { html, type Markup } from './markup';
import type { RunReport } from './runReport';
import { table } from './table';

/** Whether the nodes kept Raft's promises; null for simulations, and for runs from before nodes were checked. */
export function safetySection({ summary: { safety } }: Pick<RunReport, 'summary'>): Markup | null {
  if (safety === undefined) return null;
  return html`<section>
    <h2>Safety</h2>
    <p>Checked from what nodes and clients reported: ${runSafetyInWords(safety)}.</p>
    ${table({
      kind: 'words',
      caption: 'Raft’s guarantees and what was checked',
      head: ['Property', 'Verdict', 'Checked'],
      rows: resultsOf(safety).map(({ property, verdict, checked }) => [
        PROPERTIES[property].name,
        VERDICT_WORDS[verdict],
        plural(checked, ...PROPERTIES[property].checked),
      ]),
    })}
  </section>`;
}
