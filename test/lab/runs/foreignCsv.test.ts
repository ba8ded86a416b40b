import { describe, expect, it } from 'vitest';
import { foreignCsv } from '../../../src/lab/runs/foreignCsv';

const asOwnCsv = (text: string): string => foreignCsv(text)?.(text) ?? text;

const OWN = 'run_id,latency,clean,downtime_ms\nr,uniform:3:8,true,139.24\nr,15,false,';

describe('a CSV that another program saved', () => {
  it.each([
    ['pandas', 'run_id,latency,clean,downtime_ms\nr,uniform:3:8,True,139.24\nr,15,False,'],
    ['Excel', 'run_id,latency,clean,downtime_ms\r\nr,uniform:3:8,TRUE,139.24\r\nr,15,FALSE,'],
    ['Excel in German', 'run_id;latency;clean;downtime_ms\r\nr;uniform:3:8;TRUE;139,24\r\nr;15;FALSE;'],
    [
      'Excel as Unicode text',
      'run_id\tlatency\tclean\tdowntime_ms\nr\tuniform:3:8\tTRUE\t139,24\nr\t15\tFALSE\t',
    ],
    ['R', '"run_id","latency","clean","downtime_ms"\n"r","uniform:3:8",TRUE,139.24\n"r","15",FALSE,NA'],
  ])('is converted to Raft Lab’s format: %s', (_program, text) => {
    expect(asOwnCsv(text)).toBe(OWN);
  });

  it('keeps its line count and its quoted fields', () => {
    expect(asOwnCsv('a;b\n;\n"x;y, ""z""";TRUE\n')).toBe('a,b\n\n"x;y, ""z""",true\n');
  });

  it('is not converted if it is already in Raft Lab’s format', () => {
    expect(asOwnCsv(OWN)).toBe(OWN);
    expect(asOwnCsv('note\nNot TRUE at all\n')).toBe('note\nNot TRUE at all\n');
  });
});
