import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { caseCount, firstSeed } from '../../seeds';
import { ChaosCluster } from './chaosCluster';

/** The usual seed is one that has found a fault in the core. */
const RUNS = { numRuns: caseCount(1500), seed: firstSeed(-855_290_260) };

const pick = fc.nat(1000);

/** One step of a schedule: a name and what it picks. Weighted so that elections succeed and entries commit. */
const step = fc.oneof(
  { weight: 40, arbitrary: fc.record({ do: fc.constant('deliver' as const), pick }) },
  {
    weight: 16,
    arbitrary: fc.record({ do: fc.constant('sync' as const), pick, count: fc.integer({ min: 1, max: 5 }) }),
  },
  { weight: 6, arbitrary: fc.record({ do: fc.constant('fire' as const), pick }) },
  { weight: 8, arbitrary: fc.record({ do: fc.constant('propose' as const), pick, value: fc.nat(65_535) }) },
  { weight: 8, arbitrary: fc.record({ do: fc.constant('read' as const), pick }) },
  { weight: 4, arbitrary: fc.record({ do: fc.constant('duplicate' as const), pick }) },
  { weight: 4, arbitrary: fc.record({ do: fc.constant('drop' as const), pick }) },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('crash' as const), pick, written: fc.nat(3) }) },
  { weight: 3, arbitrary: fc.record({ do: fc.constant('restart' as const), pick }) },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('cut' as const), pick, to: pick }) },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('heal' as const) }) },
  { weight: 3, arbitrary: fc.record({ do: fc.constant('compact' as const), pick, keep: fc.nat(3) }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('leaveBehind' as const), pick }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('readFromDeposed' as const), pick }) },
  {
    weight: 4,
    arbitrary: fc.record({
      do: fc.constant('change' as const),
      pick,
      change: fc.constantFrom('add' as const, 'remove' as const),
    }),
  },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('campaign' as const), pick }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('transfer' as const), pick, to: pick }) },
);
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

const scenario = fc.record({
  servers: fc.integer({ min: 1, max: 5 }),
  spares: fc.nat(2),
  seed: fc.nat(),
  timing: fc.record({ preVote: fc.boolean(), checkQuorum: fc.boolean() }),
});
const schedule = fc.array(step, { minLength: 50, maxLength: 600, size: 'max' });

function perform(cluster: ChaosCluster, step: Step): void {
  switch (step.do) {
    case 'deliver':
      cluster.deliver(step.pick, false);
      return;
    case 'duplicate':
      cluster.deliver(step.pick, true);
      return;
    case 'drop':
      cluster.drop(step.pick);
      return;
    case 'fire':
      cluster.fire(step.pick);
      return;
    case 'sync':
      cluster.sync(step.pick, step.count);
      return;
    case 'propose':
      cluster.propose(step.pick, step.value);
      return;
    case 'read':
      cluster.read(step.pick);
      return;
    case 'crash':
      cluster.crash(step.pick, step.written);
      return;
    case 'restart':
      cluster.restart(step.pick);
      return;
    case 'cut':
      cluster.cut(step.pick, step.to);
      return;
    case 'heal':
      cluster.heal();
      return;
    case 'compact':
      cluster.compact(step.pick, step.keep);
      return;
    case 'leaveBehind':
      cluster.leaveBehind(step.pick);
      return;
    case 'readFromDeposed':
      cluster.readFromDeposed(step.pick);
      return;
    case 'change':
      cluster.changeServers(step.change, step.pick);
      return;
    case 'campaign':
      cluster.campaign(step.pick);
      return;
    case 'transfer':
      cluster.transfer(step.pick, step.to);
  }
}

describe('Figure 3, under random schedules of delivery, loss, duplication, reordering, crash and partition', () => {
  it('the five properties hold at every step, and the cluster converges when the faults end', async () => {
    let committed = 0;
    let installed = 0;
    let reads = 0;
    let changes = 0;
    await fc.assert(
      fc.property(scenario, schedule, (options, steps) => {
        const cluster = new ChaosCluster(options);
        for (const step of steps) perform(cluster, step);
        cluster.converge(500);
        expect(cluster.converged()).toBe(true);
        committed += cluster.properties.committed;
        installed += cluster.properties.installed;
        reads += cluster.properties.reads;
        changes += cluster.properties.changes;
      }),
      RUNS,
    );
    // Schedules under which nothing ever commits or is read, or nobody needs a snapshot or joins, would prove nothing.
    expect(committed).toBeGreaterThan(1500);
    expect(installed).toBeGreaterThan(50);
    expect(reads).toBeGreaterThan(500);
    expect(changes).toBeGreaterThan(500);
  });

  it('the same seed and schedule give the same cluster, byte for byte', async () => {
    await fc.assert(
      fc.property(scenario, schedule, (options, steps) => {
        const [one, two] = [new ChaosCluster(options), new ChaosCluster(options)];
        for (const step of steps) {
          perform(one, step);
          perform(two, step);
        }
        expect(one.describe()).toBe(two.describe());
      }),
      { numRuns: 30 },
    );
  });
});
