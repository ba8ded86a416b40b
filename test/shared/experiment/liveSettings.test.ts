// @module-tag slow
import { join } from 'node:path';
import ts from 'typescript';
import { expect, it } from 'vitest';

const ROOT = join(import.meta.dirname, '../../..');
const HEAD = `
  import type { ClusterSettings, CommonSettings } from './src/shared/cluster/settings';
  import type { Experiment } from './src/shared/experiment/experiment';
  import { asExperimentFields, settingsOf } from './src/shared/experiment/liveSettings';
  import type { Sweep } from './src/shared/sweep/sweep';
  declare const experiment: Experiment, settings: ClusterSettings, sweep: Sweep;
`;

/** Returns the lines that have a type error. The test runner itself checks no types. */
function refusedAmong(lines: readonly string[]): string[] {
  const path = join(ROOT, 'probe.ts').replaceAll('\\', '/');
  const text = HEAD + lines.join('\n');
  const { config } = ts.readConfigFile(join(ROOT, 'tsconfig.json'), (name) => ts.sys.readFile(name));
  const options = { ...ts.convertCompilerOptionsFromJson(config.compilerOptions, ROOT).options, types: [] };
  const probe = ts.createSourceFile(path, text, ts.ScriptTarget.Latest);
  const host = ts.createCompilerHost(options);
  const program = ts.createProgram([path], options, {
    ...host,
    getSourceFile: (name, ...rest) => (name === path ? probe : host.getSourceFile(name, ...rest)),
  });
  return program
    .getSemanticDiagnostics(probe)
    .map(({ start = 0 }) => text.split('\n')[probe.getLineAndCharacterOfPosition(start).line] ?? '');
}

it('the compiler refuses to mix an experiment’s cluster with settings that hold ranges per node', () => {
  const mistakes = [
    'const a: ClusterSettings = experiment.cluster;',
    'const b: ClusterSettings = { ...experiment.cluster, loss: 0 };',
    'const c: ClusterSettings = sweep.base.cluster;',
    'const d: Experiment = { ...experiment, cluster: settings };',
  ];
  const conversions = [
    'const e: ClusterSettings = settingsOf(experiment);',
    'const f: Experiment = { ...experiment, ...asExperimentFields(settings) };',
    'const g: CommonSettings[] = [experiment.cluster, settings];',
  ];
  expect(refusedAmong([...mistakes, ...conversions])).toEqual(mistakes);
});
