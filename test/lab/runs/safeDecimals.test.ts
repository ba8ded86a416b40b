import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { CsvBuffer } from '../../../src/lab/runs/csvBuffer';
import { recordsHeader } from '../../../src/lab/runs/trialsCsv';
import { parseTrials } from '../../../src/lab/runs/trialReader';
import { csvRows, withSafeDecimals } from '../../../src/shared/basics/csv';
import { trialWith } from '../trial/trials';
import { formatTrials } from './recordsCsv';

it.each([
  [215.828, '215.8280'],
  [-0.125, '-0.1250'],
  [1.234e-7, '1.2340e-7'],
  ['1.125', '1.1250'],
  ['12.125%', '12.1250%'],
  [215.82, '215.82'],
  [0.0625, '0.0625'],
  ['uniform:1:1.125', 'uniform:1:1.125'],
  ['10.0.0.125', '10.0.0.125'],
  ['[1,1.125,2]', '"[1,1.125,2]"'],
])('%j is written as %s', (value, field) => {
  expect(csvRows([[value]])).toBe(`${field}\r\n`);
});

it('stored rows get the zero in any column', () => {
  expect(withSafeDecimals('1.125,2.125,3.125\r\n4.125,5x1.125\n')).toBe(
    '1.1250,2.1250,3.1250\r\n4.1250,5x1.125\n',
  );
});

it('both writers give a number the same form, which has its value and never three decimals', async () => {
  await fc.assert(
    fc.property(fc.integer(), (us) => {
      const ms = us / 1000;
      const field = csvRows([[ms]]).trimEnd();
      const csv = new CsvBuffer(1);
      csv.timeField(ms);
      csv.numberField(ms);
      expect(String(csv.content)).toBe(`,${field},${field}`);
      expect(field).not.toMatch(/\.\d{3}$/);
      expect(Number(field)).toBe(ms);
    }),
  );
});

it('a latency that looks like a number is read without the zero', () => {
  const trials = [trialWith({ latency: '1.125', loss: 0.005 })];
  expect(formatTrials(trials)).toContain(',1.1250,0.0050,');
  expect(parseTrials(recordsHeader() + formatTrials(trials))).toEqual(trials);
});
