import { describe, expect, it } from 'vitest';
import type { LabFrame } from '../../../src/shared/contract/contract';
import type { LabEvent } from '../../../src/shared/cluster/labEvent';
import { EVENTS_KEPT, NOTHING_YET, reduceFrame } from '../../../src/renderer/state/cluster/frame';
import { share } from '../../../src/renderer/basics/share';
import { FakeLab } from '../fakeLab';

const event = (sequence: number): LabEvent => ({
  sequence,
  atMs: sequence,
  kind: 'info',
  node: null,
  text: `event ${sequence}`,
  marker: null,
});
const frame = (part: Partial<LabFrame>): LabFrame => ({ ...new FakeLab().frame(), ...part });

describe('the window’s lab state', () => {
  it('keeps each event once, even if it is resent after a reconnect', () => {
    let view = reduceFrame(NOTHING_YET, frame({ events: [event(1), event(2)] }));
    view = reduceFrame(view, frame({ events: [event(2), event(3)] }));
    expect(view.events.map((e) => e.sequence)).toEqual([1, 2, 3]);
  });

  it('orders events by when they happened, not by when they arrived', () => {
    const late = { ...event(3), atMs: 1.5 };
    let view = reduceFrame(NOTHING_YET, frame({ events: [event(1), event(2), late] }));
    view = reduceFrame(view, frame({ events: [late, event(4)] }));
    expect(view.events.map((e) => e.sequence)).toEqual([1, 3, 2, 4]);
  });

  it('keeps the newest events only', () => {
    const many = Array.from({ length: EVENTS_KEPT + 10 }, (_, i) => event(i));
    const view = reduceFrame(NOTHING_YET, frame({ events: many }));
    expect(view.events).toHaveLength(EVENTS_KEPT);
    expect(view.events[0]?.sequence).toBe(10);
  });

  it('sums the frames that were merged into others', () => {
    const one = reduceFrame(NOTHING_YET, frame({ coalesced: 2 }));
    expect(reduceFrame(one, frame({ coalesced: 3 })).coalesced).toBe(5);
  });

  it('records when the cluster became leaderless', () => {
    const lab = new FakeLab();
    lab.advance(2000);
    const led = reduceFrame(NOTHING_YET, lab.frame());
    expect(led.leaderlessSinceMs).toBeNull();
    lab.cluster!.act({ type: 'crashLeader' });
    const crashed = reduceFrame(led, lab.frame());
    lab.advance(33);
    const later = reduceFrame(crashed, lab.frame());
    expect(later.leaderlessSinceMs).toBe(crashed.leaderlessSinceMs);
    expect(later.leaderlessSinceMs).toBe(lab.nowMs - 33);
    lab.advance(2000);
    expect(reduceFrame(later, lab.frame()).leaderlessSinceMs).toBeNull();
  });

  it('preserves the identity of unchanged objects', () => {
    const lab = new FakeLab();
    lab.advance(2000);
    const one = reduceFrame(NOTHING_YET, lab.frame());
    const two = reduceFrame(one, lab.frame());
    expect(two.cluster?.links).toBe(one.cluster!.links);
    expect(two.cluster?.settings).toBe(one.cluster!.settings);
    expect(two.cluster?.nodes[0]).toBe(one.cluster!.nodes[0]);
  });
});

describe('structural sharing', () => {
  it('returns the previous value if everything is equal', () => {
    const known = { a: [1, { b: null }], c: 'x' };
    expect(share(known, structuredClone(known))).toBe(known);
  });

  it('replaces only what differs', () => {
    const known = { a: [1, { b: 2 }], c: { d: 3 } };
    const next = share(known, { a: [1, { b: 2 }], c: { d: 4 } });
    expect(next).toEqual({ a: [1, { b: 2 }], c: { d: 4 } });
    expect(next.a).toBe(known.a);
  });

  it.each([
    [[1, 2], [1]],
    [{ a: 1, b: 2 }, { a: 1 }],
    [{ a: undefined }, {}],
    [null, {}],
    [[], {}],
  ])('treats %j and %j as different', (known, next) => {
    expect(share<unknown>(known, next)).toEqual(next);
    expect(share<unknown>(known, next)).not.toBe(known);
  });

  it('updates counters five times per second, and important changes immediately', () => {
    const lab = new FakeLab({ settings: { clientLoadPerSecond: 100 } });
    lab.advance(2000);
    const first = reduceFrame(NOTHING_YET, lab.frame());
    lab.advance(100);
    const soon = reduceFrame(first, lab.frame());
    expect(soon.latest!.nodes[0]!.commitIndex).toBeGreaterThan(first.latest!.nodes[0]!.commitIndex);
    expect(soon.cluster).toBe(first.cluster);
    lab.cluster!.act({ type: 'crashLeader' });
    const crashed = reduceFrame(soon, lab.frame());
    expect(crashed.cluster?.leader).toBeNull();
    expect(crashed.cluster?.nodes.filter((node) => node.process === 'crashed')).toHaveLength(1);
    lab.advance(150);
    const later = reduceFrame(crashed, lab.frame());
    expect(later.cluster?.nodes).toEqual(later.latest!.nodes);
  });
});
