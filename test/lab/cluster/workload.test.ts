// @module-tag slow
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Acknowledgement } from '../../../src/lab/cluster/clusterEvents';
import type { JobEnd } from '../../../src/lab/cluster/clients';
import { Workload, type WorkloadPort } from '../../../src/lab/cluster/workload';
import { decodeCommand, encodeCommand, type Command } from '../../../src/node/kv/command';
import { seededRandom } from '../../../src/node/random';
import type { Detour } from '../../../src/shared/cluster/clientCommand';
import type { Outcome } from '../../../src/shared/cluster/control/toLab';
import type { ClientRequest } from '../../../src/shared/cluster/control/toNode';
import type { NodeId } from '../../../src/shared/basics/ids';
import type { ClientEvent } from '../../../src/shared/safety/clientEvent';
import { MAX_COMMAND_BYTES } from '../../../src/node/transport/wireFormat';
import { MAX_VALUE_BYTES, type Load } from '../../../src/shared/cluster/load';
import { REAL_TIME } from '../../clusterClock';

const OK: Outcome = { ok: true, index: 1, term: 1, result: new Uint8Array([0]) };

/** A cluster that notes what it is asked; the test answers. */
class Scripted implements WorkloadPort {
  leads: NodeId | null = 1;
  readonly running = new Set([1, 2, 3]);
  readonly requests: { node: NodeId; requestId: number; command: Command }[] = [];
  readonly latencies: number[] = [];
  readonly heldBackAt: number[] = [];

  resumed = -Infinity;

  resumedMs(): number {
    return this.resumed;
  }

  leader(): NodeId | null {
    return this.leads;
  }
  request(node: NodeId, requests: readonly ClientRequest[]): boolean {
    if (!this.running.has(node)) return false;
    for (const { requestId, command } of requests) {
      this.requests.push({ node, requestId, command: decodeCommand(command)! });
    }
    return true;
  }
  acknowledged({ latencyMs }: Acknowledgement): void {
    this.latencies.push(latencyMs);
  }
  heldBack(perSecond: number): void {
    this.heldBackAt.push(perSecond);
  }
  readonly told: ClientEvent[] = [];
  client(event: ClientEvent): void {
    this.told.push(event);
  }
  /** What has been asked since the last call. */
  taken(): { node: NodeId; requestId: number; command: Command }[] {
    return this.requests.splice(0);
  }
}

let port: Scripted;
let workload: Workload;
let ends: JobEnd[];
let detours: Detour[];

beforeEach(() => {
  vi.useFakeTimers();
  port = new Scripted();
  workload = new Workload(port, seededRandom(1), false, REAL_TIME);
  ends = [];
  detours = [];
});
/** Sends a person's command to a node. What became of it is in `ends`, and who was asked in vain in `detours`. */
function put(node: NodeId = 1): void {
  void workload
    .send({ type: 'put', key: 'x', value: '1' }, node, (detour) => detours.push(detour))
    .then((end) => ends.push(end));
}

function answer(node: NodeId, requestIds: readonly number[], outcome = OK): void {
  workload.answered(
    node,
    requestIds.map((requestId) => ({ requestId, outcome })),
  );
}

afterEach(() => {
  workload.stop();
  vi.useRealTimers();
});

