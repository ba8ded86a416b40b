// @module-tag slow
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Findings } from '../../../src/shared/diagnosis/findings';
import { fixturePath } from '../../testData';
import { asFiles, findingsOf, INCIDENTS, linesOf, OUTAGES, timesOf } from './incidents';

function logsIn(folder: string) {
  const files = readdirSync(fixturePath(folder)).filter((file) => file.endsWith('.log'));
  return Object.fromEntries(
    files.map((file) => [file.replace('.log', ''), readFileSync(fixturePath(`${folder}/${file}`), 'utf8')]),
  );
}

function secondHalf(logs: Record<string, string>) {
  const times = [...new Set(Object.values(logs).flatMap((text) => timesOf(linesOf(text))))].sort();
  return asFiles(logs, (text) => {
    const lines = linesOf(text);
    return lines.slice(timesOf(lines).findIndex((time) => time >= times[times.length >> 1]!)).join('\n');
  });
}

const outagesIn = ({ elections, unresolved }: Findings): number =>
  elections.filter(({ outage }) => outage).length + Number(unresolved?.outageMs !== undefined);

it.each([
  ...[...INCIDENTS, ...OUTAGES].map(({ name, logs }) => [name, asFiles(logs)] as const),
  ['a restart without a majority', asFiles(logsIn('diagnose/bundles/restart-without-majority'))],
  ['a brief excerpt of moved servers', secondHalf(logsIn('diagnose/moved-servers/consul-all-moved'))],
])('adding a log erases no outage: %s', async (_name, logs) => {
  const files = Object.entries(logs);
  /** The number of outages in each set of files, by its bit mask. */
  const counts = [0];
  for (let set = 1; set < 1 << files.length; set += 1) {
    const chosen = Object.fromEntries(files.filter((_, at) => set & (1 << at)));
    counts[set] = outagesIn(await findingsOf(chosen));
    const proven = Math.max(...files.map((_, at) => counts[set & ~(1 << at)]!));
    expect(counts[set], Object.keys(chosen).join()).toBeGreaterThanOrEqual(proven);
  }
});

it('the log of a late new member alone does not make the cluster new', async () => {
  const { elections } = await findingsOf(
    asFiles({ m2: logsIn('diagnose/bundles/restart-without-majority')['m2'] }),
  );
  expect(elections).toMatchObject([
    { term: 29, explanation: expect.stringMatching(/^A new member started/) },
  ]);
});
