import { describe, expect, it } from 'vitest';
import { Gate, type GuardedRequest } from '../../../src/main/server/gate';

/** How a browser on the page of `host` asks. */
function from(host: string, url: string): GuardedRequest {
  return { url, headers: { host, origin: `http://${host}` } };
}

describe('the gate', () => {
  it('on port 80 accepts a host without a port, since browsers omit the default', () => {
    const gate = new Gate(80);
    const address = `/?token=${gate.token}`;
    expect(gate.admits(from('127.0.0.1', address))).toBe('exchange');
    expect(gate.admits(from('localhost', address))).toBe('exchange');
    expect(gate.admitsSocket(from('127.0.0.1', address))).toBe(true);
    expect(gate.admits(from('evil.example', address))).toBe('refuse');
  });

  it('on another port refuses a host without a port', () => {
    const gate = new Gate(8080);
    expect(gate.admits(from('127.0.0.1:8080', `/?token=${gate.token}`))).toBe('exchange');
    expect(gate.admits(from('127.0.0.1', `/?token=${gate.token}`))).toBe('refuse');
  });
});
