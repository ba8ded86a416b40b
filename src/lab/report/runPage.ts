import { rangeInWords } from '../../shared/basics/format';
import { section, text } from '../../shared/blocks/blocks';
import { runBlocks, violationBlocks } from '../../shared/blocks/runBlocks';
import { propertyTable } from '../../shared/blocks/safetyBlocks';
import { KIND_TRAITS, trialsInWords } from '../../shared/experiment/experimentKinds';
import { resultsOf } from '../../shared/safety/safetyReport';
import { assumptionsInWords } from '../../shared/settings/assumptions';
import { GLOSSARY } from './glossary';
import { headline } from './headline';
import { repeatSection } from './howToRepeat';
import { dayInWords, reportPage } from './reportPage';
import { cleanTrialsSection, downtimeSection, splitVotesSection, termsSection } from './resultSections';
import type { RunReport } from './runReport';
import { settingsSection } from './settingsSection';

export function runReportPage(report: RunReport): string {
  const { name, tags, note, damage, imported, file, summary, agreement, downtime } = report;
  const { experiment } = file;
  const { cluster, engine, kind } = experiment;
  const { observes, elects } = KIND_TRAITS[kind];
  const isSimulated = engine === 'simulation';
  const range = rangeInWords(cluster).replace(' ', '\u00a0');
  const assumed = assumptionsInWords(experiment, file.unknownSettings, summary);
  return reportPage({
    kicker: [
      isSimulated ? 'simulation' : 'measurement',
      `${imported === null ? '' : 'imported '}${dayInWords(file.startedAt)}`,
    ],
    title: name,
    about: [
      `${trialsInWords(kind, summary.trials)}${isSimulated ? ', in virtual time' : ''}. ${cluster.nodes} nodes, election timeout ${range}${assumed.map((words) => `, ${words}`).join('')}.`,
      damage?.words ?? null,
    ],
    tags,
    note,
    blocks: [
      violationBlocks(summary),
      headline(report),
      section(
        'Results',
        runBlocks({
          experiment,
          summary,
          agreement,
          caveats: report.caveats ?? {},
          intervals: downtime.intervals,
        }),
      ),
      summary.trials > 0 && [
        !observes && [downtimeSection(report), elects && splitVotesSection(report), termsSection(report)],
        cleanTrialsSection(report),
      ],
      summary.safety !== undefined &&
        section(
          'Safety',
          text('Checked from what nodes and clients reported.'),
          propertyTable(resultsOf(summary.safety), true),
        ),
      settingsSection(report),
      repeatSection(report),
      GLOSSARY,
    ],
    footer: `Made by Raft Lab ${file.versions.raftLab} from run ${file.runId}. The trials themselves are in its trials.csv.`,
  });
}
