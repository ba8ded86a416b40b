import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import { diagnosisReportPage } from '../../../src/tools/diagnose/diagnosisReport';
import { diagnosisAsText } from '../../../src/tools/diagnose/cli/printed';
import type { Diagnosis } from '../../../src/shared/diagnosis/diagnosis';
import { electionsCsv } from '../../../src/shared/diagnosis/electionsCsv';
import { replayFile } from '../../../src/shared/diagnosis/replayFile';
import { diagnosisOf, election, findingsOf, stalled } from '../../tools/diagnose/findings';
import { requireWellFormed } from '../../markup';

const asText = (diagnosis: Diagnosis, all = false): string =>
  diagnosisAsText(diagnosis, { all, columns: Infinity, offersReplay: true });

describe('text from logs', () => {
  const odd = '=1+1<script>\x1b[35m\x07\u202E\nforged: line';
  const evidence = [{ file: odd, line: 7, member: odd, atMs: null, text: odd }];
  const named = { leader: odd, previousLeader: odd, member: odd, explanation: odd, evidence };
  const diagnosis = diagnosisOf(
    findingsOf([stalled(3000, 'disk', named), election('unknown', { ...named, wouldDecide: odd })], {
      version: odd,
      members: [{ name: odd, hasLog: true }],
      files: [0, 1].map(() => ({ name: odd, lines: 9, understood: 1 })),
      unresolved: {
        summary: odd,
        explanation: odd,
        candidates: ['crash'],
        wouldDecide: odd,
        account: null,
        evidence,
      },
      notes: [odd],
    }),
    [{ name: odd, text: 'ETCD_ELECTION_TIMEOUT=5000' }],
  );

  it.each([
    ['the terminal', asText(diagnosis)],
    ['CSV', electionsCsv(diagnosis, '1')],
    ['HTML', diagnosisReportPage(diagnosis, '1.0.0')],
  ])('has no control characters in %s', (_, text) => {
    expect(text).toContain('forged: line');
    for (const raw of ['\x1b[35m', '\x07', '\u202E', '\nforged']) expect(text).not.toContain(raw);
  });

  it('becomes neither a CSV formula nor HTML markup', () => {
    expect(electionsCsv(diagnosis, '1')).not.toMatch(/,"?=/);
    const page = diagnosisReportPage(diagnosis, '1.0.0');
    expect(page).not.toContain('<script');
    requireWellFormed(page);
  });

  it('is not copied into a replay file', () => {
    expect(replayFile(diagnosis, 'etcd')).not.toContain('forged');
  });
});

it('the CSV has a row for each election, and marks those that the advice prevents', () => {
  const rows = electionsCsv(diagnosisOf(findingsOf([stalled(3000), election('crash')])), '1').split('\r\n');
  expect(rows.slice(2)).toEqual([
    '3,2026-01-05T08:00:20.000Z,m2,m1,leader-stall,m1,1400,false,0,0,3000,disk,true,Explained.,,,,1',
    '4,2026-01-05T08:00:20.000Z,m2,m1,crash,m1,1400,false,0,0,,,false,Explained.,,,,1',
    '',
  ]);
});

it('thousands of elections are cut short in the terminal and the report, which say so', () => {
  const diagnosis = diagnosisOf(findingsOf(Array(2999).fill(election('crash'))));
  const heads = (text: string) => stripVTControlCharacters(text).match(/term \d+: m2 won/g);
  expect(heads(asText(diagnosis))).toHaveLength(20);
  expect(asText(diagnosis)).toContain('2980 earlier not shown');
  expect(heads(asText(diagnosis, true))).toHaveLength(3000);
  expect(diagnosisReportPage(diagnosis, '1.0.0')).toContain('These are the last 100 of 3000.');
});
