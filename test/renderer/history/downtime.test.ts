import { expect, it } from 'vitest';
import { electionTrace } from '../../../src/renderer/widgets/history/electionTrace';
import { outageLabels, outcomeWords } from '../../../src/renderer/widgets/history/outageWords';
import { phasesOf } from '../../../src/renderer/widgets/timeline/lanes';
import { ManualElections } from '../../../src/service/cluster/manualElections';
import { manualTable } from '../../../src/shared/pools/tables';
import { Script } from './script';

const HEARD = { type: 'leaderRecognised', leader: 2, term: 2 } as const;

/** A is cut off at 1,030 ms. B wins 264 ms later, and all its followers but E have heard from it. */
function elected(): Script {
  const script = new Script().until(1030).partition([1]);
  script.until(1294).elect(2, 2, [3, 4, 5]).timed(2, 2, 1030);
  return script.until(1299).fact(3, HEARD).fact(4, HEARD);
}
const recovered = () => elected().until(1371).fact(5, HEARD).until(2000);

function electionOf(script: Script) {
  const { section, outages } = script.scene().episodes[0]!;
  return { section, outage: outages[0]! };
}

it('an election has the same downtime in the histogram, in its labels and in its timeline', () => {
  const { section, outage } = electionOf(recovered());
  const histogram = new ManualElections(() => section.cluster);
  histogram.event(section.failovers[0]!);
  for (const fact of section.facts) histogram.fact(fact);
  expect(histogram.list).toMatchObject([{ downtimeMs: 341, splitTerms: 0 }]);

  const figures = outageLabels(outage, true).flatMap((label) => /\d+ ms/.exec(label) ?? []);
  expect(new Set(figures)).toEqual(new Set(['341 ms']));
  expect(outcomeWords(outage)).toMatch(/^B leads term 2 after 341 ms of downtime: 264 ms without a leader/);
  const trace = electionTrace({ section, outage });
  expect(phasesOf(trace).map(({ name, fromMs, toMs }) => [name, toMs - fromMs])).toEqual([
    ['no leader', 264],
    ['recovery', 77],
  ]);
  expect(trace.toMs).toBeGreaterThan(1371);
});

it('an election has the same split votes in its label and in the CSV of manual elections', () => {
  const script = new Script().until(1030).crash(1);
  script.until(1200).become(2, 'candidate', 2).become(3, 'candidate', 2).vote(4, 2, 2).vote(5, 3, 2);
  script.until(1500).elect(2, 3, [3, 4, 5]).timed(2, 3, 1030);
  for (const node of [3, 4, 5]) script.fact(node, { ...HEARD, term: 3 });
  const { section, outage } = electionOf(script.until(2000));
  const manual = new ManualElections(() => section.cluster);
  manual.event(section.failovers[0]!);
  for (const fact of section.facts) manual.fact(fact);
  const { columns, rows } = manualTable(manual.list);
  expect(outage.splitVotes).toBe(1);
  const from = columns.indexOf('node_timeouts');
  expect(columns.slice(from, from + 5)).toEqual([
    'node_timeouts',
    'raft_lab_version',
    'split_terms',
    'split_vote',
    'persist',
  ]);
  expect(rows[0]!.slice(from + 2, from + 5)).toEqual([1, 1, '0']);
});

it('the old leader’s return does not lengthen the downtime', () => {
  expect(recovered().heal().fact(1, HEARD).until(3000).outages()).toEqual([
    'A isolated · downtime 341 ms (elected after 264 ms)',
  ]);
});

it('an election has no downtime until the last reachable follower has heard from the leader', () => {
  expect(electionOf(elected().until(2000)).outage.downtime).toBeNull();
});
