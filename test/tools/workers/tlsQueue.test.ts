import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { createServer, rootCertificates } from 'node:tls';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { connectQueue } from '../../../src/tools/workers/connection';
import { runWorker } from '../../../src/tools/workers/worker';
import { freePort } from '../../../src/lab/systems/freePort';
import { SweepMachines } from '../../../src/service/jobs/sweepMachines';
import { openQueue } from '../../../src/tools/workers/openQueue';
import { VERSION } from '../../../src/service/version';
import { parseQueueAddress } from '../../../src/shared/sweep/queueAddress';
import { folderForSuite } from '../../folders';
import { raftLab } from '../../main/cli/raftLab';
import { startRedis, type RedisServer } from '../../redisServer';
import { needs } from '../../needs';

describe('a queue with TLS and its own certificate', needs('redis-server'), () => {
  const folder = folderForSuite();
  let redis: RedisServer;
  let address: string;
  let certificate: string;
  let key: string;

  beforeAll(async () => {
    [certificate, key] = [join(folder, 'queue.crt'), join(folder, 'queue.key')];
    // The recipe of docs/machines.md.
    const request = 'req -x509 -newkey rsa:2048 -nodes -subj /CN=queue -addext subjectAltName=DNS:localhost';
    await promisify(execFile)('openssl', [...request.split(' '), '-keyout', key, '-out', certificate]);
    const port = await freePort();
    const tls = ['--tls-port', `${port}`, '--tls-cert-file', certificate, '--tls-key-file', key];
    redis = await startRedis(0, ...tls, '--tls-auth-clients', 'no');
    address = `rediss://localhost:${port}`;
  });
  afterAll(async () => {
    await redis.stop();
  });

  it('carries a sweep when both sides have the CA file', async () => {
    const stop = new AbortController();
    const worker = runWorker({
      queue: await connectQueue(parseQueueAddress(address), certificate),
      name: 'helper',
      version: VERSION,
      threads: 1,
      spawner: { fork: () => expect.unreachable() },
      dataFolder: folder,
      signal: stop.signal,
      say: () => undefined,
    });
    const sweep = `sweep --engine simulation --vary latency=1,2 --trials 20 --on ${address}`;
    const { code, err } = await raftLab(sweep, '--cacert', certificate, '--out', folder);
    stop.abort();
    await worker;
    expect(code, err).toBe(0);
  });

  it('is rejected without the CA file, with a wrong CA file, or under another host name', async () => {
    const other = join(folder, 'other.crt');
    await writeFile(other, rootCertificates[0]!);
    expect((await raftLab(`worker ${address}`)).err).toMatch(/is not trusted here.*--cacert/);
    expect((await raftLab(`worker ${address} --cacert`, other)).err).toContain('is not trusted here');
    const byIp = address.replace('localhost', '127.0.0.1');
    expect((await raftLab(`worker ${byIp} --cacert`, certificate)).err).toContain('is for another host');
  });

  it('can be selected in the UI with a pasted CA file path', async () => {
    const machines = new SweepMachines(openQueue);
    await expect(machines.choose({ address, caFile: key })).rejects.toThrow('has no PEM certificate');
    await expect(machines.choose({ address, caFile: 'queue.crt' })).rejects.toThrow('not an absolute path');
    expect(machines.queue).toBeNull();
    expect(await machines.choose({ address, caFile: `"${certificate}"` })).toBe(address);
  });

  it('receives the host name through SNI', async () => {
    const names: unknown[] = [];
    const server = createServer({ cert: await readFile(certificate), key: await readFile(key) }, (socket) => {
      names.push(socket.servername);
      socket.destroy();
    }).listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const named = parseQueueAddress(`rediss://localhost:${(server.address() as AddressInfo).port}`);
    await expect(connectQueue(named, certificate)).rejects.toThrow('There is no queue');
    expect(names).toEqual(['localhost']);
  });
});

it.each([
  ['worker rediss://127.0.0.1:1 --cacert missing.crt', 'There is no file missing.crt.'],
  ['worker redis://127.0.0.1:1 --cacert package.json', 'A CA file needs a queue with TLS'],
  ['sweep --vary latency=1,2 --cacert package.json', 'add --on'],
])('%s is refused', async (line, message) => {
  const { code, err } = await raftLab(line);
  expect([code, err]).toEqual([2, expect.stringContaining(message)]);
});
