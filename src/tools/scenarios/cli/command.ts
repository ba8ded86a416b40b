import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { parseScenario } from '../scenarioFile';
import { readTextFile } from '../../../lab/basics/inputFile';
import { findScenario, listScenarios, scenariosFolderFor, type ScenarioFolders } from '../library';
import { ScenarioRun } from '../scenarioRun';
import { VirtualNodes } from '../virtualNodes';
import { childSpawner } from '../../../lab/spawn/childSpawner';
import { LabError } from '../../../shared/basics/errors';
import { completedSteps, type ScenarioProgress } from '../../../shared/scenario/progress';
import type { Scenario } from '../../../shared/scenario/scenario';
import { defaultRunsFolder } from '../../../service/folders';
import { startScenarioCluster } from '../scenarioCluster';
import { atMostOne, command } from '../../../terminal/commandLine/command';
import { didYouMean } from '../../../terminal/commandLine/nearest';
import { engine } from '../../../terminal/flags/experiment';
import { json } from '../../../terminal/flags/output';
import { headOfScenario, listedScenarios, stepLines, verdictLine } from './printed';
import { EXIT_INTERRUPTED, onInterrupt } from '../../../terminal/io/interrupt';
import { EXIT_FAILED, note, print } from '../../../terminal/io/output';
import { ProgressDisplay } from '../../../terminal/io/progress';

/** The `scenario` command. Exits with code 1 if a step does not go as expected. */
export const scenario = command({
  takes: atMostOne('file or name'),
  flags: { engine, json },
  examples: ['scenario', 'scenario figure-8', 'scenario my-scenario.yaml --engine simulation --json'],
  async run({ engine: where = 'processes', json: asJson }, name, context) {
    const folders = {
      shipped: context.scenariosFolder,
      own: scenariosFolderFor(defaultRunsFolder()),
    };
    if (name === null) {
      const list = await listScenarios(folders);
      print(asJson ? JSON.stringify(list.scenarios, null, 2) : listedScenarios(list));
      return 0;
    }
    const chosen = await chosenScenario(folders, name);
    if (!asJson) print(headOfScenario(chosen));
    const display = new ProgressDisplay(process.stderr);
    const onProgress = (progress: ScenarioProgress): void => {
      if (process.stderr.isTTY) showStep(display, progress);
    };
    if (where === 'simulation')
      return play(new ScenarioRun(chosen, new VirtualNodes(chosen), onProgress), display, asJson);
    const { run, end } = await startScenarioCluster(childSpawner(context.nodeEntry), chosen, onProgress);
    try {
      return await play(run, display, asJson);
    } finally {
      await end();
    }
  },
});

/** Loads a scenario by path or ID. @throws LabError `bad-argument` if there is none, `bad-file` if invalid */
async function chosenScenario(folders: ScenarioFolders, name: string): Promise<Scenario> {
  if (existsSync(name)) return parseScenario(readTextFile(name, 'scenario'), basename(name));
  const found = await findScenario(folders, name);
  if (found !== null) return found;
  const ids = (await listScenarios(folders)).scenarios.map(({ id }) => id);
  throw new LabError(
    'bad-argument',
    `No file or scenario named "${name}".${didYouMean(name, ids)} Run raft-lab scenario to list them.`,
  );
}

/** Runs a scenario, printing each step as it finishes, and returns the exit code. */
async function play(run: ScenarioRun, display: ProgressDisplay, asJson: boolean): Promise<number> {
  const stop = new AbortController();
  const takeOff = onInterrupt(() => {
    stop.abort();
    run.end();
  });
  try {
    for (let at = 1; ; at += 1) {
      const step = await run.next();
      display.end();
      if (step === null) break;
      if (!asJson) print(stepLines(step, at));
    }
    const { progress } = run;
    if (asJson) print(JSON.stringify(progress, null, 2));
    if (stop.signal.aborted) {
      const held = completedSteps(progress);
      note(`Stopped after ${held} of ${progress.steps.length} steps.`);
      return EXIT_INTERRUPTED;
    }
    if (!asJson) print(verdictLine(progress));
    return progress.verdict === 'held' ? 0 : EXIT_FAILED;
  } finally {
    run.end();
    takeOff();
  }
}

function showStep(display: ProgressDisplay, { steps }: ScenarioProgress): void {
  const done = steps.findIndex(({ state }) => state === 'running');
  const step = steps[done];
  if (step === undefined) return;
  const missing = step.checks.find(({ found }) => found !== null);
  const words = missing === undefined ? step.say : `waiting until ${missing.expected}`;
  display.showShare({ done, total: steps.length }, () => words);
}
