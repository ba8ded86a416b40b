import { count, UNKNOWN } from '../../shared/basics/format';
import type { Experiment } from '../../shared/experiment/experiment';
import { KIND_WORDS } from '../../shared/experiment/experimentKinds';
import { precisionInWords } from '../../shared/experiment/precision';
import { SYSTEMS } from '../../shared/systems';
import { describeSettings, unknownSettingsInWords } from '../../shared/settings/describe';
import { html, type Markup } from './markup';
import type { RunReport } from './runReport';
import { table } from './table';

/** Every setting with its unit, and what it is in plain words. */
export function settingsSection(report: RunReport): Markup {
  const { experiment, unknownSettings } = report.file;
  return html`<section>
    <h2>Settings</h2>
    <p>
      ${KIND_WORDS[experiment.kind].about} ${serversInWords(report.file)}
      ${unknownSettingsInWords(unknownSettings)}
    </p>
    ${table({
      kind: 'words',
      head: ['Setting', 'Value', 'Description'],
      rows: [
        ...describeSettings(experiment, 'full', unknownSettings).map(({ label, value, about }) => [
          label,
          value ?? UNKNOWN,
          about,
        ]),
        trialsRow(experiment, report.summary.trials),
      ],
    })}
  </section>`;
}

function serversInWords({
  experiment: { engine, system },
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
    : 'The servers were real processes on one machine, communicating over UDP on loopback; their transport adds the link delays.';
}

function trialsRow({ trials, precision }: Experiment, done: number): string[] {
  if (precision !== null) {
    const about = `Until ${precisionInWords(precision)} is reached; at most ${count(trials)}, at least ${count(precision.minTrials)}.`;
    return ['Trials', count(done), about];
  }
  return done === trials
    ? ['Trials', count(trials), 'All planned trials were run.']
    : ['Trials', `${count(done)} of ${count(trials)}`, 'The run was stopped early.'];
}
