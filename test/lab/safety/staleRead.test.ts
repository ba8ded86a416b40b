import { expect, it } from 'vitest';
import { ServedCluster } from './clientsOfCluster';
import { clientsChecked } from '../linearizability/histories';

it.each([1, 2, 3])('reads through the log are linearizable under crashes and cuts (seed %i)', (seed) => {
  const cluster = new ServedCluster({ nodes: 3, seed }, { readsLocally: false });
  cluster.run(20_000);
  expect(cluster.history.violations).toEqual([]);
  expect(cluster.history.checked).toBeGreaterThan(500);
  expect(cluster.history.undecided).toBe(0);
});

it('the checker detects a stale read by a deposed leader that answers from its own store', () => {
  const cluster = new ServedCluster({ nodes: 3, seed: 1 }, { readsLocally: true });
  cluster.run(60_000);
  const [violation] = cluster.history.violations;
  expect(violation?.text).toMatch(
    /^c\d+ read "\d+" from "x" after c\d+ had (read|written) "\d+", and no write in between explains it$/,
  );
  const events = violation!.events.filter((event) => 'client' in event);
  expect(clientsChecked(events).violations[0]?.text).toBe(violation!.text);
  expect(events.length).toBeLessThan(12);
});
