import { describe, expect, it } from 'vitest';
import { measureWords } from '../../../src/lab/report/measureCommand';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { parseExperiment, parseSweep } from '../../../src/shared/sweep/experimentFile';
import { SYSTEMS } from '../../../src/shared/systems';
import { systemSetting, usualSettings } from '../../../src/shared/systems/measured';

const etcd = (cluster: object, more: object = {}) =>
  experimentSchema.safeParse({ system: 'etcd', cluster: { ...usualSettings('etcd'), ...cluster }, ...more });

describe('an experiment on etcd', () => {
  it('uses the minimum timeout as etcd’s election timeout, and derives the maximum from it', () => {
    const { data } = etcd({ electionTimeoutMinMs: 500, electionTimeoutMaxMs: 500, heartbeatMs: 50 });
    expect(data?.cluster).toMatchObject({ electionTimeoutMinMs: 500, electionTimeoutMaxMs: 950 });
    expect(data?.cluster.checkQuorum).toBe(true);
    expect(experimentSchema.parse(data)).toEqual(data);
  });

  it('is refused with settings that etcd itself refuses', () => {
    expect(etcd({ electionTimeoutMinMs: 300 }).error?.issues[0]?.message).toContain(
      'at least 5 heartbeat-intervals',
    );
    expect(etcd({ heartbeatMs: 7.5 }).error?.issues[0]?.message).toBe('etcd accepts only whole milliseconds');
  });

  it('is refused with settings that only the built-in nodes have', () => {
    const { error } = etcd({}, { conditions: { candidateTimeout: { minMs: 10, maxMs: 20 } } });
    expect(error?.issues[0]?.message).toBe('The lab does not support this for etcd');
    expect(etcd({}, { engine: 'simulation' }).success).toBe(false);
    expect(etcd({}, { kind: 'leader-removal' }).error?.issues[0]?.path).toEqual(['kind']);
    const timeline = [{ atMs: 5, action: { type: 'campaign', node: 1 } }];
    expect(etcd({}, { conditions: { timeline } }).error?.issues[0]?.path).toEqual([
      'conditions',
      'timeline',
      0,
      'action',
    ]);
  });

  it('has etcd’s defaults for settings that its file omits', () => {
    const { cluster, system } = parseExperiment('system: etcd\ncluster: { nodes: 5 }\n', 'e.yaml');
    expect(system).toBe('etcd');
    expect(cluster).toEqual({ ...usualSettings('etcd'), nodes: 5 });
    expect(parseExperiment('system: etcd\n', 'e.yaml').cluster).toEqual(usualSettings('etcd'));
    const shorter = parseExperiment(
      'system: etcd\ncluster: { electionTimeout: 500, heartbeatMs: 50 }',
      'e.yaml',
    );
    expect(shorter.cluster).toMatchObject({ electionTimeoutMinMs: 500, electionTimeoutMaxMs: 950 });
  });
});

it('an experiment without a system runs on the built-in nodes', () => {
  expect(experimentSchema.parse({})).not.toHaveProperty('system');
  expect(parseExperiment('cluster: { nodes: 3 }', 'e.yaml').cluster.electionTimeoutMinMs).toBe(150);
});

it('a sweep on etcd varies its election timeout, and ranges are unchanged without a system', () => {
  const file = (system: string, values: string): string =>
    `base: { ${system} }\naxes: [{ parameter: electionTimeout, values: [${values}] }]\nstop: { trials: 5 }`;
  expect(parseSweep(file('system: etcd', '500, 1000'), 's.yaml').axes).toEqual([
    { parameter: 'electionTimeoutMin', values: ['500', '1000'] },
  ]);
  expect(parseSweep(file('', '150-300'), 's.yaml').axes[0]?.parameter).toBe('electionTimeout');
});

it('NATS has its constants', () => {
  const { cluster } = parseExperiment('system: nats', 'e.yaml');
  expect(cluster).toMatchObject({
    electionTimeoutMinMs: 4000,
    electionTimeoutMaxMs: 9000,
    heartbeatMs: 1000,
    preVote: false,
    clientLoadPerSecond: 0,
  });
});

