import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { USUAL_GOALS } from '../../../src/shared/predict/goals';
import { LabService } from '../../../src/service/labService';
import type { LabFrame } from '../../../src/shared/contract/contract';
import { FAST_FRAME_MS } from '../../../src/shared/contract/measurement';
import { FakeBackend } from '../fakeCluster';
import { trialRecord } from '../trialRecord';

let backend: FakeBackend;
let lab;
let frames: LabFrame[];

function connect() {
  const received: LabFrame[] = [];
  lab.connect({ frame: (frame) => Promise.resolve(void received.push(frame)) });
  return received;
}
const pass = () => vi.advanceTimersByTimeAsync(FAST_FRAME_MS + 1);

beforeEach(async () => {
  vi.useFakeTimers();
  backend = new FakeBackend();
  lab = new LabService(backend, backend.tools);
  frames = connect();
  await pass();
});

afterEach(async () => {
  await lab.close();
  vi.useRealTimers();
});

const designs = (...changes) =>
  changes.map((change) => ({ ...backend.clusters[0]!.snapshot().settings, ...change }));
const twoRanges = () => designs({}, { electionTimeoutMaxMs: 500 });

async function compare(measured = -1, compared = twoRanges()) {
  const ranges = compared.map((settings, at) => ({
    settings,
    earlier: [],
    isMeasured: at === measured,
  }));
  await lab.api.compareRanges({ ranges, crash: 'kill', fast: true, goals: USUAL_GOALS });
  await pass();
}
const maximum = () => frames.at(-1)!.cluster!.settings.electionTimeoutMaxMs;

it('a comparison is one measurement with a run per range, each with its own seed', async () => {
  await compare();
  const { experiment, comparison } = frames.at(-1)!.measure!;
  expect(comparison!.designs).toEqual(twoRanges());
  const experiments = [experiment, comparison!.others[0]!.experiment];
  expect(experiments.map(({ cluster }) => cluster.electionTimeoutMaxMs)).toEqual([300, 500]);
  expect(new Set(experiments.map(({ seed }) => seed)).size).toBe(2);
  await expect(lab.api.measure({ trials: 1, crash: 'kill' })).rejects.toMatchObject({ code: 'busy' });
});

it('a range with long timeouts is measured with a time cap that fits them', async () => {
  await compare(-1, designs({}, { electionTimeoutMaxMs: 60_000 }));
  const { experiment, comparison } = frames.at(-1)!.measure!;
  expect(experiment.trialCapMs).toBe(30_000);
  expect(comparison!.others[0]!.experiment.trialCapMs).toBeGreaterThan(600_000);
});

it('no frame shows a finished comparison before the better range is applied and remembered', async () => {
  await compare();
  backend.finishComparison(1);
  await pass();
  const done = frames.find(({ measure }) => measure?.state === 'done')!;
  expect(done.cluster!.settings.electionTimeoutMaxMs).toBe(500);
  expect(done.measure!.comparison!.others[0]!.state).toBe('done');
  expect((await lab.api.preferences()).cluster.electionTimeoutMaxMs).toBe(500);
});

it.each([
  ['the current range is better', 0],
  ['there is no verdict', undefined],
  ['it is stopped', 'stop'],
] as const)('a comparison changes no setting if %s', async (_, end) => {
  await compare();
  if (end === 'stop') await lab.api.stopMeasure();
  else backend.finishComparison(end);
  await pass();
  expect([frames.at(-1)!.measure!.state, maximum()]).toEqual([expect.not.stringMatching('running'), 300]);
  expect(backend.clusters[0]!.retunes).toEqual([]);
});

it('a comparison, and a fast measurement that asks for it, leave out the live cluster’s faults', async () => {
  const cuts = () => frames.at(-1)!.measure!.experiment.conditions.links.length;
  const cluster = backend.clusters[0]!;
  cluster.nodes = [1, 2, 3, 4, 5].map((id) => ({
    id,
    process: 'running',
    ownRange: null,
    ownPersist: null,
  })) as never;
  cluster.links = [{ from: 1, to: 2, cut: true, conditions: {} }] as never;
  await compare();
  expect(cuts()).toBe(0);
  for (const [withoutFaults, expected] of [
    [false, 1],
    [true, 0],
  ]) {
    await lab.api.stopMeasure();
    await lab.api.measure({ trials: 10, crash: 'kill', fast: true, withoutFaults });
    await pass();
    expect(cuts()).toBe(expected);
  }
});

it('a range that is measured already gets no run', async () => {
  await compare(0);
  expect(frames.at(-1)!.measure).toMatchObject({ runId: 'side-1', comparison: { others: [] } });
});

it('a window that opens during a comparison gets the trials of both runs', async () => {
  await compare();
  for (const runId of ['side-0', 'side-1'])
    backend.compareTask!.onProgress({
      ...frames.at(-1)!.measure!,
      runId,
      done: 1,
      newTrials: [{ ...trialRecord(0), runId }],
    });
  const late = connect();
  await pass();
  expect(late[0]!.measure!.newTrials.map(({ runId }) => runId)).toEqual(['side-0', 'side-1']);
  expect(late[0]!.measure!.comparison!.others[0]!.done).toBe(1);
});

it.each([
  [1, [{ preVote: true }]],
  [2, []],
])(
  'of three designs, each runs with its own settings, and the winner %i makes the changes %j',
  async (best, retunes) => {
    await compare(-1, designs({}, { preVote: true }, { nodes: 7, electionTimeoutMaxMs: 450 }));
    const { experiment, comparison } = frames.at(-1)!.measure!;
    const clusters = [experiment, ...comparison!.others.map((run) => run.experiment)].map(
      ({ cluster }) => cluster,
    );
    expect(clusters).toMatchObject([
      { nodes: 5, preVote: false },
      { nodes: 5, preVote: true },
      { nodes: 7, preVote: false },
    ]);
    backend.finishComparison(best);
    await pass();
    expect(backend.clusters[0]!.retunes).toEqual(retunes);
  },
);
