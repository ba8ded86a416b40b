import { expect, it } from 'vitest';
import { ClusterEvents } from '../../../src/lab/cluster/clusterEvents';
import { TraceRequests } from '../../../src/lab/cluster/traceRequests';
import { TracedClusters } from '../../../src/lab/processes/trialTracing';
import { trialWith } from '../trial/trials';
import { REAL_TIME } from '../../clusterClock';

it.each([
  ['all clusters with processes of their own', undefined, [20, 20, 20], 100],
  ['most hosted clusters until a split vote, a fifth until ten, and then two', {}, [12, 4, 2], 24],
])('%s are traced', async (_, hosting, counts, traces) => {
  const saved: unknown[] = [];
  const recorder = {
    hasRoom: true,
    append: (trace) => Promise.resolve(saved.push(trace)),
    close: () => Promise.resolve(),
  };
  const traced = new TracedClusters(recorder as never, 0);
  const clusters = Array.from({ length: 20 }, () => ({
    hosting,
    clock: REAL_TIME,
    events: new ClusterEvents(REAL_TIME),
    traces: new TraceRequests(() => undefined),
  }));
  const tracings = clusters.flatMap((cluster) => traced.follow(cluster as never) ?? []);
  const tracing = () => clusters.filter((cluster) => cluster.traces.every === 1).length;
  const after = (trials) => {
    for (const splitTerms of trials) for (const each of tracings) each.add(trialWith({ splitTerms }));
    return tracing();
  };
  expect([after([0]), after([1]), after([1, 1, 0])]).toEqual(counts);
  await Promise.all(tracings.map((each) => each.end()));
  expect([tracing(), saved.length]).toEqual([0, traces]);
});
