import { describe, expect, it } from 'vitest';
import { COMMANDS } from '../../../src/main/cli/commands';
import { LabError } from '../../../src/shared/basics/errors';
import { raftLab } from './raftLab';

describe('a refused flag names what answers the question', () => {
  it.each([
    ['advise --outage 500', /Use --stall MS\. --outage is a flag of .*measure/],
    ['measure --goal-p99=500', /Use --fail-if "downtime p99 > MS"/],
    ['predict --present x', /for predict\. --present is a flag of advise/],
    ['predict --system etcd --goal-p99 500', /does not apply with --system\. .*advise --for etcd/],
    ['predict --fail-if x', /Use --goal-p99 MS.* --fail-if is a flag of measure and run\./],
    ['predict --kind steady', /--kind is a flag of measure and sweep\./],
    ['advise --system etcd', /Use --for NAME\./],
    ['measure --heartbeat-ms 20', /Use --heartbeat\./],
    [
      'measure --clock-drift 100',
      /Set environment\.clockDriftPpm in an experiment file .* --vary clock-drift=/,
    ],
    ['measure --slow-disks 1', /Set conditions\.slowDisks in an experiment file/],
    ['run a.yaml --no-pre-vote', /--no-pre-vote is a flag of .*measure/],
    ['run a.yaml --latency 5', /Set cluster\.latency in an experiment file/],
    ['measure --nodse 3', /for measure\. Did you mean --nodes\?/],
    ['measure --system tikv', /use raft-lab predict --system tikv/],
    ['measure --system etcd --engine simulation', /use raft-lab predict --system etcd/],
    ['measure --system etcd --timer-quantum 10', /remove --system/],
    ['measure --system nats --persist 10', /use raft-lab advise --for nats --persist/],
    ['sweep --system etcd --leader 1 --vary loss=0', /remove --system/],
    ['measure --system etcd --leader A', /remove --system and use --nodes 3 .*900-1900 .*--check-quorum/],
    ['measure --system etcd --node-timeout C=5000-10000', /use raft-lab predict --system etcd/],
    [
      'predict --system etcd --node-timeout C=10000-11000',
      /10000–19900 ms, not 10000–11000 ms\. Write C=10000/,
    ],
    ['predict --system etcd --node-timeout C=60000', /at most 50000 ms/],
    ['predict --system etcd --node-timeout D=5000', /--node-timeout/],
    ['predict --node-timeout C=10000', /letter and its range/],
    ['measure --fast --kind steady', /Remove --fast/],
  ])('%s', async (line, words) => {
    expect(await raftLab(line)).toMatchObject({ code: 2, err: expect.stringMatching(words) });
  });
});

describe.each(['constructor', '__proto__', 'toString'])('%s, which every object inherits,', (word) => {
  it('is an unknown shell or command', async () => {
    expect(await raftLab('completion', word)).toMatchObject({
      code: 2,
      err: expect.stringContaining('bash'),
    });
    expect(await raftLab('complete', word, 'x')).toEqual({ code: 0, out: '', err: '' });
    expect((await raftLab(word)).code).toBe(2);
    expect((await raftLab('help', word)).code).toBe(2);
  });

  it('is accepted as text or refused by every flag', async () => {
    const commands = await Promise.all(Object.values(COMMANDS).map(({ load }) => load()));
    const flags = commands.flatMap((command) => Object.entries(command.flags));
    const broken = flags.filter(([key, { read }]) => {
      try {
        return typeof read([word], key) === 'function';
      } catch (error) {
        return !(error instanceof LabError);
      }
    });
    expect(flags.length).toBeGreaterThan(100);
    expect(broken).toEqual([]);
  });
});
