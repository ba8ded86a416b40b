import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { SafetyChecker } from '../../../src/lab/safety/safetyChecker';
import { folderForSuite } from '../../folders';
import { raftLab } from '../../main/cli/raftLab';

const folder = folderForSuite();

function saved(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

const page = readFileSync(new URL('../../../docs/traces.md', import.meta.url), 'utf8');
const [, example = ''] = /```jsonl\n(.*?)```/s.exec(page) ?? [];
const [, printed = ''] = /```console\n\$ raft-lab check trace.jsonl\n(.*?)```/s.exec(page) ?? [];

describe('raft-lab check', () => {
  it('prints the documented output for the example trace in the documentation', async () => {
    const said = await raftLab('check', saved('trace.jsonl', example));
    expect(said.out.trim()).toBe(printed.trim());
    expect(said.code).toBe(1);
  });

  it('exits with 0 when nothing is violated', async () => {
    const lines = example.split('\n').slice(0, 9).join('\n');
    expect(await raftLab('check', saved('safe.jsonl', lines))).toMatchObject({ code: 0, err: '' });
  });

  it('prints JSON in which each violation is a self-contained trace', async () => {
    const { out } = await raftLab('check --json', saved('trace.jsonl', example));
    const result = JSON.parse(out) as { violations: { events: object[]; text: string }[] };
    expect(result).toMatchObject({
      events: 12,
      nodes: ['n1', 'n2', 'n3'],
      clients: 1,
      properties: {
        leaderCompleteness: { verdict: 'violated', checked: 1 },
        electionSafety: { verdict: 'holds', checked: 2 },
        linearizability: { verdict: 'holds', checked: 1 },
      },
      undecided: 0,
    });
    const [violation] = result.violations;
    const again = violation!.events.map((event) => JSON.stringify(event)).join('\n');
    expect((await raftLab('check', saved('again.jsonl', again))).out).toContain(violation!.text);
  });

  it('draws the violation of a Jepsen history and omits the Raft properties', async () => {
    const [, history = ''] = /```edn\n(.*?)```/s.exec(page) ?? [];
    const [, drawn = ''] = /```console\n\$ raft-lab check history.edn\n(.*?)```/s.exec(page) ?? [];
    const said = await raftLab('check', saved('history.edn', history));
    expect(said.out.trim()).toBe(drawn.trim());
    expect(said.code).toBe(1);
  });

  it('names files by their paths where their names collide', async () => {
    const paths = ['n1', 'n2'].map((node) => {
      mkdirSync(join(folder, node));
      return saved(join(node, 'log.jsonl'), `{"type":"becameLeader","node":"${node}","term":1}\n`);
    });
    const { out } = await raftLab('check --json', ...paths);
    expect(JSON.parse(out)).toMatchObject({ violations: [{ files: paths, lines: [1, 1] }] });
    expect(await raftLab('check', paths[0]!, paths[0]!)).toMatchObject({ code: 2, out: '' });
  });

  it('warns of a truncated last line, and exits with 3 only with --strict', async () => {
    const path = saved('cut.jsonl', `${example.split('\n').slice(0, 9).join('\n')}\n{"type":"vo`);
    const said = await raftLab('check', path);
    expect(said.out).toContain('Warning: cut.jsonl, line 10: the last line is truncated');
    expect([said.code, (await raftLab('check --strict', path)).code]).toEqual([0, 3]);
  });

  it('warns of undecided operations, and exits with 3 only with --strict', async () => {
    const report = { ...new SafetyChecker().report, undecided: 7 };
    const undecided = vi.spyOn(SafetyChecker.prototype, 'report', 'get').mockReturnValue(report);
    const path = saved('busy.edn', '{:process 0, :type :invoke, :f :read}\n');
    const [said, strict] = [await raftLab('check', path), await raftLab('check --strict', path)];
    undecided.mockRestore();
    expect(said.out).toContain('Warning: Linearizability is undecided for 7 operations');
    expect(said.out).not.toContain('holds');
    expect([said.code, strict.code]).toEqual([0, 3]);
  });

  it('shows a violation before a bad line together with the error', async () => {
    const said = await raftLab('check', saved('late.jsonl', `${example}{}`));
    expect(said.code).toBe(1);
    expect(said.out).toMatch(/Leader Completeness +violated/);
    expect(said.out).not.toContain('holds');
    expect(said.err).toMatch(/^late\.jsonl, line 13: /);
  });

  it.each(['n1,,n2', 'n1,n1'])('refuses --members %s', async (members) => {
    expect(await raftLab('check --members', members, saved('trace.jsonl', example))).toMatchObject({
      code: 2,
      out: '',
    });
  });

  it('reports what is wrong with a file, and exits with 2', async () => {
    const wrong = await raftLab('check', saved('wrong.jsonl', example.replace(/.*\n$/, '{}')));
    expect(wrong).toMatchObject({ code: 2, out: '' });
    expect(wrong.err).toMatch(/^wrong\.jsonl, line 12: type: expected started, /);
    const none = join(folder, 'none.jsonl');
    expect((await raftLab('check', none)).err).toBe(`There is no file ${none}.\n`);
    expect((await raftLab('check', folder)).err).toBe(`${folder} is a folder: specify a file.\n`);
    expect(await raftLab('check')).toMatchObject({ code: 2 });
  });
});
