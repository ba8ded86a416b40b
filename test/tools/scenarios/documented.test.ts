import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { listScenarios } from '../../../src/tools/scenarios/library';
import { ScenarioRun } from '../../../src/tools/scenarios/scenarioRun';
import { VirtualNodes } from '../../../src/tools/scenarios/virtualNodes';
import { parseScenario } from '../../../src/tools/scenarios/scenarioFile';

const ROOT = join(import.meta.dirname, '../../..');
const PAGE = readFileSync(join(ROOT, 'docs/scenarios.md'), 'utf8');

it('the example in docs/scenarios.md passes', async () => {
  const example = /```yaml\n(.*?)```/s.exec(PAGE)?.[1] ?? '';
  const scenario = parseScenario(example, 'docs/scenarios.md');
  const run = new ScenarioRun(scenario, new VirtualNodes(scenario));
  while ((await run.next()) !== null);
  expect(run.progress.steps.flatMap(({ checks }) => checks.filter(({ found }) => found !== null))).toEqual(
    [],
  );
  expect(run.progress.verdict).toBe('held');
});

it('docs/scenarios.md names every shipped scenario, in the order of the list', async () => {
  const folder = join(ROOT, 'scenarios');
  const { scenarios } = await listScenarios({ shipped: folder, own: folder });
  const named = [...PAGE.matchAll(/`([a-z0-9-]+)`/g)].map(([, id]) => id);
  expect(named.filter((id) => scenarios.some((each) => each.id === id))).toEqual(
    scenarios.map(({ id }) => id),
  );
});

it('docs/learn.md lists the lessons of the course', async () => {
  const folder = join(ROOT, 'scenarios');
  const { scenarios } = await listScenarios({ shipped: folder, own: folder });
  const lessons = scenarios
    .filter(({ lesson }) => lesson !== null)
    .map(({ lesson, name }) => `${lesson ?? 0}. ${name}`);
  expect(readFileSync(join(ROOT, 'docs/learn.md'), 'utf8').match(/^\d\. .*$/gm)).toEqual(lessons);
});
