import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { ScenarioRun } from '../../../src/tools/scenarios/scenarioRun';
import { VirtualNodes } from '../../../src/tools/scenarios/virtualNodes';
import { parseScenario } from '../../../src/tools/scenarios/scenarioFile';

const fileOf = (step: string, cluster = ''): string =>
  `{ name: x, about: x, cluster: { nodes: 3, ${cluster} }, steps: [{ say: x, ${step} }] }`;

async function play(actions: string, expected: string, cluster = '') {
  const scenario = parseScenario(fileOf(`do: [${actions}], expect: { ${expected} }`, cluster), 'x.yaml');
  return new ScenarioRun(scenario, new VirtualNodes(scenario)).next();
}

const ELECT_A = '{ type: campaign, node: A }, { type: await, commitIndex: 1 }';

describe('the timeout action', () => {
  it.each(['latency: 0', 'latency: 15'])(
    'splits the vote among nodes that expire together, with %s',
    async (cluster) => {
      const step = await play(
        '{ type: timeout, nodes: [A, B, C] }',
        'leader: nobody, term: 1, votedFor: { A: A, B: B, C: C }',
        cluster,
      );
      expect(step?.state).toBe('held');
    },
  );

  it('is not undone by the last heartbeat of a crashed leader', async () => {
    const crash = '{ type: heartbeat, node: A }, { type: crash, node: A }';
    const step = await play(
      `${ELECT_A}, ${crash}, { type: timeout, nodes: [B] }`,
      'leader: B',
      'latency: 15',
    );
    expect(step?.state).toBe('held');
  });

  it('is cancelled by a leader that the node still hears from', async () => {
    expect((await play(`${ELECT_A}, { type: timeout, nodes: [B] }`, 'leader: A, term: 1'))?.state).toBe(
      'held',
    );
  });

  it('fails for a node that is not running', async () => {
    const step = await play('{ type: crash, node: B }, { type: timeout, nodes: [A, B] }', '');
    expect(step).toMatchObject({
      state: 'failed',
      problem: expect.stringContaining('B is crashed') as string,
    });
  });
});

describe('the startTimers action', () => {
  it('is required for the nodes to elect a leader by themselves', async () => {
    expect((await play('{ type: startTimers }', 'leader: anybody'))?.state).toBe('held');
    expect((await play('', 'leader: anybody'))?.checks).toEqual([
      { expected: 'there is a leader', found: 'there is no leader' },
    ]);
  });

  it.each([
    ['pause', 'resume'],
    ['crash', 'restart'],
  ])('takes effect on a node that returns from a %s', async (stop, go) => {
    const alone = `{ type: crash, node: B }, { type: crash, node: C }, { type: ${stop}, node: A }`;
    const step = await play(
      `${alone}, { type: startTimers }, { type: ${go}, node: A }`,
      'role: { A: candidate }',
    );
    expect(step?.state).toBe('held');
  });
});

describe('a question', () => {
  const parse = (predict: string) => parseScenario(fileOf(`predict: { question: q, ${predict} }`), 'x.yaml');

  it('keeps its choices as they were typed', () => {
    expect(parse('choices: [1.10, true], answer: 2').steps[0]?.predict?.choices).toEqual(['1.10', 'true']);
  });

  it.each(['choices: [a, b], answer: 3', 'choices: [a, b], answer: 0'])('is refused with %s', (predict) => {
    expect(() => parse(predict)).toThrow(/x\.yaml:1:\d+.*answer/);
  });
});

it('scenario progress reports a waiting client, and its response in a later step', async () => {
  const scenario = parseScenario(readFileSync('scenarios/write-to-commit.yaml', 'utf8'), 'x.yaml');
  const heard: (string | undefined)[] = [];
  const run = new ScenarioRun(scenario, new VirtualNodes(scenario), ({ commands }) => {
    heard.push(commands.find(({ text }) => text === 'set x to 7')?.status);
  });
  while ((await run.next()) !== null);
  expect([...new Set(heard)]).toEqual([undefined, 'waiting', 'committed']);
});

it('a follower whose timer did not expire votes for one of the candidates', async () => {
  const scenario = parseScenario(
    '{ name: x, about: x, steps: [{ say: x, do: [{ type: crash, node: E }, { type: timeout, nodes: [A, B, C] }], expect: { term: 1 } }] }',
    'x.yaml',
  );
  const nodes = new VirtualNodes(scenario);
  await new ScenarioRun(scenario, nodes).next();
  expect([1, 2, 3]).toContain((await nodes.look())[3]?.status.votedFor);
});
