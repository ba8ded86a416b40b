import { describe, expect, it } from 'vitest';
import { allowanceMs } from '../../../src/lab/processes/delayGovernor';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { CellPredictions } from '../../../src/lab/sweep/cellPredictions';
import { summarise } from '../../../src/lab/trial/summary';
import { experimentSetup } from '../../../src/lab/trial/trialContext';
import { narrowRangesWarning } from '../../../src/shared/predict/addedDelay';
import { experimentIn, sweepIn } from '../../main/cli/raftLab';

const trialsOf = (flags: string) =>
  Array.from(
    simulateTrials({ experiment: experimentIn(`--engine simulation ${flags}`) }),
    ({ trial }) => trial,
  );

describe('an experiment with ranges per node', () => {
  it('counts the measured stalls that outlast a node’s own range', async () => {
    const flags = '--election-timeout 1000-2000 --node-timeout A=150-300';
    const experiment = experimentIn(flags);
    const summary = summarise(trialsOf('--trials 1'), null);
    const predictions = CellPredictions.of(sweepIn(`${flags} --vary latency=0,2`));
    await predictions.obtain(0, experiment);
    const oneStallAnHour = {
      observedMs: 3_600_000,
      lateHeartbeats: [{ lateMs: 600, intervalMs: 75, count: 1 }],
    };
    const [assumed = NaN, measured = NaN] = [undefined, oneStallAnHour].map(
      (stalls) =>
        predictions.addTo({ cell: 0, summary }, experiment, stalls).summary.calculatedSpuriousPerDay,
    );
    expect(measured - assumed).toBeCloseTo(24, 6);
  });

  it.each([
    ['A+B+C=150-170', 1],
    ['A=150-170 --node-timeout B=150-190', 2],
    ['A=150-170', 50],
    ['A+B=1000-5000', 200],
  ])('with %s is clean up to a twentieth of the second narrowest range, %d ms', (ranges, ms) => {
    const flags = `--nodes 3 --latency 250 --election-timeout 1000-2000 --node-timeout ${ranges}`;
    expect(experimentSetup(experimentIn(flags))).toMatchObject({
      contaminationThresholdMs: ms,
      slowWriteMs: ms,
      lateFaultMs: ms,
    });
  });

  it('is judged against the machine’s delay by the range that its nodes have', () => {
    const own = experimentIn('--nodes 3 --election-timeout 1000-2000 --node-timeout A+B+C=150-155');
    expect(allowanceMs(own)).toBe(allowanceMs(experimentIn('--nodes 3 --election-timeout 150-155')));
    expect(narrowRangesWarning([{ experiment: own, summary: { addedDelayMs: 1 } }])).toMatch(
      /^150–155 ms is too narrow/,
    );
  });

  it('is simulated as a cluster with that range if all nodes have the same', () => {
    const flags = '--nodes 3 --trials 50 --latency 5 --loss 30% --heartbeat 200';
    const downtimes = (range: string) => trialsOf(`${flags} ${range}`).map(({ downtimeMs }) => downtimeMs);
    expect(downtimes('--election-timeout 10-20 --node-timeout A+B+C=2000-4000')).toEqual(
      downtimes('--election-timeout 2000-4000'),
    );
  });
});
