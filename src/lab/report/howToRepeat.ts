import { machineFacts } from '../../shared/delays/machineDelays';
import { megabytes, UNKNOWN } from '../../shared/basics/format';
import { code, facts, section, text, type Block } from '../../shared/blocks/blocks';
import { hasUnknownSettings, startOfImport } from '../../shared/results/runs/run';
import { formatJson } from '../runs/jsonFile';
import type { ExperimentFile } from '../runs/runFiles';
import { measureWords, pathArgument, shellLine } from './measureCommand';
import type { RunReport } from './runReport';

export function repeatSection(report: RunReport): Block | null {
  const { file, imported } = report;
  const { experiment } = file;
  const fileName = `${file.runId}-experiment.json`;
  const start = imported && startOfImport(imported);
  const words = measureWords(experiment);
  const command = [shellLine(['raft-lab', 'run', pathArgument(fileName)])];
  if (words !== null) command.push('', '# or, without the file:', shellLine(words));
  return section(
    'How to reproduce',
    text(`Save the experiment below as ${fileName}, and run it${whatComes(report)}.`),
    code(command.join('\n')),
    code(withShortLines(formatJson(experiment)), 'The experiment, including all defaults'),
    imported === null
      ? section('Environment', facts(ranOn(report)))
      : section(
          'Origin',
          facts([
            ['Run', imported.runId],
            ['File', imported.fileName],
            ['Started', start === null ? UNKNOWN : utc(start)],
            ['Imported', utc(file.startedAt)],
          ]),
        ),
  );
}

/** Returns the end of a sentence that states how closely a rerun will match this run. */
function whatComes(report: RunReport): string {
  const { experiment, versions } = report.file;
  if (hasUnknownSettings(report.file)) {
    return '. Its trials CSV does not have all settings. The missing ones have their defaults here, so results may differ';
  }
  if (report.file.thinned)
    return '. Its measured delays come from a thinned copy, so results may differ slightly';
  if (experiment.engine !== 'simulation')
    return '. Crashes occur at the same times, but real processes never behave exactly alike';
  const isVersionKnown = report.imported === null && report.damage?.settings !== 'rebuilt';
  return isVersionKnown
    ? sameToTheByte(versions)
    : ': the version of Raft Lab that simulated it gives the same trials';
}

/** Returns a clause promising identical simulated trials. It names the version, as others may simulate differently. */
export function sameToTheByte({ raftLab }: ExperimentFile['versions']): string {
  return `: with Raft Lab ${raftLab}, the trials will be byte-for-byte identical`;
}

function ranOn({ file, summary, damage }: RunReport): (readonly [what: string, value: string])[] {
  if (damage !== null && damage.settings !== 'whole') return [['Run', file.runId]];
  const { host, versions } = file;
  const machine = summary.machine ?? { roundTripMs: null, persistMs: null };
  return [
    ['Run', file.runId],
    ['Started', utc(file.startedAt)],
    ['Raft Lab, Node.js', `${versions.raftLab}, ${versions.node}`],
    ...(versions.system === undefined ? [] : [['Measured system', versions.system] as const]),
    ['Operating system', `${host.platform} ${host.release}, ${host.arch}`],
    ['CPU', `${host.cpu}, ${host.cores} logical ${host.cores === 1 ? 'core' : 'cores'}`],
    ['Memory', megabytes(host.memoryBytes)],
    ...machineFacts(machine).map(([what, ms]): [string, string] => [`Machine: ${what}`, measured(ms)]),
    ['Seed', String(file.seed)],
  ];
}

function utc(iso: string): string {
  return `${iso.replace('T', ' ').replace(/(\.\d+)?Z$/, '')} UTC`;
}

/** Collapses each innermost object or array of formatted JSON onto one line, if it fits in 72 characters. */
export function withShortLines(json: string): string {
  return json.replaceAll(/[{[]\n[^{}[\]]*[}\]]/g, (inner) => {
    const line = inner.replaceAll(/\s*\n\s*/g, ' ');
    return line.length <= 72 ? line : inner;
  });
}

function measured(ms: number): string {
  return `${Number(ms.toPrecision(3))} ms, median during the run`;
}