describe('client load', () => {
  it('uses keys in one of ten commands, at most 50 a second, and reports their results', () => {
    workload.setLoad({ clientLoadPerSecond: 100 });
    vi.advanceTimersByTime(1000);
    const asked = port.taken();
    expect(asked.filter(({ command }) => command.type !== 'noop')).toHaveLength(10);
    expect(port.told.filter(({ type }) => type === 'called')).toHaveLength(10);
    answer(
      1,
      asked.map(({ requestId }) => requestId),
    );
    expect(port.told.filter(({ type }) => type === 'answered')).toHaveLength(10);
    workload.setLoad({ clientLoadPerSecond: 5000 });
    vi.advanceTimersByTime(110);
    expect(port.taken().filter(({ command }) => command.type !== 'noop')).toHaveLength(5);
    workload.stop();
    // Nobody answered these: they may still happen.
    expect(port.told.filter(({ type }) => type === 'gaveUp')).toHaveLength(5);
  });

  it('issues the configured number of commands per second, each with its own number', () => {
    workload.setLoad({ clientLoadPerSecond: 500 });
    vi.advanceTimersByTime(2000);
    const numbers = port.taken().map(({ command }) => `${command.clientId}/${command.sequence}`);
    const different = new Set(numbers).size;
    expect(different).toBeGreaterThanOrEqual(996);
    expect(different).toBeLessThanOrEqual(1000);
  });

  it('supports low rates, and stops at a rate of 0', () => {
    workload.setLoad({ clientLoadPerSecond: 0.5 });
    vi.advanceTimersByTime(10_010);
    const asked = new Set(port.taken().map(({ requestId }) => requestId));
    expect(asked.size).toBe(5);
    workload.setLoad({ clientLoadPerSecond: 0 });
    answer(1, [...asked]);
    vi.advanceTimersByTime(10_000);
    expect(port.taken()).toEqual([]);
  });

  it('measures from issue to acknowledgement, waiting for a leader included', () => {
    port.leads = null;
    workload.setLoad({ clientLoadPerSecond: 100 });
    vi.advanceTimersByTime(12);
    workload.setLoad({ clientLoadPerSecond: 0 });
    expect(workload.oldestOpenMs).not.toBeNull();
    vi.advanceTimersByTime(500);
    expect(port.taken()).toEqual([]);
    port.leads = 2;
    vi.advanceTimersByTime(4);
    const [request] = port.taken();
    expect(request?.node).toBe(2);
    vi.advanceTimersByTime(3);
    answer(2, [request!.requestId]);
    // Issued at 10 ms, acknowledged at 12 + 500 + 4 + 3.
    expect(port.latencies).toEqual([509]);
    expect(workload.oldestOpenMs).toBeNull();
  });

  it('measures from when a command was due, not from when its client sent it', () => {
    workload.setLoad({ clientLoadPerSecond: 300 });
    vi.advanceTimersByTime(4);
    const [request] = port.taken();
    vi.advanceTimersByTime(3);
    answer(1, [request!.requestId]);
    // Due after a third of 10 ms; the client's timers know whole ms.
    expect(port.latencies).toEqual([expect.closeTo(7 - 10 / 3, 6)]);
  });

  it('sends each command when it is due, whatever else is in flight', () => {
    workload.setLoad({ clientLoadPerSecond: 200 });
    for (const number of [1, 2, 3]) {
      vi.advanceTimersByTime(5);
      expect(port.taken().filter(({ requestId }) => requestId === number)).toHaveLength(1);
    }
  });

  it('follows a new rate immediately, however far off the old rate’s next command was', () => {
    workload.setLoad({ clientLoadPerSecond: 0.1 });
    vi.advanceTimersByTime(100);
    workload.setLoad({ clientLoadPerSecond: 100 });
    vi.advanceTimersByTime(10);
    expect(port.taken()).toHaveLength(1);
  });

  it('at a low rate does not delay a user’s command that its leader has lost', () => {
    workload.setLoad({ clientLoadPerSecond: 0.1 });
    put();
    port.taken();
    port.leads = null;
    workload.nodeGone(1);
    vi.advanceTimersByTime(100);
    port.leads = 2;
    vi.advanceTimersByTime(4);
    expect(port.taken().map(({ command }) => command.type)).toEqual(['put']);
  });

  it('has at most a thousand commands in flight, and queues the others', () => {
    workload.setLoad({ clientLoadPerSecond: 20_000 });
    vi.advanceTimersByTime(100);
    const asked = port.taken();
    expect(asked).toHaveLength(1000);
    answer(1, [asked[0]!.requestId]);
    const next = port.taken();
    expect(next).toHaveLength(1);
    expect(next[0]!.command.clientId).toBe(asked[0]!.command.clientId);
    expect(next[0]!.command.sequence).toBe(asked[0]!.command.sequence + 1);
  });
});

describe('when the cluster does not keep up', () => {
  /** Answers so many a second of what it is asked, for so long. */
  function serve(perSecond: number, ms: number): number {
    let asked: number[] = [];
    for (let passedMs = 0; passedMs < ms; passedMs += 10) {
      vi.advanceTimersByTime(10);
      asked = [...asked, ...port.taken().map(({ requestId }) => requestId)];
      answer(1, asked.splice(0, perSecond / 100));
    }
    return asked.length;
  }

  it('clients are held back, and that is reported once', () => {
    workload.setLoad({ clientLoadPerSecond: 5000 });
    serve(2000, 20_000);
    expect(port.heldBackAt).toEqual([5000]);
    expect(port.latencies).toHaveLength(40_000);
  });

  it('commands wait two seconds at most for a free client', () => {
    workload.setLoad({ clientLoadPerSecond: 5000 });
    serve(2000, 20_000);
    // At most 1,000 are under way, for half a second.
    expect(Math.max(...port.latencies)).toBeLessThan(2600);
  });

  it('a user’s command does not wait for the load’s clients', () => {
    workload.setLoad({ clientLoadPerSecond: 5000 });
    serve(2000, 10_000);
    port.taken();
    put();
    expect(port.taken().map(({ command }) => command.type)).toEqual(['put']);
  });

  it('a live leader is sent each command only once', () => {
    workload.setLoad({ clientLoadPerSecond: 5000 });
    vi.advanceTimersByTime(10_000);
    expect(port.taken()).toHaveLength(1000);
  });

  it('lowering the rate lets every command complete again', () => {
    workload.setLoad({ clientLoadPerSecond: 5000 });
    serve(2000, 10_000);
    workload.setLoad({ clientLoadPerSecond: 1000 });
    serve(4000, 10_000);
    port.latencies.length = 0;
    serve(4000, 1000);
    expect(port.latencies).toHaveLength(1000);
    expect(port.heldBackAt).toEqual([5000]);
  });
});

