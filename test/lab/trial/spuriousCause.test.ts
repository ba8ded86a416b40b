import { describe, expect, it } from 'vitest';
import {
  causeOfMissedHeartbeat,
  type SentMessage,
  type MissedHeartbeat,
} from '../../../src/lab/trial/spuriousCause';

const arriving = (atMs: number, oneWayMs = 10): SentMessage => ({ atMs, arrivesMs: atMs + oneWayMs });
const lost = (atMs: number): SentMessage => ({ atMs, arrivesMs: Infinity });

/** A server that stands at 250 ms; heartbeats every 50 ms, of which it heard the one sent at 100. */
function causeOf(unheard: readonly SentMessage[], odd: Partial<MissedHeartbeat> = {}) {
  return causeOfMissedHeartbeat({
    sent: [lost(0), arriving(50), arriving(100), ...unheard],
    stoodMs: 250,
    heartbeatMs: 50,
    pausedSince: () => false,
    cutFromLeader: false,
    cutToLeader: false,
    ...odd,
  });
}

const LATE = [150, 200, 250].map((atMs) => arriving(atMs, 101));

describe('the cause of a missed heartbeat', () => {
  it('is lateness if heartbeats were slow, ignoring losses before the last one received', () => {
    expect(causeOf(LATE)).toBe('lateHeartbeat');
  });

  it('is loss if a heartbeat was lost after the last one received', () => {
    expect(causeOf([lost(150), ...LATE.slice(1)])).toBe('lostDatagrams');
    expect(causeOf([...LATE.slice(0, 2), lost(250)])).toBe('lostDatagrams');
  });

  it('is a stall if the leader’s next heartbeat is more than 0.25 ms overdue', () => {
    expect(causeOf([])).toBe('stall');
    const lastSentAt = (atMs: number) => causeOf([...LATE.slice(0, 1), arriving(atMs, 101)]);
    expect(lastSentAt(199.7)).toBe('stall');
    expect(lastSentAt(199.75)).toBe('lateHeartbeat');
  });

  it('is a stall if the leader never sent anything', () => {
    expect(causeOf([], { sent: [] })).toBe('stall');
  });

  it('is a pause if either server was paused since the last heartbeat arrived', () => {
    expect(causeOf(LATE, { pausedSince: (atMs) => atMs <= 110 })).toBe('paused');
    expect(causeOf(LATE, { pausedSince: (atMs) => atMs < 110 })).toBe('lateHeartbeat');
    expect(causeOf([], { sent: [], pausedSince: (atMs) => atMs === -Infinity })).toBe('paused');
  });

  it('treats a heartbeat that arrives exactly at the timeout as received', () => {
    const pausedSince = (atMs: number) => atMs < 250;
    expect(causeOf([arriving(240)], { pausedSince })).toBe('lateHeartbeat');
  });

  it('is an asymmetric link if only the link from the leader is cut, and loss if both are', () => {
    const cutBoth = { cutFromLeader: true, cutToLeader: true };
    expect(causeOf([lost(150)], { cutFromLeader: true })).toBe('asymmetricLink');
    expect(causeOf(LATE, cutBoth)).toBe('lostDatagrams');
    expect(causeOf(LATE, { cutToLeader: true })).toBe('lateHeartbeat');
    expect(causeOf([lost(150)], { ...cutBoth, pausedSince: () => true })).toBe('paused');
  });
});
