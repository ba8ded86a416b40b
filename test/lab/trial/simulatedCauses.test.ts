import { expect, test } from 'vitest';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { experimentIn } from '../../main/cli/raftLab';

function trialWith(flags: string) {
  const experiment = experimentIn(
    `--engine simulation --kind steady --nodes 3 --pre-vote --check-quorum --observe 20m --trials 1 ${flags}`,
  );
  return [...simulateTrials({ experiment })][0]!.trial;
}

test.each(['--latency 80', '--latency lognormal:70:0.5'])(
  'a leader that is elected again is not said to have sent late since its previous term: %s',
  (flags) => {
    const { spuriousElections, spuriousLateHeartbeat } = trialWith(flags);
    expect(spuriousElections).toBeGreaterThan(20);
    expect(spuriousLateHeartbeat).toBe(spuriousElections);
  },
);

test('a reply that waits for a slow write counts as sent late', () => {
  expect(trialWith('--latency 40 --persist 90').spuriousStall).toBeGreaterThan(0);
});
