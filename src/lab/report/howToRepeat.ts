import { machineFacts } from '../../shared/delays/machineDelays';
import { megabytes } from '../../shared/basics/format';
import { hasUnknownSettings } from '../../shared/results/runs/run';
import { formatJson } from '../runs/jsonFile';
import type { ExperimentFile } from '../runs/runFiles';
import { measureWords, shellLine } from './measureCommand';
import { html, type Content, type Markup } from './markup';
import type { RunReport } from './runReport';
import { table } from './table';

/** What it takes to do it again, and what it was done on. */
export function repeatSection(report: RunReport): Markup {
  const { file, imported } = report;
  const { experiment } = file;
  const fileName = `${file.runId}-experiment.json`;
  const words = measureWords(experiment);
  const command = [`raft-lab run ${fileName}`];
  if (words !== null) command.push('', '# or, without the file:', shellLine(words));
  return html`<section>
    <h2>How to reproduce</h2>
    <p>Save the experiment below as <code>${fileName}</code>, and run it${whatComes(report)}.</p>
    <pre class="command">${command.join('\n')}</pre>
    <details open>
      <summary>The experiment, including all defaults</summary>
      <pre>${withShortLines(formatJson(experiment))}</pre>
    </details>
    ${table({
      kind: 'words',
      caption: imported === null ? 'Environment' : 'Origin',
      head: ['', ''],
      rows:
        imported === null
          ? ranOn(report)
          : [
              ['Run', html`<code>${imported.runId}</code>`],
              ['File', imported.fileName],
              ['Imported', utc(file.startedAt)],
            ],
    })}
  </section>`;
}

/** What one may expect of trials that are run again. */
function whatComes(report: RunReport): string {
  const { experiment, versions } = report.file;
  if (hasUnknownSettings(report.file)) {
    return '. Its trials CSV does not have all settings. The missing ones have their defaults here, so results may differ';
  }
  if (experiment.engine !== 'simulation')
    return '. Crashes occur at the same times, but real processes never behave exactly alike';
  const isVersionKnown = report.imported === null && report.damage?.settings !== 'rebuilt';
  return isVersionKnown
    ? sameToTheByte(versions)
    : ': the version of Raft Lab that simulated it gives the same trials';
}

/** Of simulations. Another version may simulate something better, and then differently. */
export function sameToTheByte({ raftLab }: ExperimentFile['versions']): string {
  return `: with Raft Lab ${raftLab}, the trials will be byte-for-byte identical`;
}

function ranOn({ file, summary, damage }: RunReport): (readonly [what: string, value: Content])[] {
  if (damage !== null && damage.settings !== 'whole') return [['Run', html`<code>${file.runId}</code>`]];
  const { host, versions } = file;
  const machine = summary.machine ?? { roundTripMs: null, persistMs: null };
  return [
    ['Run', html`<code>${file.runId}</code>`],
    ['Started', utc(file.startedAt)],
    ['Raft Lab, Node.js', `${versions.raftLab}, ${versions.node}`],
    ...(versions.system === undefined ? [] : [['Measured system', versions.system] as const]),
    ['Operating system', `${host.platform} ${host.release}, ${host.arch}`],
    ['CPU', `${host.cpu}, ${host.cores} logical ${host.cores === 1 ? 'core' : 'cores'}`],
    ['Memory', megabytes(host.memoryBytes)],
    ...machineFacts(machine).map(([what, ms]): [string, string] => [`Machine: ${what}`, measured(ms)]),
    ['Seed', file.seed],
  ];
}

function utc(iso: string): string {
  return `${iso.replace('T', ' ').replace(/(\.\d+)?Z$/, '')} UTC`;
}

/** Objects and lists that hold no others take one line, where they fit. */
export function withShortLines(json: string): string {
  return json.replaceAll(/[{[]\n[^{}[\]]*[}\]]/g, (inner) => {
    const line = inner.replaceAll(/\s*\n\s*/g, ' ');
    return line.length <= 72 ? line : inner;
  });
}

function measured(ms: number): string {
  return `${Number(ms.toPrecision(3))} ms, median during the run`;
}
