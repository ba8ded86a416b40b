import { expect, it } from 'vitest';
import type { CellRow } from '../../../src/lab/sweep/cellsCsv';
import { summarise } from '../../../src/lab/trial/summary';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import type { ExperimentKind } from '../../../src/shared/experiment/experimentKinds';
import { trialWith } from '../trial/trials';
import { usualSettings } from '../../../src/shared/systems/measured';
import { cellsCsvOf } from './cellsCsvOf';

const cell = (kind: ExperimentKind): CellRow => ({
  cell: 0,
  runId: 'cell-0000',
  state: 'done',
  values: [kind],
  experiment: experimentSchema.parse({ kind }),
  summary: summarise([trialWith({ trial: 0, kind })], null),
});

it('the split-vote rates of trials that need no election are empty fields, not 0', () => {
  const csv = cellsCsvOf(
    [{ parameter: 'kind', values: ['leader-crash', 'steady'] }],
    [cell('leader-crash'), cell('steady')],
  );
  const [header = [], ...rows] = csv
    .trimEnd()
    .split('\r\n')
    .map((line) => line.split(','));
  const of = (row: number, column: string): string | undefined => rows[row]?.[header.indexOf(column)];
  const rates = header.filter(
    (column) => column.includes('split_vote_rate') || column.startsWith('first_term'),
  );
  expect(rates).toHaveLength(7);
  for (const column of rates) {
    expect(of(0, column), column).not.toBe('');
    expect(of(1, column), column).toBe('');
  }
  expect(of(1, 'trials')).toBe('1');
});

it('cells.csv keeps a stable column order, with axis columns after the settings', () => {
  const header = cellsCsvOf(
    [
      { parameter: 'kind', values: ['leader-crash'] },
      { parameter: 'persist', values: ['5'] },
    ],
    [{ ...cell('leader-crash'), values: ['leader-crash', '5'] }],
  ).split('\r\n')[0];
  expect(header).toMatch(
    /^cell,run_id,state,kind,engine,seed,nodes,election_timeout_min_ms,election_timeout_max_ms,heartbeat_ms,latency,loss,pre_vote,check_quorum,outage_ms,observe_ms,persist,client_load_per_second,trials,clean,capped,split_vote_rate,/,
  );
});

it('cells.csv has the system and other settings, and keeps axis values as written', () => {
  const experiment = experimentSchema.parse({
    system: 'etcd',
    cluster: { ...usualSettings('etcd'), reads: 0.5 },
  });
  const csv = cellsCsvOf(
    [{ parameter: 'reads', values: ['50%'] }],
    [{ ...cell('leader-crash'), values: ['50%'], experiment }],
  );
  expect(csv).toMatch(/,50%,.*,etcd,fsync,even,0,0,false,0,30000,default,,kill,,,,1\.2\.3,widths,,0,,,,/);
});
