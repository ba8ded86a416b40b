import { count, UNKNOWN } from '../../shared/basics/format';
import { section, table, text, type Block } from '../../shared/blocks/blocks';
import type { Experiment } from '../../shared/experiment/experiment';
import { KIND_WORDS } from '../../shared/experiment/experimentKinds';
import { precisionInWords } from '../../shared/experiment/precision';
import { inexactSettingsInWords } from '../../shared/results/runs/inexactSettings';
import { hasUnknownSettings } from '../../shared/results/runs/run';
import { plannedTrials } from '../../shared/results/stopRule';
import { SYSTEMS } from '../../shared/systems';
import { describeSettings } from '../../shared/settings/describe';
import type { RunReport } from './runReport';
import { FAILURES } from '../../shared/cluster/failures';

export function settingsSection(report: RunReport): Block | null {
  const { experiment, unknownSettings } = report.file;
  const rows = [
    ...describeSettings(experiment, 'full', unknownSettings).map(
      ({ label, value, about }) => [label, value ?? UNKNOWN, about] as const,
    ),
    hasUnknownSettings(report.file)
      ? (['Trials', count(report.summary.trials), 'The CSV does not say how many were planned.'] as const)
      : trialsRow(experiment, report.summary.trials),
  ];
  return section(
    'Settings',
    text([
      `${(experiment.failure ? FAILURES[experiment.failure] : KIND_WORDS[experiment.kind]).about} ${serversInWords(report.file)}`,
      inexactSettingsInWords([report.file]),
    ]),
    table(
      ['Setting', 'Value', 'Description'],
      rows.map(([name, value, about]) => [name, value, { text: about, tone: 'soft' }]),
    ),
  );
}

function serversInWords({
  experiment: { engine, system, cluster },
  versions,
  unknownSettings,
}: RunReport['file']): string {
  if (engine === 'simulation') {
    return 'The cluster was simulated: the same Raft core in virtual time, on an ideal machine apart from the settings below.';
  }
  if (system !== undefined) {
    return `The servers were processes of ${versions.system ?? SYSTEMS[system].name} on one machine, communicating over TCP on loopback through relays that add the link delays.`;
  }
  return unknownSettings?.includes('system')
    ? 'The servers were real processes on one machine.'
    : `The servers were real processes on one machine, communicating over UDP on loopback; their transport adds the link delays${cluster.transport === 'tcp' ? ', and orders and resends messages as TCP does' : ''}.`;
}

function trialsRow({ trials, precision }: Experiment, done: number): [string, string, string] {
  if (precision !== null) {
    const about = `Until ${precisionInWords(precision)} is reached; at most ${count(trials)}, at least ${count(precision.minTrials)}.`;
    return ['Trials', count(done), about];
  }
  if (done < trials && plannedTrials({ trials, precision }) === null)
    return ['Trials', count(done), `Until the run was decided or stopped; at most ${count(trials)}.`];
  return done === trials
    ? ['Trials', count(trials), 'All planned trials were run.']
    : ['Trials', `${count(done)} of ${count(trials)}`, 'The run was stopped early.'];
}
