// @module-tag slow
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { configurationIn } from '../../../src/tools/advisor/cli/configurationFlag';
import { folderForSuite } from '../../folders';
import { raftLab } from './raftLab';

const folder = folderForSuite();

describe('--present', () => {
  it.each([
    'no-such-server.json',
    '/no-such/rancher/k3s/config.yaml',
    './no-such/etcd',
    'no-such/consul',
    'C:\\No such\\vault.hcl',
    '~/no-such/etcd-2.conf',
  ])('calls a missing file missing: %s', (path) => {
    expect(() => configurationIn(path)).toThrow(`the file ${path} does not exist`);
  });

  it('calls a folder a folder', () => {
    expect(() => configurationIn(folder)).toThrow('is a folder');
  });

  it.each([
    '',
    'election-timeout=1000',
    'election-timeout 1000',
    'controller.quorum.fetch.timeout.ms: 4000',
    'c.HeartbeatTimeout = 3 * time.Second',
    '/usr/bin/etcd --config-file /etc/etcd.yml',
    '/usr/local/bin/k3s server',
    '--pre-vote',
    'etcd:3.5.9',
  ])('takes a text as it is: %j', (text) => {
    expect(configurationIn(text)).toBe(text);
  });
});

describe('a file of delays without its prefix gets the hint', () => {
  it.each([
    'predict --latency ../ping.txt',
    'predict --persist ../ping.txt',
    'measure --timer-noise ../ping.txt',
    'advise --stall ../ping.txt',
    'advise --round-trip ../ping.txt',
    'predict --places a+b+c@a:b=3,a:c=../ping.txt,b:c=4',
    'sweep --vary latency=5,../ping.txt',
    'sweep --vary persist=../ping.txt,5',
  ])('in %s', async (line) => {
    expect(await raftLab(line)).toMatchObject({
      code: 2,
      err: expect.stringContaining('empirical:../ping.txt'),
    });
  });

  it('in an experiment file', async () => {
    const path = join(folder, 'experiment.yaml');
    await writeFile(path, 'cluster:\n  latency: ping.txt\n');
    expect((await raftLab('run', path)).err).toContain('empirical:ping.txt');
  });
});
