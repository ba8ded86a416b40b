// @module-tag slow
import { describe, expect, it } from 'vitest';
import { computePrediction } from '../../../src/lab/predict/computePrediction';
import { preferencesOf } from '../../../src/renderer/state/tuning/preference';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { describeCluster } from '../../../src/shared/predict/description';
import { choose, click, oneWindow, type } from '../support';

const { start, lastCall } = oneWindow();
const textOf = (label) =>
  document.querySelector(`[aria-label="${label}"]`)?.textContent.replaceAll(/\s+/g, ' ').trim();
const button = (name) =>
  [...document.querySelectorAll('button')].find((one) =>
    (one.getAttribute('aria-label') ?? one.textContent.trim()).startsWith(name),
  );
const field = (label) =>
  [...document.querySelectorAll('label')].find(({ textContent }) => textContent.trim() === label).control;
const predict = (request) =>
  computePrediction(
    { ...request, cluster: describeCluster(request.settings), elections: Math.min(2000, request.elections) },
    null,
  );
const REGIONS = {
  ...FIRST_SETTINGS,
  latency: { kind: 'fixed', ms: 0.5 },
  places: parsePlaces('us-east+us-east+london+london+singapore'),
};

async function live(settings = FIRST_SETTINGS) {
  const open = await start({ settings, predict });
  await open.pass(1500);
  return open;
}

async function prefer(name, { pass }) {
  await click(button('Per node'));
  await choose('Prefer as leader', name);
  await click(button('Apply'));
  await pass(1500);
}

describe('ranges per node on Live', () => {
  it('are a setting with a prediction, its winners and no recommendation', async () => {
    const open = await live();
    expect(textOf('Who wins')).toBeUndefined();
    await prefer('node C', open);
    expect(open.lab.cluster.settings.nodeTimeouts).toEqual([{ node: 3, range: { minMs: 150, maxMs: 250 } }]);
    expect(textOf('Who wins')).toMatch(
      /^Who wins · predicted ?C is predicted to win 100% of the elections in which it can stand\. ?A ?1\d% ?B ?1\d% ?C ?50%/,
    );
    expect(textOf('Split-vote rate')).toMatch(/^Split votes with ranges per node.*Predicted/);
    expect(textOf('Comparison')).toMatch(/Measure.*With C 150–250 ms, no range is recommended.*Who wins/);
    expect(textOf('Tuning curve')).toBeUndefined();
    expect(document.body.textContent).not.toMatch(/No prediction/);
  });

  it('are edited one by one, survive a new node count where the node does, and can be undone', async () => {
    const open = await live();
    await click(button('Per node'));
    await type(field('Maximum of B'), '200');
    await type(field('Minimum of E'), '250');
    await click(button('Apply'));
    await open.pass(500);
    await type(field('Nodes'), '3');
    await open.pass(1500);
    expect(lastCall('startCluster').nodeTimeouts).toEqual([{ node: 2, range: { minMs: 150, maxMs: 200 } }]);
    await click(button('Undo settings change'));
    await open.pass(500);
    expect(open.lab.cluster.settings.nodeTimeouts).toHaveLength(2);
    await click(button('Undo settings change'));
    await open.pass(500);
    expect(open.lab.cluster.settings.nodeTimeouts ?? null).toBeNull();
  });
});

it('Live says beside the rate of nine nodes that jitter would multiply it', async () => {
  await live({ ...FIRST_SETTINGS, nodes: 9 });
  expect(textOf('Split-vote rate')).toMatch(/With ±20% of jitter: [56]\.\d% \(predicted\)/);
});

it('a site can be preferred as well as a node', () => {
  const names = preferencesOf(REGIONS).map(({ name }) => name);
  expect(names.slice(0, 5)).toEqual([
    'no node',
    'us-east (A, B)',
    'london (C, D)',
    'singapore (E)',
    'node A',
  ]);
});

it('Live says first that CheckQuorum defeats a preference, and choosing it again corrects the ranges', async () => {
  const open = await live({
    ...FIRST_SETTINGS,
    electionTimeoutMinMs: 300,
    electionTimeoutMaxMs: 600,
    checkQuorum: true,
    nodeTimeouts: [{ node: 1, range: { minMs: 150, maxMs: 250 } }],
  });
  expect(textOf('Comparison')).toMatch(
    /Use one minimum for all.*With CheckQuorum, B, C, D and E ignore every candidate/,
  );
  await click(button('Per node'));
  await choose('Prefer as leader', 'node A');
  await open.pass(500);
  const dialog = document.querySelector('[role="dialog"]').textContent;
  expect(dialog).toMatch(
    /A is predicted to win (9[7-9]\.\d|100|>99\.9)% of the elections in which it can stand/,
  );
  expect(dialog).not.toMatch(/ignore every candidate/);
  await click(button('Apply'));
  await open.pass(1500);
  expect(open.lab.cluster.settings.electionTimeoutMinMs).toBeLessThan(175);
  expect(textOf('Comparison')).not.toMatch(/ignore every candidate/);
});

it('Apply waits for ranges that are still being chosen', async () => {
  const open = await live();
  const { prefer: answer } = open.lab;
  let release;
  open.lab.prefer = (request) => new Promise((resolve) => (release = resolve)).then(() => answer(request));
  await prefer('node C', open);
  expect(document.body.textContent).toMatch(/Choosing ranges/);
  expect(open.lab.cluster.settings.nodeTimeouts ?? null).toBeNull();
  release();
  await open.pass(1500);
  expect(open.lab.cluster.settings.nodeTimeouts).toMatchObject([{ node: 3 }]);
});
