import { expect, it } from 'vitest';
import { ClusterEvents } from '../../../src/lab/cluster/clusterEvents';
import { TraceRequests } from '../../../src/lab/cluster/traceRequests';
import { TracedClusters } from '../../../src/lab/processes/trialTracing';

it.each([
  ['all clusters with processes of their own', undefined, 20, 20, 100],
  ['a fifth of the hosted clusters, and two after ten split votes,', {}, 5, 2, 19],
])('%s are traced', async (_, hosting, atFirst, atLast, traces) => {
  const saved = [];
  const recorder = {
    hasRoom: true,
    append: (trace) => Promise.resolve(saved.push(trace)),
    close: () => Promise.resolve(),
  };
  const traced = new TracedClusters(recorder, 0);
  const clusters = Array.from({ length: 20 }, () => ({
    hosting,
    events: new ClusterEvents(),
    traces: new TraceRequests(() => undefined),
  }));
  const tracings = clusters.flatMap((cluster) => traced.follow(cluster) ?? []);
  const tracing = () => clusters.filter((cluster) => cluster.traces.every === 1).length;
  expect(tracing()).toBe(atFirst);
  for (const splitTerms of [0, 1, 1, 0, 0]) for (const each of tracings) each.add({ splitTerms });
  expect(tracing()).toBe(atLast);
  await Promise.all(tracings.map((each) => each.end()));
  expect([tracing(), saved.length]).toEqual([0, traces]);
});
