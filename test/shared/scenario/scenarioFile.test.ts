import { describe, expect, it } from 'vitest';
import { LabError } from '../../../src/shared/basics/errors';
import { MAX_TIMEOUT_MS } from '../../../src/shared/cluster/settings';
import { parseScenario } from '../../../src/tools/scenarios/scenarioFile';
import { diskOf } from '../../../src/shared/scenario/scenario';

const parse = (text: string) => parseScenario(text, 'a.yaml');
const withSteps = (steps: string, cluster = '{}') =>
  parse(`name: n\nabout: a\ncluster: ${cluster}\nsteps:\n${steps}`);

describe('a scenario file', () => {
  it('names nodes by letter or number', () => {
    const [letters, numbers] = ['A', '1'].map((node) =>
      withSteps(`  - { say: s, do: { type: crash, node: ${node} }, expect: { term: { ${node}: 2 } } }`),
    );
    expect(letters).toEqual(numbers);
    expect(letters?.steps[0]?.do).toEqual([{ type: 'crash', node: 1 }]);
  });

  it('keeps values as they are typed, and null for none', () => {
    const { steps } = withSteps(
      '  - { say: 1.10, do: { type: set, key: 1, value: true }, expect: { value: { x: 1.0, y: null } } }',
    );
    expect(steps[0]?.say).toBe('1.10');
    expect(steps[0]?.do[0]).toMatchObject({ key: '1', value: 'true', through: 'leader' });
    expect(steps[0]?.expect.value).toEqual([
      { key: 'x', on: [{ node: null, value: '1.0' }] },
      { key: 'y', on: [{ node: null, value: null }] },
    ]);
  });

  it('has elections only when a step triggers them, unless it sets a timeout', () => {
    expect(withSteps('  - say: s').cluster.electionTimeoutMinMs).toBe(MAX_TIMEOUT_MS);
    const own = withSteps('  - say: s', '{ electionTimeout: 150-300, latency: 5ms }').cluster;
    expect(own).toMatchObject({
      electionTimeoutMinMs: 150,
      heartbeatMs: 75,
      latency: { kind: 'fixed', ms: 5 },
    });
  });

  it('begins with the highest term of its logs', () => {
    const { cluster } = withSteps('  - say: s', '{ logs: { A: [1, { term: 3, key: x, value: 1 }] } }');
    expect(diskOf(cluster, 1)).toEqual({
      term: 3,
      log: [
        { term: 1, set: null },
        { term: 3, set: { key: 'x', value: '1' } },
      ],
    });
    expect(diskOf(cluster, 2)).toEqual({ term: 3, log: [] });
  });

  it.each<[string, string]>([
    [
      '  - { say: s, do: { type: crash, node: Q } }',
      'a.yaml:5:19: steps.0.do.0: there is no node Q: this cluster has 5 nodes, A to E',
    ],
    ['  - { say: s, do: { type: crash, node: AB } }', 'a.yaml:5:40: steps.0.do.0.node: a node is a letter'],
    ['  - { say: s, do: { type: explode } }', 'a.yaml:5:27: steps.0.do.0.type: expected crash, restart,'],
    [
      '  - { say: s, expect: { term: two } }',
      'a.yaml:5:31: steps.0.expect.term: expected a term, or a value',
    ],
    ['  - { say: s, expect: { leeder: A } }', 'a.yaml:5:25: steps.0.expect: unknown field "leeder"'],
    ['  - { do: { type: heal } }', 'a.yaml:5:5: steps.0.say: missing'],
  ])('names the line and column of what is wrong: %j', (step, start) => {
    expect(() => withSteps(step)).toThrow(LabError);
    expect(() => withSteps(step)).toThrow(start);
  });

  it.each<[string, string]>([
    ['{ logs: { A: [2, 1] } }', 'terms in a log never decrease'],
    ['{ logs: { A: [1, 2], B: [2, 2] } }', 'A and B have an entry of the same term at index 2'],
    ['{ logs: { A: [3] }, term: 2 }', 'at least 3, the highest term in logs'],
    ['{ logs: { A: [3] }, durability: memory }', 'memory does not store a log'],
  ])('refuses logs that no cluster could have: %j', (cluster, words) => {
    expect(() => withSteps('  - say: s', cluster)).toThrow(words);
  });
});
