import { beforeEach, describe, expect, it, vi } from 'vitest';
import {
  Figure16Job,
  type Figure16Hooks,
  type MeasureFigure16,
} from '../../../src/tools/reproduce/figure16Job';
import { JobQueue } from '../../../src/service/jobs/jobQueue';
import { FIGURE_16_LINES } from '../../../src/shared/reference/figure16';
import {
  measureFigure16RequestSchema,
  type Figure16Progress,
  type ReproducedLine,
} from '../../../src/shared/reference/reference';
import { eventually } from '../../eventually';

const REQUEST = { lines: [2, 6], trials: 10, seed: 1 };
const PROGRESS: Figure16Progress = {
  line: FIGURE_16_LINES[2]!,
  finished: 0,
  lines: 2,
  done: 3,
  total: 10,
  contaminated: 1,
  remainingMs: null,
};
const LINE = { steps: [] } as unknown as ReproducedLine;

let hooks: Figure16Hooks;
let end: { resolve: () => void; reject: (error: Error) => void };
const giveBack = vi.fn(() => Promise.resolve());
const warn = vi.fn<(text: string) => void>();
let jobs: JobQueue;
let figure16: Figure16Job;

beforeEach(() => {
  vi.clearAllMocks();
  const measure: MeasureFigure16 = (_request, given) => {
    hooks = given;
    return new Promise((resolve, reject) => {
      end = { resolve, reject };
      given.signal.addEventListener('abort', () => {
        resolve();
      });
    });
  };
  jobs = new JobQueue(
    () => Promise.resolve(giveBack),
    () => () => undefined,
  );
  figure16 = new Figure16Job(jobs, measure, warn);
});

const seen = () => figure16.calls.figure16Measurement();

describe('measuring Figure 16', () => {
  it('has no state at first, then reports finished lines and the next line’s progress', async () => {
    expect(await seen()).toBeNull();
    await figure16.calls.measureFigure16(REQUEST);
    expect(await seen()).toMatchObject({ state: 'running', progress: null, lines: [] });
    hooks.onProgress(PROGRESS);
    hooks.onLine(LINE);
    expect(await seen()).toMatchObject({ progress: PROGRESS, lines: [LINE] });
    end.resolve();
    await expect.poll(() => giveBack.mock.calls.length).toBe(1);
    expect(await seen()).toMatchObject({ state: 'done', request: REQUEST, problem: null });
  });

  it('keeps the finished lines and releases the machine when stopped', async () => {
    await figure16.calls.measureFigure16(REQUEST);
    hooks.onLine(LINE);
    await figure16.calls.stopMeasuringFigure16();
    expect(await seen()).toMatchObject({ state: 'stopped', lines: [LINE] });
    expect(giveBack).toHaveBeenCalledOnce();
  });

  it('reports why a line was abandoned, and continues', async () => {
    await figure16.calls.measureFigure16(REQUEST);
    hooks.onProblem('12–24 ms was abandoned.');
    expect(await seen()).toMatchObject({ state: 'running', problem: '12–24 ms was abandoned.' });
    end.resolve();
    await expect.poll(() => giveBack.mock.calls.length).toBe(1);
    expect(await seen()).toMatchObject({ state: 'done' });
  });

  it('reports the reason when it fails', async () => {
    await figure16.calls.measureFigure16(REQUEST);
    end.reject(new Error('No leader lasts.'));
    await expect.poll(() => giveBack.mock.calls.length).toBe(1);
    expect(await seen()).toMatchObject({ state: 'failed', problem: 'No leader lasts.' });
  });

  it('blocks a second measurement and other jobs that need the machine', async () => {
    await figure16.calls.measureFigure16(REQUEST);
    await expect(figure16.calls.measureFigure16(REQUEST)).rejects.toThrow(
      /is being measured.*To measure Figure 16/,
    );
    expect(() => {
      jobs.requireCluster('start a cluster');
    }).toThrow('To start a cluster, stop it');
    end.resolve();
    await expect.poll(() => giveBack.mock.calls.length).toBe(1);
    await figure16.calls.measureFigure16(REQUEST);
  });

  it('rejects the line without randomness, which takes an hour', () => {
    const parsed = measureFigure16RequestSchema.safeParse({ ...REQUEST, lines: [0] });
    expect(parsed.error?.issues[0]?.message).toContain('measure it from the command line');
  });
});

it('the Figure 16 job warns the windows when a trial restarts', async () => {
  await figure16.calls.measureFigure16(REQUEST);
  await eventually(() => {
    expect(jobs.running).toBe('figure16');
  });
  hooks.onEvent({ text: 'Trial 3 starts over' });
  expect(warn.mock.calls).toEqual([['Trial 3 starts over']]);
  await figure16.calls.stopMeasuringFigure16();
});