describe('a long time without a leader', () => {
  it('queues at most 100,000 commands', () => {
    port.leads = null;
    workload.setLoad({ clientLoadPerSecond: 20_000 });
    vi.advanceTimersByTime(4_900);
    expect(port.heldBackAt).toEqual([]);
    vi.advanceTimersByTime(1_000);
    expect(port.heldBackAt).toEqual([20_000]);
  });
});

describe('a user’s command', () => {
  it('follows a redirect, under the same number', () => {
    put();
    const [first] = port.taken();
    answer(1, [first!.requestId], { ok: false, reason: 'notLeader', leader: 3 });
    const [second] = port.taken();
    expect(second).toEqual({ ...first, node: 3 });
    expect(detours).toEqual([{ node: 1, why: 'redirected' }]);
  });

  it.each([
    { reason: 'notLeader', leader: null },
    { reason: 'transferring', leader: 1 },
  ] as const)('is declined, not redirected, by a node that names no other leader: $reason', (refusal) => {
    put();
    answer(1, [port.taken()[0]!.requestId], { ok: false, ...refusal });
    expect(detours).toEqual([{ node: 1, why: 'declined' }]);
  });

  it('is sent again, under the same number, when its leader is gone', async () => {
    put();
    const [first] = port.taken();
    port.running.delete(1);
    port.leads = null;
    workload.nodeGone(1);
    vi.advanceTimersByTime(150);
    expect(port.taken()).toEqual([]);
    port.leads = 2;
    vi.advanceTimersByTime(4);
    expect(port.taken()).toEqual([{ ...first, node: 2 }]);
    answer(2, [first!.requestId]);
    await vi.advanceTimersByTimeAsync(0);
    expect(ends).toMatchObject([{ type: 'applied', node: 2, index: 1, term: 1 }]);
    expect(detours).toEqual([{ node: 1, why: 'gone' }]);
  });

  it('is sent again to the new leader when the old one stays silent', () => {
    put();
    port.taken();
    port.leads = 2;
    vi.advanceTimersByTime(120);
    expect(port.taken().map(({ node }) => node)).toEqual([2]);
    expect(detours).toEqual([{ node: 1, why: 'gone' }]);
  });

  it('is unaffected by a late refusal from a node that no longer has it', () => {
    put();
    const [first] = port.taken();
    answer(1, [first!.requestId], { ok: false, reason: 'notLeader', leader: 3 });
    port.taken();
    answer(1, [first!.requestId], { ok: false, reason: 'lost', leader: null });
    vi.advanceTimersByTime(50);
    expect(port.taken()).toEqual([]);
  });

  it('is abandoned with an unknown outcome after 10 s without an answer from the leader', async () => {
    put();
    port.taken();
    await vi.advanceTimersByTimeAsync(9_999);
    expect(ends).toEqual([]);
    await vi.advanceTimersByTimeAsync(1);
    expect(ends).toEqual([{ type: 'unknown', because: 'timeout' }]);
    port.leads = 2;
    await vi.advanceTimersByTimeAsync(1000);
    expect(port.taken()).toEqual([]);
    expect(workload.oldestOpenMs).toBeNull();
  });

  it('is definitely refused after 10 s in which no leader accepted it', async () => {
    port.leads = null;
    put(2);
    const [first] = port.taken();
    answer(2, [first!.requestId], { ok: false, reason: 'notLeader', leader: null });
    await vi.advanceTimersByTimeAsync(10_000);
    expect(ends).toEqual([{ type: 'refused', because: 'timeout' }]);
  });

  it('may be in the log if its leader crashed and no new leader is elected', async () => {
    put();
    port.leads = null;
    workload.nodeGone(1);
    await vi.advanceTimersByTimeAsync(10_000);
    expect(ends).toEqual([{ type: 'unknown', because: 'timeout' }]);
  });

  it('ends with the cluster', async () => {
    put();
    workload.stop();
    await vi.advanceTimersByTimeAsync(0);
    expect(ends).toEqual([{ type: 'unknown', because: 'stopped' }]);
  });
});

