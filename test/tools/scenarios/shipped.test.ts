import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../../src/tools/scenarios/scenarioFile';
import { ScenarioRun } from '../../../src/tools/scenarios/scenarioRun';
import { VirtualNodes } from '../../../src/tools/scenarios/virtualNodes';

const FOLDER = join(import.meta.dirname, '../../../scenarios');

describe('each shipped scenario passes in virtual time', () => {
  it.each(readdirSync(FOLDER))('%s', async (file) => {
    const scenario = parseScenario(readFileSync(join(FOLDER, file), 'utf8'), file);
    const run = new ScenarioRun(scenario, new VirtualNodes(scenario));
    while ((await run.next()) !== null);
    const failed = run.progress.steps.find(({ state }) => state === 'failed');
    expect(failed).toBeUndefined();
    expect(run.progress.verdict).toBe('held');
  });
});
