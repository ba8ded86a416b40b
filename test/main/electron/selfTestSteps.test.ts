import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { runSteps } from '../../../src/main/electron/selfTestSteps';
import { folderForTest } from '../../folders';

/** Runs the self-test's steps on a lab that does at once what it is asked, except for `fault`. */
async function selfTest(fault?: string): Promise<string> {
  let show: (frame: object) => void;
  let term = 1;
  let index = 0;
  let measure: object | null = null;
  const values = new Map<string, string>();
  const sendFrame = (): void => {
    const process = fault === 'a node dies while it compacts' && index > 1 ? 'crashed' : 'running';
    const nodes = [1, 2, 3].map((id) => ({ id, process, currentTerm: term }));
    const logs = nodes.map(() => ({ compactedIndex: index > 1 ? 1 : 0, durableIndex: index }));
    show({ cluster: { term, leader: 1, nodes }, logs: { nodes: logs }, measure });
  };
  const api = {
    startCluster: vi.fn(),
    watchLogs: vi.fn(),
    reproduceFigure16: vi.fn(),
    act({ type }) {
      term += 1;
      if (type === 'crash' && fault === 'a snapshot loses a value') values.clear();
      sendFrame();
    },
    command({ operation: { type, key, value } }) {
      if (type === 'set') values.set(key, value);
      index += 1;
      sendFrame();
      return { status: 'committed', index, value: values.get(key) };
    },
    measure({ trials, fast }) {
      const runId = fast ? 'fast' : 'live';
      const state = fast && fault === 'fast mode has no hosts' ? 'failed' : 'done';
      const done = fast && fault === 'fast mode has no trials' ? 0 : trials;
      measure = { runId, state, done, problem: 'No host started.' };
      sendFrame();
      return { runId };
    },
    exportRun: () => ({ path: '/files/1' }),
    followExport: () => saved,
    listScenarios: () => ({ scenarios: fault === 'the scenarios are missing' ? [] : [{}] }),
  };
  const folder = folderForTest();
  const path = join(folder, 'export.csv');
  writeFileSync(path, `max_timer_late_ms\n1\n${fault === 'the export lacks a trial' ? '' : '3\n'}`);
  const state = fault === 'the export cannot be saved' ? 'failed' : 'completed';
  const saved = { savedAs: path, state, problem: 'The disk is full.' };
  const desktop = {
    lab: {
      service: { api },
      connect({ frame }) {
        show = frame;
        sendFrame();
        return { api };
      },
    },
    showWindow: () => ({
      isVisible: () => fault !== 'the window is hidden',
      webContents: { executeJavaScript: vi.fn() },
    }),
    nodesStarted: vi.fn(),
  };
  let current = '';
  const step = (name, work) => {
    current = name;
    return work();
  };
  return runSteps(desktop as never, step).then(
    ({ maxTimerLateMs }) => `passed, ${maxTimerLateMs} ms late`,
    (error: unknown) => `${current}: ${(error as Error).message}`,
  );
}

it('the self-test passes on a lab that works, and reports its latest timer', async () => {
  expect(await selfTest()).toBe('passed, 3 ms late');
});

it.each([
  ['the window is hidden', 'load the window: The window is not visible.'],
  ['a node dies while it compacts', 'compact the logs: Node A ended unexpectedly.'],
  [
    'a snapshot loses a value',
    'restart from the snapshots: A value that was written before the compaction is lost.',
  ],
  ['the export cannot be saved', 'measure and export CSV: The CSV was not saved. The disk is full.'],
  ['the export lacks a trial', 'measure and export CSV: The exported CSV has 1 trials instead of 2.'],
  ['fast mode has no hosts', 'measure in fast mode: The measurement did not finish. No host started.'],
  ['fast mode has no trials', 'measure in fast mode: The measurement finished 0 of 2 trials.'],
  ['the scenarios are missing', 'read the scenarios: No scenarios are installed.'],
])('the self-test fails if %s', async (fault, outcome) => {
  expect(await selfTest(fault)).toBe(outcome);
});
