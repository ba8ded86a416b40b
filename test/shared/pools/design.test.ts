import { expect, it } from 'vitest';
import { areRivals, clusterKey, designOf, sameDesign } from '../../../src/shared/pools/design';
import { setupOf } from '../../../src/shared/pools/setup';
import { experimentIn } from '../../main/cli/raftLab';

const SITES = '--places us-east+london+frankfurt';

it.each([
  ['', '--election-timeout 200-500 --heartbeat 50', true, true],
  ['', '--pre-vote --check-quorum', true, true],
  ['', '--transport udp --no-blocking-writes', true, true],
  ['', '--blocking-writes', true, false],
  ['', '--transport tcp', false, false],
  ['', '--nodes 3', true, false],
  ['', '--persist 5', true, false],
  ['', '--durability memory', true, false],
  ['', '--latency 3', false, false],
  ['', '--loss 1%', false, false],
  ['', '--load 50', false, false],
  [SITES, `${SITES}+london+frankfurt`, true, false],
  [SITES, '--places us-east+london+singapore', false, false],
])('"%s" and "%s" share a table: %s, and a verdict: %s', (a, b, sharesTable, competes) => {
  const [first, second] = [a, b].map((flags) => ({ experiment: experimentIn(flags) }));
  expect(clusterKey(setupOf(first.experiment)) === clusterKey(setupOf(second.experiment))).toBe(sharesTable);
  expect(areRivals(designOf(first), designOf(second))).toBe(competes);
});

it('a list of sites that repeats is the same design as the site of each node', () => {
  const [short, long] = [`${SITES} --nodes 5`, `${SITES}+us-east+london`].map((flags) =>
    designOf({ experiment: experimentIn(flags) }),
  );
  expect(sameDesign(short, long)).toBe(true);
});
