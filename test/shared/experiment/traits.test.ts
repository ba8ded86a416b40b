import { expect, it } from 'vitest';
import { restated } from '../../../src/shared/experiment/liveSettings';
import { sameSetup, setupOf } from '../../../src/shared/pools/setup';
import { experimentIn } from '../../main/cli/raftLab';

const run = experimentIn('--nodes 3');

it.each([
  ['--transport udp --no-blocking-writes', true],
  ['--transport tcp', false],
  ['--blocking-writes', false],
])('a run with unstated traits counts for a cluster with %s: %s', (flags, counts) => {
  const live = setupOf(experimentIn(`--nodes 3 ${flags}`));
  expect(sameSetup(setupOf(run), live)).toBe(false);
  expect(sameSetup(setupOf(restated(run, live.settings)), live)).toBe(counts);
});
