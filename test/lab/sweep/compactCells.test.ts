import { parse } from 'csv-parse/sync';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatCells, type CellRow } from '../../../src/lab/sweep/cellsCsv';
import { formatCompactCells } from '../../../src/lab/sweep/compactCells';
import { planCells } from '../../../src/lab/sweep/plan';
import { summarise } from '../../../src/lab/trial/summary';
import { columnOf } from '../../../src/shared/basics/csv';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { EXPERIMENT_KINDS } from '../../../src/shared/experiment/experimentKinds';
import { SETTING_COLUMNS } from '../../../src/shared/settings/columns';
import { SETTINGS } from '../../../src/shared/settings/settings';
import { sweepSchema, type Sweep } from '../../../src/shared/sweep/sweep';
import { expandValues } from '../../../src/shared/sweep/values';
import { trialWith } from '../trial/trials';

const DEFAULTS = experimentSchema.parse({});

function tablesOf(sweep: Sweep) {
  const cells = planCells(sweep).map(({ cell, values, experiment }): CellRow => {
    const trials = Array.from({ length: 30 }, (_, trial) =>
      trialWith({ trial, kind: experiment.kind, downtimeMs: 200 + trial, splitTerms: trial % 2 }),
    );
    return { cell, runId: '', state: 'done', values, experiment, summary: summarise(trials, null) };
  });
  const file = { sweepId: 'widths', versions: { raftLab: '1.2.3', node: '26' }, sweep };
  const [compact = [], full = []] = [formatCompactCells, formatCells].map((format) =>
    parse<Record<string, string>>(format(file, cells), { columns: true }),
  );
  return { cells, compact, full };
}

it('a sweep’s compact table has its axis, its results with their intervals, and Live’s settings', () => {
  const axes = [{ parameter: 'timeoutWidth', values: '10,50' }];
  const { compact } = tablesOf(sweepSchema.parse({ base: { engine: 'simulation' }, axes }));
  expect(Object.keys(compact[0]!).slice(0, 2)).toEqual(['cell', 'timeout_width']);
  expect(compact[1]).toMatchObject({
    timeout_width: '50',
    trials: '30',
    split_vote_rate: '0.5',
    split_vote_rate_low: expect.stringMatching(/^0\.33/),
    downtime_p50_ms: '214.5',
    downtime_p50_low_ms: '209',
    election_timeout_max_ms: '200',
    pre_vote: 'false',
  });
});

it('a sweep’s compact table has at most 36 columns, and every setting that is not at its default', async () => {
  const examples = (id: keyof typeof SETTINGS) => expandValues(SETTINGS[id].example, SETTINGS[id].accepts);
  const sweeps = fc
    .tuple(fc.constantFrom('simulation', 'processes'), fc.shuffledSubarray(Object.values(SETTINGS)), fc.nat())
    .map(([engine, settings, pick]) => {
      const base = settings.reduce(
        (experiment, { id, apply }) =>
          experimentSchema.safeParse(apply(examples(id).at(pick % examples(id).length)!, experiment)).data ??
          experiment,
        experimentSchema.parse({ engine }),
      );
      const kinds = { parameter: 'kind', values: EXPERIMENT_KINDS };
      const others = settings.map(({ id }) => ({ parameter: id, values: examples(id).slice(-1) }));
      return [...(pick % 2 === 0 ? [kinds] : []), ...others].reduce<Sweep | undefined>(
        (sweep, axis) => sweepSchema.safeParse({ base, axes: [...(sweep?.axes ?? []), axis] }).data ?? sweep,
        undefined,
      );
    })
    .filter((sweep) => sweep !== undefined);
  let shared = 0;
  await fc.assert(
    fc.property(sweeps, (sweep) => {
      const { cells, compact, full } = tablesOf(sweep);
      for (const [at, { other_settings: others = '', doubt, ...row }] of compact.entries()) {
        expect(Object.keys(compact[at]!).length).toBeLessThanOrEqual(36);
        expect(full[at]).toMatchObject(row);
        expect(doubt).toBeDefined();
        expect(Object.keys(row)).toEqual(
          expect.arrayContaining(sweep.axes.map(({ parameter }) => columnOf(parameter))),
        );
        for (const { name, of } of SETTING_COLUMNS) {
          const value = of(cells[at]!.experiment);
          if (value !== null && value !== of(DEFAULTS) && !(name in row))
            expect(others).toContain(`${name}=${value}`);
        }
        if (others !== '') shared += 1;
      }
    }),
    { numRuns: 40 },
  );
  expect(shared).toBeGreaterThan(0);
});
