import { beforeEach, expect, it } from 'vitest';
import { InstanceClock } from '../../../src/node/hosting/instanceClock';
import { ManualClock } from '../fakes';

let shared: ManualClock;
let clock: InstanceClock;

beforeEach(() => {
  shared = new ManualClock();
  clock = new InstanceClock(shared, 15);
});

/** What the clock shows when an action due at 1100 runs at `realMs`, and after it has worked for `workMs`. */
function readings(realMs: number, workMs = 0) {
  const seen: number[] = [];
  clock
    .timer(() => {
      seen.push(clock.nowMs(), clock.absorbedMs);
      shared.now += workMs;
      seen.push(clock.nowMs());
    })
    .set(1100);
  shared.reach(realMs);
  return { startMs: seen[0], absorbedMs: seen[1], endMs: seen[2] };
}

it('a late action counts from its deadline, and its lateness stays known', () => {
  expect(readings(1106)).toEqual({ startMs: 1100, absorbedMs: 6, endMs: 1100 });
});

it('a reading between two actions is never later than the second action, nor delays it', () => {
  const seen = [readings(1106).endMs, clock.nowMs()];
  clock.act(1102, () => seen.push(clock.nowMs()));
  shared.now = 1130;
  seen.push(clock.nowMs());
  clock.act(1103, () => seen.push(clock.nowMs()));
  expect(seen).toEqual([1100, 1100, 1102, 1115, 1115]);
});

it('a completion joins the running action, or else becomes an action of its own', () => {
  const seen: number[] = [];
  const complete = () => {
    clock.enter(() => seen.push(clock.nowMs()));
  };
  shared.now = 1005;
  clock.act(1000, complete);
  complete();
  expect(seen).toEqual([1000]);
  shared.reach(1009);
  expect(seen).toEqual([1000, 1005]);
});

it('lateness beyond what the links absorb shows on the clock', () => {
  expect(readings(1120)).toMatchObject({ startMs: 1105, absorbedMs: 15 });
});

it.each([
  [0.25, 1100.25],
  [6, 1101],
  [30, 1119],
])('a write of %d ms that begins 4 ms late ends at %d', (workMs, endMs) => {
  expect(readings(1104, workMs).endMs).toBe(endMs);
});

it('an action never begins before the previous one has ended', () => {
  readings(1104, 6);
  let startMs = 0;
  clock.act(1100.5, () => (startMs = clock.nowMs()));
  expect(startMs).toBe(1101);
});

it('holding or closing one node’s clock leaves the others running', () => {
  const [closed, other] = [new InstanceClock(shared, 15), new InstanceClock(shared, 15)];
  const ran: string[] = [];
  clock.runAt(1010, () => ran.push('held'));
  closed.runAt(1010, () => ran.push('closed'));
  other.runAt(1010, () => ran.push('other'));
  clock.hold();
  closed.close();
  shared.reach(1020);
  expect(ran).toEqual(['other']);
  clock.release();
  shared.reach(1021);
  expect(ran).toEqual(['other', 'held']);
});

it('a node with charged writes counts almost nothing for a step, but still shows a stall', () => {
  clock = new InstanceClock(shared, 15, false);
  const seen: number[] = [];
  clock.act(1000, () => {
    for (shared.now of [1005, 1040]) seen.push(clock.nowMs());
  });
  expect(seen).toEqual([1000.05, 1025]);
});