describe('a closed load', () => {
  const load = { clientLoadPerSecond: 0, clients: 8 };

  it('has one command in flight per client, and sends the next as soon as that is answered', () => {
    workload.setLoad(load);
    vi.advanceTimersByTime(50);
    const first = port.taken();
    expect(new Set(first.map(({ command }) => command.clientId)).size).toBe(8);
    expect(first).toHaveLength(8);
    answer(
      1,
      first.slice(0, 3).map(({ requestId }) => requestId),
    );
    expect(port.taken()).toHaveLength(3);
    workload.setLoad({ clientLoadPerSecond: 0 });
    answer(
      1,
      first.slice(3).map(({ requestId }) => requestId),
    );
    vi.advanceTimersByTime(1000);
    expect(port.taken()).toEqual([]);
  });

  it('waits for a leader without more commands than clients', () => {
    port.leads = null;
    workload.setLoad(load);
    vi.advanceTimersByTime(5000);
    port.leads = 1;
    vi.advanceTimersByTime(10);
    expect(port.taken()).toHaveLength(8);
    expect(port.heldBackAt).toEqual([]);
  });
});

describe('a load', () => {
  /** The first commands of 500 clients. */
  const asked = (load: Partial<Load>): Command[] => {
    workload.setLoad({ clientLoadPerSecond: 0, clients: 500, ...load });
    vi.advanceTimersByTime(10);
    return port.taken().map(({ command }) => command);
  };

  it('writes values of the configured size', () => {
    const values = asked({ valueBytes: 1024 }).flatMap((command) =>
      command.type === 'put' ? command.value.length : [],
    );
    expect(values.filter((length) => length === 1024).length).toBeGreaterThan(490);
  });

  it('has the configured share of reads', () => {
    const reads = asked({ reads: 0.3 }).filter(({ type }) => type === 'get').length;
    expect(reads).toBeGreaterThan(110);
    expect(reads).toBeLessThan(190);
  });

  it('uses some keys more than others if they are skewed', () => {
    const first = (commands: Command[]) =>
      commands.filter((command) => 'key' in command && command.key === 'load 1').length;
    expect(first(asked({ keySkew: 1.5 }))).toBeGreaterThan(100);
  });

  it('has commands that fit in one datagram, even with the largest values', () => {
    const put = { type: 'put', key: 'load 1000', value: 'x'.repeat(MAX_VALUE_BYTES) } as const;
    const command = encodeCommand({ ...put, clientId: 2 ** 48 - 1, sequence: 2 ** 48 - 1 });
    expect(command.length).toBeLessThanOrEqual(MAX_COMMAND_BYTES);
  });
});

it('Poisson arrivals come at the same rate, but not evenly', () => {
  workload.setLoad({ clientLoadPerSecond: 1000, arrivals: 'poisson' });
  const counts = Array.from({ length: 100 }, () => {
    vi.advanceTimersByTime(10);
    const commands = port.taken();
    answer(
      1,
      commands.map(({ requestId }) => requestId),
    );
    return commands.length;
  });
  const all = counts.reduce((sum, count) => sum + count, 0);
  expect(all).toBeGreaterThan(900);
  expect(all).toBeLessThan(1100);
  // Counts of a Poisson process vary as much as their mean; even ones hardly do.
  const variance = counts.reduce((sum, count) => sum + (count - all / 100) ** 2, 0) / 100;
  expect(variance).toBeGreaterThan(5);
});

describe('a light load on hosted clusters', () => {
  const hosted = (seed) => {
    const one = new Workload(port, seededRandom(seed), true, REAL_TIME);
    one.setLoad({ clientLoadPerSecond: 2 });
    return one;
  };

  it('keeps its rate, and is sent at twenty moments per interval however many clusters run', () => {
    const all = Array.from({ length: 200 }, (_, seed) => hosted(seed));
    vi.advanceTimersByTime(1000);
    port.taken();
    const perMs = Array.from({ length: 500 }, () => {
      vi.advanceTimersByTime(1);
      return port.taken().length;
    });
    for (const one of all) one.stop();
    expect(perMs.reduce((sum, count) => sum + count)).toBe(200);
    expect(perMs.filter((count) => count > 0)).toHaveLength(20);
  });

  it('sleeps from an answer until the next command', () => {
    workload = hosted(1);
    vi.advanceTimersToNextTimer();
    answer(1, [port.taken()[0].requestId]);
    vi.advanceTimersToNextTimer();
    expect(port.taken()).toHaveLength(1);
  });
});
