import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { decodeResult } from '../../src/node/kv/result';
import { encodeCommand } from '../../src/node/kv/command';
import type { NodeConfig } from '../../src/shared/cluster/control/toNode';
import { monotonicMs } from '../../src/shared/basics/time';
import { folderForTest } from '../folders';
import { configOf, NodeProcess } from './nodeProcess';
import { NODE_ENTRY } from './support';
import { needs } from '../needs';

let folder: string;
let walPath: string;
const nodes: NodeProcess[] = [];

beforeEach(() => {
  folder = folderForTest();
  walPath = join(folder, 'node.wal');
});
afterEach(async () => {
  await Promise.all(nodes.splice(0).map((node) => node.kill()));
});

function forkNode(): NodeProcess {
  const node = new NodeProcess(NODE_ENTRY);
  nodes.push(node);
  return node;
}

/** A node that leads its cluster of one. */
async function soleLeader(changes: Partial<NodeConfig> = {}): Promise<{ node: NodeProcess; port: number }> {
  const node = forkNode();
  const { port } = await node.start(configOf({ walPath, ...changes }));
  node.send({ type: 'peers', ports: [[1, port]] });
  await node.until(() => node.status?.role === 'leader');
  return { node, port };
}

const put = (sequence: number, value: string) =>
  encodeCommand({ type: 'put', clientId: 1, sequence, key: 'k', value });
const get = (sequence: number) => encodeCommand({ type: 'get', clientId: 2, sequence, key: 'k' });

async function read(node: NodeProcess, sequence = 1): Promise<unknown> {
  const outcome = await node.request(1000 + sequence, get(sequence));
  return outcome.ok && decodeResult(outcome.result);
}

describe('one real node', () => {
  it('bundles only the mini build of zod, because it is restarted after every crash', async () => {
    const program = join(NODE_ENTRY, '../raftNode.cjs');
    const modules = (await readFile(program, 'utf8')).match(/node_modules\/zod\/v4\/\w+/g);
    expect(modules).toContain('node_modules/zod/v4/mini');
    expect(modules).not.toContain('node_modules/zod/v4/classic');
  });

  it('leads a single-node cluster, and its acknowledged writes survive SIGKILL', async () => {
    const { node: first, port } = await soleLeader();
    expect(await first.request(1, put(1, 'kept'))).toMatchObject({ ok: true });
    // One, or more where a write takes longer than the election timeout.
    const currentTerm = first.status!.currentTerm;
    await first.kill();

    const second = forkNode();
    const listening = await second.start(configOf({ walPath, port }));
    expect(listening).toMatchObject({ port, recovered: { currentTerm, lastLogIndex: 2, tornBytes: 0 } });
    second.send({ type: 'peers', ports: [[1, port]] });
    await second.until(() => second.status?.role === 'leader');
    expect(second.status?.currentTerm).toBeGreaterThan(currentTerm);
    expect(await read(second)).toEqual({ status: 'value', value: 'kept' });
  });

  it('reports all durable entries before it answers a log read, because a crash may follow', async () => {
    const { node } = await soleLeader({ reporting: { intervalMs: 10_000, deadlines: false } });
    await node.request(1, put(1, 'kept'));
    node.send({ type: 'readLog', requestId: 1, fromIndex: 1, count: 10 });
    const { durableIndex } = await node.next('log');
    expect(durableIndex).toBeGreaterThanOrEqual(2);
    expect(node.reportedIndex).toBe(durableIndex);
  });

  it('does not re-execute a command after a restart (§8)', async () => {
    const { node: first, port } = await soleLeader();
    await first.request(1, put(1, 'first'));
    await first.request(
      2,
      encodeCommand({ type: 'put', clientId: 3, sequence: 1, key: 'k', value: 'later' }),
    );
    await first.kill();
    const { node: second } = await soleLeader({ port });
    expect(await second.request(3, put(1, 'first'))).toMatchObject({ ok: true });
    expect(await read(second)).toEqual({ status: 'value', value: 'later' });
  });

  it('truncates the torn tail of its log and reports it', async () => {
    const { node: first } = await soleLeader();
    await first.request(1, put(1, 'kept'));
    await first.kill();
    const log = await readFile(walPath);
    await writeFile(walPath, Buffer.concat([log, Buffer.alloc(100)]));
    expect(await forkNode().start(configOf({ walPath }))).toMatchObject({ recovered: { tornBytes: 100 } });
    expect(await readFile(walPath)).toEqual(log);
  });

  it('persists nothing with durability memory', async () => {
    const { node } = await soleLeader({ durability: 'memory', walPath: null });
    await node.request(1, put(1, 'here'));
    expect(await read(node)).toEqual({ status: 'value', value: 'here' });
    await node.kill();
    const { node: second } = await soleLeader({ durability: 'memory', walPath: null });
    expect(await read(second)).toEqual({ status: 'missing' });
  });

  it('applies new timing settings at the given time while running', async () => {
    const node = forkNode();
    const slow = { ...configOf({}).timing, electionTimeoutMinMs: 50_000, electionTimeoutMaxMs: 60_000 };
    const startMs = performance.now();
    const { port } = await node.start(configOf({ walPath, timing: slow }));
    node.send({ type: 'peers', ports: [[1, port]] });
    await node.until(() => node.status !== null);
    node.send({ type: 'retune', applyAtMs: 0, timing: configOf({}).timing });
    await node.until(() => node.status?.role === 'leader');
    // The first timing would have taken at least 50 s.
    expect(performance.now() - startMs).toBeLessThan(slow.electionTimeoutMinMs);
  });
});

