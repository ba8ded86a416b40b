import { readdirSync, readFileSync } from 'node:fs';
import { cp, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { fixturePath } from '../../testData';
import { raftLab } from './raftLab';

interface Listed {
  readonly run: { readonly runId: string; readonly summary: { readonly trials: number } };
  readonly sweep: { readonly sweepId: string };
}

/** A `toMatchObject` pattern that allows rounding in fractional numbers and omits machine-specific folders. */
function patternOf(json: string): unknown {
  return JSON.parse(json, (key, value: unknown): unknown => {
    if (/folder$/i.test(key)) return undefined;
    return typeof value === 'number' && !Number.isInteger(value) ? expect.closeTo(value, 2) : value;
  });
}

async function json(line: string, ...more: string[]): Promise<unknown> {
  const { code, out, err } = await raftLab(line, ...more, '--json');
  expect(code, err).toBe(0);
  return JSON.parse(out);
}

describe.each(readdirSync(fixturePath('released')))('results stored in %s', (format) => {
  const listed = readFileSync(fixturePath(`released/${format}/listed.json`), 'utf8');
  const { run, sweep } = JSON.parse(listed) as Listed;
  const pattern = patternOf(listed) as Listed;
  let folder: string;

  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'raft-lab-released-'));
    await cp(fixturePath(`released/${format}`), folder, { recursive: true });
    vi.stubEnv('RAFT_LAB_RUNS', join(folder, 'runs'));
  });

  afterEach(async () => {
    vi.unstubAllEnvs();
    await rm(folder, { recursive: true });
  });

  it('the run is listed with the figures that its release reported', async () => {
    expect(await json('runs')).toMatchObject([pattern.run]);
  });

  it('the sweep is listed as its release listed it', async () => {
    expect(await json('sweeps')).toMatchObject([pattern.sweep]);
  });

  it('every trial of the run can be imported from its CSV', async () => {
    const imported = await json('import', join(folder, 'runs', run.runId, 'trials.csv'));
    expect(imported).toMatchObject({ summary: { trials: run.summary.trials } });
  });

  it.each([`runs/${run.runId}`, `sweeps/${sweep.sweepId}`])('a report is written for %s', async (path) => {
    const report = join(folder, 'report.html');
    const { code, err } = await raftLab('report', join(folder, path), '--out', report);
    expect(code, err).toBe(0);
    expect(await readFile(report, 'utf8')).toContain('<svg');
  });
});
