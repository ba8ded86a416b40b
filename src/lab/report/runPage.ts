import { KIND_TRAITS, trialsInWords } from '../../shared/experiment/experimentKinds';
import { remarksOnRun } from '../../shared/predict/machineRemarks';
import { skippedFaultsInWords } from '../../shared/experiment/skippedFaults';
import { headline } from './headline';
import { settingsSection } from './settingsSection';
import {
  cleanTrialsSection,
  downtimeSection,
  furtherMetricsSection,
  splitVotesSection,
  termsSection,
} from './resultSections';
import { htmlPage } from './htmlPage';
import { html, type Markup } from './markup';
import { glossary } from './glossary';
import { repeatSection } from './howToRepeat';
import type { RunReport } from './runReport';
import { labelsOf } from './labels';
import { safetySection } from './safetySection';

/** The report of one run as a page that needs nothing else: for a browser without a network, or for paper. */
export function runReportPage(report: RunReport): string {
  const { name, file, summary } = report;
  const { experiment } = file;
  const { observes, elects } = KIND_TRAITS[experiment.kind];
  const timed = summary.trials > 0 && !observes;
  return htmlPage(
    name,
    html`${head(report)} ${headline(report)} ${settingsSection(report)}
      ${timed ? [downtimeSection(report), elects ? splitVotesSection(report) : null, termsSection(report)] : null}
      ${furtherMetricsSection(report)} ${summary.trials > 0 ? cleanTrialsSection(report) : null}
      ${safetySection(report)} ${repeatSection(report)} ${glossary()}
      <footer>
        Made by Raft Lab ${file.versions.raftLab} from run ${file.runId}. The trials themselves are in its
        trials.csv.
      </footer>`,
  );
}

function head({ name, tags, note, damage, file, imported, summary }: RunReport): Markup {
  const { cluster: c, engine, kind } = file.experiment;
  const day = new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeZone: 'UTC' });
  return html`<header>
    <p class="kicker">
      Raft Lab · ${engine === 'simulation' ? 'simulation' : 'measurement'} ·
      ${imported === null ? '' : 'imported '}${day.format(new Date(file.startedAt))}
    </p>
    <h1>${name}</h1>
    <p class="about">
      ${trialsInWords(kind, summary.trials)}${engine === 'simulation' ? ', in virtual time' : ''}. ${c.nodes}
      nodes, election timeout ${`${c.electionTimeoutMinMs}–${c.electionTimeoutMaxMs}\u00a0ms`}.
    </p>
    ${damage === null ? null : html`<p class="about">${damage.words}</p>`}
    ${[...skippedFaultsInWords(summary), ...remarksOnRun(file.experiment, summary)].map((sentence) => html`<p class="about">${sentence}</p>`)}
    ${labelsOf({ tags, note })}
  </header>`;
}
