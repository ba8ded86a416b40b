import { expect, it } from 'vitest';
import { draftOf, readDraft } from '../../../src/renderer/state/experiments/draft';
import { readDelayFile } from '../../../src/shared/delays/delayFile';
import { formatDistribution } from '../../../src/shared/delays/distribution';
import { baseFacts } from '../../../src/shared/sweep/baseFacts';
import { parseSweep } from '../../../src/shared/sweep/experimentFile';
import { sweepWithFileLoss } from '../../../src/shared/sweep/fileLoss';
import { cellExperiments } from '../../../src/shared/sweep/grid';
import { definitionOf, sweepSchema } from '../../../src/shared/sweep/sweep';
import { withFlags } from '../../../src/terminal/flags/sweep';
import { lossy, ONE_WAY_LOSS, pings, steady } from '../delays/pings';

const files = [lossy(12), steady(22)].map((times) => ({
  name: 'ping.txt',
  ...readDelayFile(pings('192.0.2.7', times), 'latency'),
}));
const values = files.map(({ delay }) => formatDistribution(delay));
const sweepOver = (base = {}) =>
  sweepWithFileLoss(sweepSchema.parse({ base, axes: [{ parameter: 'latency', values }] }), files);
const lossesIn = (sweep) => cellExperiments(sweep).map((cell) => cell!.cluster.loss);

it('an exported sweep keeps and names the loss of each cell, until a flag states another', () => {
  const read = parseSweep(JSON.stringify(definitionOf(sweepOver())), 'sweep.json');
  expect(lossesIn(read)).toEqual([ONE_WAY_LOSS, 0]);
  expect(new Map(baseFacts(read)).get('loss')).toMatch(/^5.1% or 0%/);
  expect(lossesIn(withFlags(read, { loss: '0' }))).toEqual([0, 0]);
});

it('a loss stays with its delays when the form reorders them', () => {
  const axes = [{ key: 0, parameter: 'latency' as const, text: ['3', ...values.toReversed()].join() }];
  expect(lossesIn(readDraft({ ...draftOf(sweepOver()), axes }).sweep)).toEqual([0, 0, ONE_WAY_LOSS]);
});

it('a link with a clean file of its own has no loss in a lossy cell', () => {
  const [cell] = cellExperiments(
    sweepOver({ conditions: { links: [{ from: 1, to: 2, delay: files[1]!.delay }] } }),
  );
  expect(cell!.conditions.links[0]!.loss).toBe(0);
});
