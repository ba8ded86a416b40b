import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import type { ScenarioProgress } from '../../../src/shared/scenario/progress';
import type { ScenarioInfo } from '../../../src/shared/scenario/scenarioInfo';
import { raftLab } from '../../main/cli/raftLab';
import { folderForTest } from '../../folders';

let folder: string;

beforeEach(() => {
  folder = folderForTest();
});

async function file(steps: string): Promise<string> {
  const path = join(folder, 'own.yaml');
  await writeFile(path, `name: Mine\nabout: Shows something.\nsteps:\n${steps}`);
  return path;
}

describe('raft-lab scenario', () => {
  it('lists the bundled scenarios if no name is given', async () => {
    const { code, out } = await raftLab('scenario');
    expect(code).toBe(0);
    expect(out).toMatch(/^figure-8 +7 steps {3}When a majority is not enough \(Figure 8\)$/m);
    const list = JSON.parse((await raftLab('scenario --json')).out) as ScenarioInfo[];
    expect(list.find(({ id }) => id === 'split-vote')).toMatchObject({
      name: 'A split vote between two candidates',
      steps: 4,
      lesson: null,
    });
  });

  it('reports each step that went as expected', async () => {
    const { code, out } = await raftLab('scenario stale-leader --engine simulation');
    expect(code).toBe(0);
    expect(out).toMatch(/^A stale leader rejoins\n/);
    expect(out).toContain(' 1 ✓ A is elected in term 1.\n');
    expect(out).toMatch(/\n3 of 3 steps went as expected\.\n$/);
  });

  it('exits with 1 at the first failed step, and reports what it found instead', async () => {
    const path = await file(
      '  - { say: A leads., do: { type: campaign, node: A }, expect: { leader: B } }\n  - say: Never played.\n',
    );
    const { code, out } = await raftLab('scenario', path, '--engine', 'simulation');
    expect(code).toBe(1);
    expect(out).toContain(
      ' 1 ✕ A leads.\n     expected: B is the leader\n     found:    A is the leader in term 1\n\n0 of 2 steps went as expected.',
    );
    expect(out).not.toContain('Never played');

    const asJson = await raftLab('scenario --json --engine simulation', path);
    const { verdict, steps } = JSON.parse(asJson.out) as ScenarioProgress;
    expect([asJson.code, verdict, steps.map(({ state }) => state)]).toEqual([
      1,
      'failed',
      ['failed', 'ahead'],
    ]);
  });

  it('exits with 2 for a mistake in the file, and reports its line and column', async () => {
    const { code, err } = await raftLab(
      'scenario',
      await file('  - { say: s, do: { type: crash, nod: A } }'),
    );
    expect(code).toBe(2);
    expect(err).toContain('own.yaml:4:');
    expect(err).toContain('unknown field "nod"');
  });

  it('exits with 2 for an unknown name, and suggests another', async () => {
    const { code, err } = await raftLab('scenario figure8');
    expect(code).toBe(2);
    expect(err).toContain('No file or scenario named "figure8". Did you mean figure-8?');
  });
});
