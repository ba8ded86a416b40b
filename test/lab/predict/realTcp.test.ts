import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { expectedSpurious } from '../../../src/lab/predict/expectedSpurious';
import { describeExperiment } from '../../../src/shared/predict/description';
import { experimentIn } from '../../main/cli/raftLab';

const FOLLOWERS = 2;
const [, ...rows] = readFileSync(new URL('../../fixtures/tcp/timeouts.csv', import.meta.url), 'utf8')
  .trim()
  .split('\n');

it.each(rows.map((row) => row.split(',')))(
  'at %s ms with a loss of %s, a heartbeat of %s ms and %s ms, the rate is within a factor of two of real TCP',
  (...[latency, loss, heartbeat, range, , , perFollower]) => {
    const experiment = experimentIn(
      `--nodes 3 --latency ${latency} --loss ${loss} --heartbeat ${heartbeat} --election-timeout ${range} --transport tcp`,
    );
    const { network } = expectedSpurious(describeExperiment(experiment), null).rate!;
    const ratio = network / (FOLLOWERS * Number(perFollower));
    expect(ratio).toBeGreaterThan(0.5);
    expect(ratio).toBeLessThan(2);
  },
);
