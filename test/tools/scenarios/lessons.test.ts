import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { listScenarios } from '../../../src/tools/scenarios/library';
import { parseScenario } from '../../../src/tools/scenarios/scenarioFile';
import { ScenarioRun } from '../../../src/tools/scenarios/scenarioRun';
import type { NodeView } from '../../../src/tools/scenarios/steppedCluster';
import { VirtualNodes } from '../../../src/tools/scenarios/virtualNodes';
import type { Scenario } from '../../../src/shared/scenario/scenario';

const FOLDER = join(import.meta.dirname, '../../../scenarios');
const { scenarios } = await listScenarios({ shipped: FOLDER, own: FOLDER });
const lessons = scenarios.filter(({ lesson }) => lesson !== null);

type PlayedStep = Scenario['steps'][number] & {
  name: string;
  before: readonly NodeView[];
  after: readonly NodeView[];
};

/** Every step of every lesson, with the nodes before and after it. */
async function playLessons() {
  const played: PlayedStep[] = [];
  for (const { id } of lessons) {
    const scenario = parseScenario(readFileSync(join(FOLDER, `${id}.yaml`), 'utf8'), id);
    const nodes = new VirtualNodes(scenario);
    const run = new ScenarioRun(scenario, nodes);
    for (const [i, step] of scenario.steps.entries()) {
      const before = await nodes.look();
      const { cue } = await run.next();
      played.push({ ...step, cue, name: `${id} ${i + 1}`, before, after: await nodes.look() });
    }
  }
  return played;
}

const steps = await playLessons();
const namesOf = (some: typeof steps): string[] => some.map(({ name }) => name);

/** Whether `other` has an entry of another term at an index of `node`'s log, up to `lastIndex`. */
const conflicts = (node: NodeView, other: NodeView, lastIndex = Infinity): boolean =>
  node.log.entries.some(({ term }, i) => i < lastIndex && (other.log.entries[i]?.term ?? term) !== term);

describe('the lessons', () => {
  it('have a cue or a question to show while the actions of a step play out', () => {
    const acting = steps.filter((step) => step.do.length > 0);
    expect(acting.length).toBeGreaterThan(20);
    expect(namesOf(acting.filter(({ cue, predict }) => (cue ?? predict) === undefined))).toEqual([]);
  });

  it('mention overwriting in each step that overwrites entries', () => {
    const overwriting = steps.filter(({ before, after }) =>
      before.some((node, i) => conflicts(node, after[i]!)),
    );
    expect(namesOf(overwriting)).toEqual(['minority 4', 'figure-7 3', 'figure-8 6', 'figure-8 7']);
    for (const { name, say } of overwriting) expect(say, name).toContain('overwrite');
  });

  it('never show a rejected candidate stepping down, which is not in the Raft paper', () => {
    const shown = steps.filter(({ after }) => after.some(({ status }) => status.lostElection));
    expect(namesOf(shown)).toEqual([]);
  });

  it('do not ask which entries or values survive while the logs already show the answer', () => {
    const struckOut = steps.filter(({ before }) =>
      before.some((node) => before.some((other) => conflicts(node, other, other.log.commitIndex))),
    );
    expect(namesOf(struckOut)).toContain('minority 4');
    for (const { name, predict } of struckOut)
      expect(predict?.choices.join() ?? '', name).not.toMatch(/overwrit|replace|[=←]/);
  });

  it('keep their step counts, on which saved progress depends', () => {
    expect(lessons.map((lesson) => lesson.steps)).toEqual([5, 5, 5, 5, 4, 3, 7]);
  });
});
