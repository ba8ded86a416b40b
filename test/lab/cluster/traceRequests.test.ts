import { beforeEach, describe, expect, it } from 'vitest';
import { TraceRequests } from '../../../src/lab/cluster/traceRequests';

let told: number[];
let claims: TraceRequests;
beforeEach(() => {
  told = [];
  claims = new TraceRequests((every) => told.push(every));
});

describe('the tracing rate', () => {
  it('follows the most demanding request, until there is none', () => {
    const window = claims.request(4);
    const measurement = claims.request(1);
    window.change(8);
    measurement.end();
    window.change(0);
    expect(told).toEqual([4, 1, 8, 0]);
    expect(claims.every).toBe(0);
  });

  it('returns to the remaining window’s request when a measurement ends', () => {
    const measurement = claims.request(1);
    const window = claims.request(2);
    measurement.end();
    expect(claims.every).toBe(2);
    const next = claims.request(1);
    window.end();
    expect(claims.every).toBe(1);
    next.end();
    next.end();
    expect(claims.every).toBe(0);
  });

  it('follows a low-priority request only while no other request wants traces', () => {
    const window = claims.request(4);
    const trace = claims.requestUnlessOthers(1);
    expect(claims.every).toBe(4);
    window.change(0);
    expect(claims.every).toBe(1);
    window.change(2);
    expect(claims.every).toBe(2);
    trace.end();
    window.end();
    expect(told).toEqual([4, 1, 2, 0]);
  });
});
