import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { raftLab } from '../../main/cli/raftLab';

const WIDTH = 100;

function shortened(value, folder: string, key = '') {
  if (Array.isArray(value)) return value.slice(0, 1).map((item) => shortened(item, folder));
  if (typeof value === 'number') return Number.isInteger(value) ? value : Number(value.toPrecision(4));
  if (typeof value === 'string') {
    const text = value
      .replace(folder, '.')
      .replaceAll(/(?<=^\.\S*)\\/g, '/')
      .replace(/\d{4}-\d\d-\d\dT\d\d-\d\d-\d\dZ/, '2026-11-21T07-56-12Z');
    if (key === 'startedAt') return '2026-11-21T07:56:12.000Z';
    if (key === 'machine') return 'Apple M2, 8 cores, darwin arm64';
    if (key === 'labVersion') return '0.7.0';
    return text.length > 70 ? `${text.slice(0, 69)}…` : text;
  }
  if (value === null || typeof value !== 'object') return value;
  // The advice has the same keys for every system.
  const entries = Object.entries(value).slice(0, key === 'systems' ? 1 : undefined);
  return Object.fromEntries(entries.map(([name, inner]) => [name, shortened(inner, folder, name)]));
}

/** JSON with each value on one line if it fits. */
function compact(value, indent = ''): string {
  const line = JSON.stringify(value, null, 1).replaceAll(/\n */g, ' ');
  if (value === null || typeof value !== 'object' || indent.length + line.length <= WIDTH) return line;
  const inner = `${indent}  `;
  if (Array.isArray(value)) return `[${compact(value[0], indent)}]`;
  const fields = Object.entries(value).map(([key, field]) => `${inner}"${key}": ${compact(field, inner)}`);
  return `{\n${fields.join(',\n')}\n${indent}}`;
}

/** The `--json` output of each command that needs no other program, by command. `folder` holds `runs`. */
export async function jsonSamples(folder: string): Promise<Map<string, string>> {
  const samples = new Map<string, string>();
  const sample = async (line: string, ...more: string[]) => {
    const { out, err } = await raftLab(line, ...more, '--json');
    if (out === '') throw new Error(`${line}: ${err}`);
    const printed = JSON.parse(out);
    samples.set(line.split(' ')[0]!, compact(shortened(printed, folder)));
    return printed;
  };
  const file = (name: string, text: string) => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const simulated = '--engine simulation --concurrency 1 --trials 200';
  const narrow = (await sample(`measure ${simulated} --latency 15 --name narrow`)).runFolder;
  await sample('runs');
  const experiment =
    'name: wide\nengine: simulation\nconcurrency: 1\ncluster: { electionTimeout: 150-900, latency: 15 }\n';
  const wide = (await sample('run', file('wide.yaml', experiment))).runFolder;
  await sample('compare', narrow, wide);
  await sample('label --tags lan', narrow);
  await sample('import --runs', join(folder, 'imported'), join(narrow, 'trials.csv'));
  await sample(`sweep ${simulated} --vary latency=5,15`);
  await sample('sweeps');
  await sample('predict --latency 15 --trials 1000');
  await sample('advise --for etcd --nodes 3 --elections-per-day 12');
  const incident = 'test/fixtures/diagnose/incidents/etcd/etcd-17';
  await sample(
    'diagnose',
    ...readdirSync(incident)
      .filter((name) => name.endsWith('.log'))
      .map((name) => join(incident, name)),
  );
  const [, trace] = /```jsonl\n(.*?)```/s.exec(readFileSync('docs/traces.md', 'utf8'))!;
  await sample('check', file('trace.jsonl', trace!));
  await sample('scenario scenarios/election.yaml --engine simulation');
  await sample('reproduce fig16 --lines 150-300 --trials 100 --concurrency 1');
  return samples;
}
