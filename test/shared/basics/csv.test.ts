import { parse } from 'csv-parse/sync';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { csvRows, textOfCsv } from '../../../src/shared/basics/csv';

describe('CSV', () => {
  it('round-trips through another RFC 4180 parser, except for apostrophes that escape formulas', async () => {
    const field = fc.oneof(
      fc.string(),
      fc.constantFrom('=1+1', '-5', '＝x', 'a "b"', 'two\r\nlines', 'a,b', ' '),
    );
    const table = fc
      .integer({ min: 2, max: 4 })
      .chain((width) =>
        fc.array(fc.array(field, { minLength: width, maxLength: width }), { minLength: 1, maxLength: 4 }),
      );
    await fc.assert(
      fc.property(table, (rows) => {
        // What begins with an apostrophe and a formula would come back without the apostrophe.
        fc.pre(rows.flat().every((text) => textOfCsv(text) === text));
        const read = parse(csvRows(rows), { record_delimiter: '\r\n' });
        expect(read.map((row) => row.map(textOfCsv))).toEqual(rows);
      }),
    );
  });

  it('writes numbers (also negative) and booleans plainly, and null as an empty field', () => {
    expect(csvRows([[-1.5, true, null, 0]])).toBe('-1.5,true,,0\r\n');
  });

  it.each(['=1+1', '+1', '-1', '@x', '\tx', '\rx', '＝1', '＋1', '－1', '＠x'])(
    'escapes %j so that a spreadsheet does not treat it as a formula',
    (text) => {
      const [[field]] = parse(csvRows([[text]])) as [[string]];
      expect(field).toBe(`'${text}`);
      expect(textOfCsv(field)).toBe(text);
    },
  );
});