it('the lab starts each system with the defaults of its current version', () => {
  const timing = (system: 'etcd' | 'nats' | 'ovsdb') => {
    const cluster = usualSettings(system);
    const { electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs, preVote, checkQuorum } = cluster;
    return [
      electionTimeoutMinMs,
      electionTimeoutMaxMs,
      heartbeatMs,
      preVote,
      checkQuorum,
      cluster.clientLoadPerSecond,
    ];
  };
  expect(timing('etcd')).toEqual([1000, 1900, 100, true, true, 50]);
  expect(timing('nats')).toEqual([4000, 9000, 1000, false, false, 0]);
  expect(timing('ovsdb')).toEqual([1000, 2000, 333, false, true, 10]);
  expect(systemSetting('etcd', { ...usualSettings('etcd'), preVote: true })).toMatchObject({
    elections: SYSTEMS.etcd.installed.elections,
  });
});

describe('an experiment file for another system', () => {
  function refusalsOf(
    text: string,
    parse: (text: string, name: string) => unknown = parseExperiment,
  ): string[] {
    try {
      parse(text, 'f.yaml');
      return [];
    } catch (error) {
      return error.message.split('\n');
    }
  }

  it('is refused for each setting that the system does not follow, with its line', () => {
    expect(refusalsOf('system: ovsdb\ncluster:\n  preVote: true\n  heartbeatMs: 50\n')).toEqual([
      'f.yaml:3:12: cluster.preVote: OVSDB has no setting for PreVote. It would be off, not on: remove this key.',
      'f.yaml:4:16: cluster.heartbeatMs: OVSDB sends three heartbeats per election timer. It would be 333, not 50: remove this key.',
    ]);
    expect(
      refusalsOf('system: nats\ncluster: { electionTimeout: 500, clientLoadPerSecond: 5 }'),
    ).toHaveLength(2);
    expect(refusalsOf('system: etcd\ncluster: { electionTimeout: 1000-1200 }')).toEqual([
      expect.stringMatching(/It would be 1000-1900, not 1000-1200/),
    ]);
  });

  it('is refused alike for the base of a sweep', () => {
    const text =
      'base:\n  system: etcd\n  cluster: { checkQuorum: false }\naxes: [{ parameter: nodes, values: [3] }]';
    expect(refusalsOf(text, parseSweep)).toEqual([
      expect.stringMatching(/^f\.yaml:3:\d+: base\.cluster\.checkQuorum: etcd always/),
    ]);
  });

  it.each([
    'system: etcd\ncluster: { electionTimeout: 1000-1900, preVote: true, checkQuorum: true }',
    'system: etcd\ncluster: { electionTimeout: 2s, heartbeatMs: 200 }',
    'system: ovsdb\ncluster: { electionTimeoutMinMs: 600, heartbeatMs: 200 }',
    'cluster: { heartbeatMs: 50, preVote: true }',
  ])('is accepted with %j', (text) => {
    expect(refusalsOf(text)).toEqual([]);
  });

  it('may slow the disks of etcd, and of no other system', () => {
    const disks = [
      'environment: { persist: 5 }',
      'conditions: { slowDisks: [{ node: 1, delay: 5 }] }',
      'conditions: { timeline: [{ atMs: 5, action: { type: slowDisk, node: leader, delay: 5 } }] }',
    ];
    for (const disk of disks) {
      expect(parseExperiment(`system: etcd\n${disk}`, 'f.yaml').system).toBe('etcd');
      expect(() => parseExperiment(`system: ovsdb\n${disk}`, 'f.yaml')).toThrow(
        'does not support this for OVSDB',
      );
    }
  });

  it('gets only one error for a NATS workload, explaining why there is none', () => {
    expect(() => parseExperiment('system: nats\nkind: workload', 'f.yaml')).toThrow(
      /^f\.yaml:2:7: kind: NATS streams have their own leaders$/,
    );
  });
});

it('a run of etcd without PreVote is repeated without it', () => {
  const stored = parseExperiment('system: etcd\ncluster: { preVote: false }', 'test');
  expect(parseExperiment(JSON.stringify(stored), 'test').cluster.preVote).toBe(false);
  expect(measureWords(stored)).toContain('--no-pre-vote');
  expect(measureWords(parseExperiment('system: etcd', 'test'))!.join(' ')).not.toContain('pre-vote');
});
