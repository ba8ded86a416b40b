import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { expectedSpurious } from '../../../src/lab/predict/expectedSpurious';
import { modelOf } from '../../../src/lab/predict/clusterModel';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { describeCluster, describeExperiment } from '../../../src/shared/predict/description';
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

it.each([2, 500])(
  'a load of %i per second counts alike on Live, elsewhere and in the search for a range',
  (load) => {
    const timeouts = { minMs: 1000, maxMs: 2000, heartbeatMs: 50 };
    const timing = { electionTimeoutMinMs: 1000, electionTimeoutMaxMs: 2000, heartbeatMs: 50 };
    const idle = {
      ...FIRST_SETTINGS,
      ...timing,
      transport: 'tcp',
      loss: 0.05,
      clientLoadPerSecond: 0,
    } as const;
    const busy = { ...idle, clientLoadPerSecond: load };
    const networkOf = (cluster) => expectedSpurious(cluster, null).rate!.network;
    const expected = networkOf(describeCluster(busy));
    expect(expected).toBeGreaterThan(networkOf(describeCluster(idle)));
    expect(networkOf(describeCluster(busy))).toBe(expected);
    const model = modelOf(describeCluster(busy));
    expect(model.spurious().rate(model.rulesAt(timeouts)).network).toBe(expected);
  },
);
