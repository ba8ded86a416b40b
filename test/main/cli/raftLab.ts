import { stripVTControlCharacters } from 'node:util';
import { vi } from 'vitest';
import type { Flags, Values } from '../../../src/terminal/commandLine/flag';
import { readWords } from '../../../src/terminal/commandLine/words';
import { CLUSTER_FLAGS } from '../../../src/terminal/flags/cluster';
import { clusterOf, EXPERIMENT_FLAGS, experimentOf } from '../../../src/terminal/flags/experiment';
import { SWEEP_FLAGS, sweepOf } from '../../../src/terminal/flags/sweep';
import { runCli } from '../../../src/main/cli/main';
import type { ClusterSettings } from '../../../src/shared/cluster/settings';
import type { Experiment } from '../../../src/shared/experiment/experiment';
import type { Sweep } from '../../../src/shared/sweep/sweep';

/** No test here starts nodes or serves the window. */
const CONTEXT = {
  nodeEntry: '/nowhere/node.cjs',
  launcherEntry: '/nowhere/app.mjs',
  rendererFolder: '/nowhere',
  scenariosFolder: 'scenarios',
};

export interface Said {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

/** The words of a line, and those of `more`, which may have spaces in them. */
export function wordsOf(line: string, ...more: string[]): string[] {
  return [...line.split(' ').filter((word) => word !== ''), ...more];
}

/** Runs a command line, as `raft-lab LINE` does, and takes down what it says, without colours. */
export async function raftLab(line: string, ...more: string[]): Promise<Said> {
  let out = '';
  let err = '';
  const writeOut = vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
    out += stripVTControlCharacters(String(text));
    return true;
  });
  const writeErr = vi.spyOn(process.stderr, 'write').mockImplementation((text) => {
    err += stripVTControlCharacters(String(text));
    return true;
  });
  try {
    return { code: await runCli(wordsOf(line, ...more), CONTEXT), out, err };
  } finally {
    writeOut.mockRestore();
    writeErr.mockRestore();
  }
}

function read<Of extends Flags>(flags: Of, words: readonly string[]): Values<Of> {
  return readWords('this', flags, words).values;
}

/** What the flags say of a cluster, an experiment or a sweep. */
export const clusterIn = (line: string, ...more: string[]): ClusterSettings =>
  clusterOf(read(CLUSTER_FLAGS, wordsOf(line, ...more)));
export const experimentIn = (line: string, ...more: string[]): Experiment =>
  experimentOf(read(EXPERIMENT_FLAGS, wordsOf(line, ...more)));
export const sweepIn = (line: string, ...more: string[]): Sweep =>
  sweepOf(read(SWEEP_FLAGS, wordsOf(line, ...more)));
