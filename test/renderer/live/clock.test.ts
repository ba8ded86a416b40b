import { describe, expect, it } from 'vitest';
import { LabClock } from '../../../src/renderer/state/cluster/clock';

const STARTED_MS = 1_700_000_000_000;
const said = (nowMs: number) => ({ nowMs, wallMs: STARTED_MS + nowMs });

describe('the window’s estimate of the lab’s clock', () => {
  it('is not known before the first frame', () => {
    expect(new LabClock().at(100)).toBeNull();
    expect(new LabClock().wallTime(5)).toBeNull();
  });

  it('uses the frame that arrived with the least delay', () => {
    const clock = new LabClock();
    clock.heard(said(1000), 40); // 40 late
    clock.heard(said(1033), 43); // 10 late
    clock.heard(said(1066), 106); // 40 late again
    expect(clock.at(200)).toBeCloseTo(1190, 0);
  });

  it('gradually forgets an unusually fast frame', () => {
    const clock = new LabClock();
    clock.heard(said(1000), 0);
    for (let i = 1; i <= 2000; i++) clock.heard(said(1000 + i * 33), i * 33 + 20);
    expect(clock.at(100_000)).toBeCloseTo(100_980, 0);
  });

  it('treats a jump of over a second as another lab’s clock', () => {
    const clock = new LabClock();
    clock.heard(said(1_000_000), 0);
    clock.heard(said(50), 100);
    expect(clock.at(100)).toBe(50);
  });

  it('stops while frozen and is correct again afterwards', () => {
    const clock = new LabClock();
    clock.heard(said(1000), 0);
    clock.freeze(10);
    clock.freeze(500);
    expect(clock.at(900)).toBe(1010);
    clock.thaw();
    expect(clock.at(900)).toBe(1900);
  });

  it('converts lab time to time of day, regardless of the frame’s delay', () => {
    const clock = new LabClock();
    clock.heard(said(1000), 5000);
    expect(clock.wallTime(900)).toBe(STARTED_MS + 900);
  });
});

it('runs as slowly as a followed cluster’s clock, and keeps the time of day real', () => {
  const clock = new LabClock();
  clock.heard({ ...said(8000), followed: { stretch: 4 } as never }, 100);
  expect([clock.at(100), clock.at(500), clock.wallTime(8000)]).toEqual([2000, 2100, STARTED_MS + 8000]);
  clock.heard(said(9000), 1100);
  expect(clock.at(1100)).toBe(9000);
});
