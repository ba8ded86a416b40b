import { expect, it } from 'vitest';
import { ScenarioRun } from '../../../src/tools/scenarios/scenarioRun';
import { VirtualNodes } from '../../../src/tools/scenarios/virtualNodes';
import { startingSettings } from '../../../src/shared/scenario/scenario';
import { parseScenario } from '../../../src/tools/scenarios/scenarioFile';

function scenarioOf(cluster: string, actions = '', expected = '') {
  const step = `{ say: x, do: [{ type: campaign, node: A }, ${actions}], expect: { ${expected} } }`;
  return parseScenario(
    `{ name: x, about: x, cluster: { nodes: 3, ${cluster} }, steps: [${step}] }`,
    'x.yaml',
  );
}

async function play(...parts: Parameters<typeof scenarioOf>) {
  const scenario = scenarioOf(...parts);
  const nodes = new VirtualNodes(scenario);
  const step = await new ScenarioRun(scenario, nodes).next();
  return { state: step?.state, problem: step?.problem, nowMs: nodes.nowMs };
}

const SET = '{ type: set, key: x, value: 5 }';

it('a scenario starts its cluster with all settings but the contents of the disks', () => {
  const scenario = scenarioOf("places: 'a+b+c@80', electionTimeout: 500-700, term: 2, logs: [1]");
  expect({ ...startingSettings(scenario), term: 2, logs: scenario.cluster.logs }).toEqual(scenario.cluster);
  expect(Object.keys(startingSettings(scenario))).not.toContain('logs');
});

it('timers that start later get a range that suits the heartbeat and the links', () => {
  const rangeOf = (cluster: string) => {
    const { electionTimeoutMinMs, electionTimeoutMaxMs } = startingSettings(scenarioOf(cluster));
    return [electionTimeoutMinMs, electionTimeoutMaxMs];
  };
  expect(rangeOf('latency: 15')).toEqual([150, 300]);
  expect(rangeOf('heartbeatMs: 500')).toEqual([1000, 2000]);
  expect(rangeOf("places: 'a+b+c@80'")).toEqual([400, 800]);
  expect(rangeOf('heartbeatMs: 60000')).toEqual([30_000, 60_000]);
});

it('an election and a write between sites take a round trip each', async () => {
  const { state, nowMs } = await play("places: 'a+b+c@800'", SET, 'client: committed');
  expect(state).toBe('held');
  expect(nowMs).toBeGreaterThan(1600);
});

it('lease reads need an election timeout, and work with one', async () => {
  expect(() => scenarioOf('leaseReads: true')).toThrow(/cluster.leaseReads: .* set electionTimeout/);
  const read = `${SET}, { type: get, key: x }`;
  expect(await play('leaseReads: true, electionTimeout: 150-300', read, 'client: committed')).toMatchObject({
    state: 'held',
  });
});

it('an open-loop load reaches the log, and another load is refused', async () => {
  expect((await play('clientLoadPerSecond: 2', '', 'commitIndex: 5')).state).toBe('held');
  expect((await play('', '', 'commitIndex: 5')).state).toBe('failed');
  await expect(play('clients: 3')).rejects.toThrow('use --engine processes');
});

it('an impossible action fails its step', async () => {
  expect(await play('', '{ type: resume, node: B }')).toMatchObject({
    state: 'failed',
    problem: 'B is not paused.',
  });
});

it('a paused node gives its client no answer', async () => {
  const actions =
    '{ type: await, leader: A }, { type: pause, node: A }, { type: set, key: x, value: 5, through: A }';
  expect((await play('', actions, 'client: unknown')).state).toBe('held');
});

it('the value "leader" does not wait for a leader', async () => {
  const actions = '{ type: crash, node: A }, { type: set, key: x, value: leader, through: B }';
  expect((await play('', actions)).state).toBe('held');
});

it('a link change or transfer that changes nothing does not fail its step', async () => {
  const actions = '{ type: rejoin, node: B }, { type: mend, from: A, to: B }, { type: transfer, to: A }';
  expect(await play('', actions, 'leader: A')).toMatchObject({ state: 'held', problem: null });
});
