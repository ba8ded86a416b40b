import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { startScenarioCluster } from '../../src/tools/scenarios/scenarioCluster';
import { parseScenario } from '../../src/tools/scenarios/scenarioFile';
import { spawner } from './support';

const FOLDER = join(import.meta.dirname, '../../scenarios');

let started: Awaited<ReturnType<typeof startScenarioCluster>>;

afterEach(async () => {
  await started.end();
});

const shipped = (file: string): string => readFileSync(join(FOLDER, file), 'utf8');

async function start(text: string): Promise<typeof started> {
  started = await startScenarioCluster(spawner, parseScenario(text, 'a.yaml'), () => undefined);
  return started;
}

async function expectToHold(): Promise<void> {
  const { run } = started;
  while ((await run.next()) !== null);
  expect(run.progress.steps.find(({ state }) => state === 'failed')).toBeUndefined();
  expect(run.progress.verdict).toBe('held');
}

describe('each shipped scenario holds on real nodes', () => {
  it.each(readdirSync(FOLDER))('%s', async (file) => {
    await start(shipped(file));
    await expectToHold();
  });
});

describe('in slow motion, the scenario', () => {
  it.each(['figure-8.yaml', 'random-timeouts.yaml'])('%s holds', async (file) => {
    const { cluster, setSlowMotion } = await start(shipped(file));
    await setSlowMotion(10);
    expect(cluster.snapshot()).toMatchObject({ slowdown: 10, timersHeld: true });
    await expectToHold();
  });
});

describe('a scenario cluster that the user takes over', () => {
  const WAITS_FOR_A_LEADER =
    '{ name: x, about: x, cluster: { nodes: 3 }, steps: [{ say: x, do: [{ type: await, leader: anybody }, { type: crash, node: A }] }] }';

  it('abandons its step, elects a leader by itself, and can run the step again', async () => {
    const { cluster, run, setTimersHeld } = await start(WAITS_FOR_A_LEADER);
    const step = run.next();
    await expect.poll(() => run.progress.steps[0]?.checks).toHaveLength(1);
    run.interrupt();
    expect(run.progress.steps[0]?.state).toBe('ahead');
    await setTimersHeld(false);
    expect(await step).toBeNull();
    await expect.poll(() => cluster.snapshot().leader).not.toBeNull();
    expect(cluster.members.runs(1), 'the abandoned step did nothing more').toBe(true);
    await expectToHold();
    expect(cluster.members.runs(1)).toBe(false);
  });
});
