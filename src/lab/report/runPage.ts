import { section, text } from '../../shared/blocks/blocks';
import { reportedRunBlocks, violationBlocks } from '../../shared/blocks/runBlocks';
import { propertyTable } from '../../shared/blocks/safetyBlocks';
import { KIND_TRAITS, trialsInWords } from '../../shared/experiment/experimentKinds';
import { resultsOf } from '../../shared/safety/safetyReport';
import { assumptionsInWords } from '../../shared/settings/assumptions';
import { knownStart } from '../../shared/results/runs/run';
import { givenNameOf } from '../../shared/results/runs/title';
import { sharedBesidesAssumptions } from '../../shared/results/naming';
import { GLOSSARY } from '../../shared/report/glossary';
import { headline } from './headline';
import { repeatSection } from './howToRepeat';
import { dayInWords, reportPage } from '../../shared/report/reportPage';
import { cleanTrialsSection, downtimeBlocks, splitVotesSection, termsSection } from './resultSections';
import type { RunReport } from './runReport';
import { settingsSection } from './settingsSection';

export function runReportPage(report: RunReport): string {
  const { name, tags, note, damage, imported, file, summary, agreement, downtime } = report;
  const { experiment } = file;
  const { engine, kind } = experiment;
  const { observes, elects } = KIND_TRAITS[kind];
  const isSimulated = engine === 'simulation';
  const inTitle = givenNameOf({ name, experiment }) === null ? name.split(', ') : [];
  const settings = [
    ...sharedBesidesAssumptions([file], ['kind']).filter((phrase) => !inTitle.includes(phrase)),
    ...assumptionsInWords(experiment, file.unknownSettings, summary),
  ];
  const start = knownStart({ startedAt: file.startedAt, imported });
  const { caveats = {} } = report;
  const { opening, rest } = reportedRunBlocks({
    experiment,
    summary,
    agreement,
    caveats,
    intervals: downtime.intervals,
  });
  return reportPage({
    kicker: [
      isSimulated ? 'simulation' : 'measurement',
      start === null ? `imported ${dayInWords(file.startedAt)}` : dayInWords(start),
    ],
    title: name,
    about: [
      `${trialsInWords(kind, summary.trials)}${isSimulated ? ', in virtual time' : ''}: ${settings.join(', ')}.`,
      damage?.words ?? null,
    ],
    tags,
    note,
    blocks: [
      violationBlocks(summary),
      headline(report),
      opening,
      summary.trials > 0 && !observes && downtimeBlocks(report),
      section('Results', rest),
      summary.trials > 0 && [
        !observes && [elects && splitVotesSection(report), termsSection(report)],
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
