// @module-tag slow
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { beforeAll, expect, it } from 'vitest';
import { folderForSuite } from '../../folders';
import { raftLab } from './raftLab';

/** This file stores four designs on a real disk and network, and tells them apart from each of their files. */

const folder = folderForSuite();
const DISK = 'lognormal:4:0.87';
const CLUSTER = `--engine simulation --latency lognormal:0.6:0.52 --persist ${DISK} --heartbeat 50 --load 20`;
const runs = [];

beforeAll(async () => {
  for (const design of ['3', '3 --pre-vote', '5', '5 --pre-vote']) {
    const { out } = await raftLab(`measure ${CLUSTER} --trials 30 --nodes ${design} --json --out ${folder}`);
    runs.push(JSON.parse(out).runFolder);
  }
});

async function saved(folders, name, flags = '') {
  const path = join(folder, name);
  await raftLab(`report ${folders.join(' ')} --out ${path} ${flags}`);
  return readFileSync(path, 'utf8');
}
const rowsOf = async (kind) => parse(await saved(runs, `${kind}.csv`, `--csv ${kind}`), { columns: true });

it.each(['full', 'compact', 'ranges'])(
  'the %s CSV has the engine, the disk, the load and the design of each row',
  async (kind) => {
    const settings = (await rowsOf(kind)).map(
      (row) => `${row.engine} ${row.persist} ${row.client_load_per_second} ${row.nodes} ${row.pre_vote}`,
    );
    expect([...new Set(settings)].sort()).toEqual(
      ['3 false', '3 true', '5 false', '5 true'].map((design) => `simulation ${DISK} 20 ${design}`),
    );
  },
);

it('the table of ranges labels each design, and does not call the disk a fault', async () => {
  expect((await rowsOf('ranges')).map(({ label, faults }) => [label, faults]).sort()).toEqual(
    [
      ['150-300 ms, 3 nodes, PreVote', ''],
      ['150-300 ms, 3 nodes', ''],
      ['150-300 ms, 5 nodes, PreVote', ''],
      ['150-300 ms, 5 nodes', ''],
    ].sort(),
  );
});

it('the report says the shared settings once, below a short title', async () => {
  const page = await saved(runs, 'designs.html');
  expect(page).toContain('<h1>4 runs that differ in nodes and PreVote</h1>');
  expect(page.slice(0, page.indexOf('<section>')).match(/disk 4\sms \(p99 30\.3\)/g)).toHaveLength(1);
});

it('the list of runs says each setting of a run once', async () => {
  const [first] = (await raftLab(`runs --runs ${folder} pre-vote`)).out.split('\n');
  expect(first).toMatch(/^Leader crash {2}.* · write 4\sms \(p99 30\.3\) · PreVote on/);
  expect(first.match(/nodes|PreVote|30\.3/g)).toHaveLength(3);
});

it('a name that was given later survives an export and an import, and no name is made up', async () => {
  const elsewhere = join(folder, 'elsewhere');
  const before = JSON.parse((await raftLab(`label ${runs[0]} --json --name`, 'Zürich, "rack 4"')).out);
  await saved(runs.slice(0, 2), 'two.csv', '--csv full');
  await raftLab(`import ${join(folder, 'two.csv')} --runs ${elsewhere}`);
  const listed = JSON.parse((await raftLab(`runs --json --runs ${elsewhere}`)).out);
  expect(listed.map(({ name }) => name).sort()).toEqual([
    expect.stringMatching(/^3 nodes, 150–300 ms, PreVote, /),
    before.name,
  ]);
});