describe('a leader asked to send a heartbeat at a given time', () => {
  it('reports how late the heartbeat was', async () => {
    const { node } = await soleLeader();
    const atMs = monotonicMs() + 5;
    node.send({ type: 'heartbeat', atMs });
    const told = await node.until(() =>
      node.facts.find(
        ({ fact }) => fact.type === 'timerFired' && fact.timer === 'heartbeat' && fact.deadlineMs === atMs,
      ),
    );
    expect(told).toMatchObject({ fact: { lateMs: told.atMs - atMs } });
    expect(told.atMs).toBeGreaterThanOrEqual(atMs);
  });
});

describe('a node reports a fatal error and exits', () => {
  async function failure(node: NodeProcess) {
    const { code, message } = await node.next('failed');
    expect(await node.exited).toEqual({ code: 1, signal: null });
    return { code, message };
  }

  it('when its log is damaged', async () => {
    const { node: first } = await soleLeader();
    await first.request(1, put(1, 'kept'));
    await first.kill();
    const log = await readFile(walPath);
    log[40]! ^= 1;
    await writeFile(walPath, log);
    const node = forkNode();
    await node.next('ready');
    node.send({ type: 'start', config: configOf({ walPath }) });
    const { code, message } = await failure(node);
    expect(code).toBe('log-corrupt');
    expect(message).toContain(walPath);
  });

  it('when it receives a message that it does not understand', async () => {
    const node = forkNode();
    await node.next('ready');
    node.child.send({ type: 'dance' });
    expect((await failure(node)).code).toBe('bad-argument');
  });
});

describe('a node', () => {
  it('exits when its parent lab process is gone', async () => {
    const { node } = await soleLeader();
    node.child.disconnect();
    expect(await node.exited).toEqual({ code: 0, signal: null });
  });

  it('exits on request', async () => {
    const { node } = await soleLeader();
    node.send({ type: 'stop' });
    expect(await node.exited).toEqual({ code: 0, signal: null });
  });

  it('ignores signals that a terminal sends to the whole process group', needs('POSIX'), async () => {
    const { node } = await soleLeader();
    node.child.kill('SIGINT');
    node.child.kill('SIGQUIT');
    expect(await node.request(1, put(1, 'still here'))).toMatchObject({ ok: true });
  });
});
