// @module-tag slow
import { expect, it, vi } from 'vitest';
import { whatHelps as calculate } from '../../../src/lab/predict/improvements';
import { recommendRange } from '../../../src/lab/predict/recommendRange';
import { cached } from '../../../src/shared/basics/cache';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { parseDistribution } from '../../../src/shared/delays/distribution';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { describeLive } from '../../../src/shared/predict/description';
import { click, oneWindow } from '../support';

const { start } = oneWindow();
const textOf = (selector) => document.querySelector(selector)?.textContent.replaceAll(/\s+/g, ' ').trim();
const verdict = () => textOf('.comparison .verdict');
const remark = () => textOf('.settings .foot .brief');

const answering =
  (answer, known = new Map()) =>
  (request) =>
    Promise.resolve().then(() =>
      cached(known, JSON.stringify(request), () =>
        answer(clusterQuestion(describeLive(request.settings), request.target)),
      ),
    );
const [recommend, whatHelps] = [answering(recommendRange), answering(calculate)];

const OPEN = { nodes: 3, latency: parseDistribution('0.3'), persist: parseDistribution('lognormal:5:0.7') };
const LAN = { ...OPEN, blockingWrites: false };

async function live(settings, options = {}) {
  const open = await start({
    settings: { ...FIRST_SETTINGS, ...settings },
    recommend,
    whatHelps,
    ...options,
  });
  await open.pass(1500);
  return open;
}

it('the best change takes the place of the usual sentence after Keep, one click applies it, and Undo reverts it', async () => {
  const open = await live(LAN);
  expect(verdict()).toMatch(
    /^Keep 150–300 ms Turn on PreVote to cut split votes to 0\.4\d% and p99 to 28\d ms, for one more round trip \(predicted\)\.$/,
  );
  expect(remark()).toBe('The disk decides the split votes.');
  await click(open.button('Turn on PreVote'));
  await open.pass(1500);
  expect(open.lab.cluster!.settings.preVote).toBe(true);
  expect(verdict()).toContain('A wider range splits fewer votes');
  expect(remark()).toBe('This latency splits few votes.');
  await click(open.button(/^Undo/));
  await open.pass(1500);
  expect(open.lab.cluster!.settings.preVote).toBe(false);
});

it('the verdict names the range that suffices without a trait, one click states that, and Undo reverts it', async () => {
  const open = await live(OPEN);
  expect(verdict()).toMatch(
    /^Recommended: .* if heartbeats wait for writes, .* Without blocking writes, 150–300 ms .*is enough\.$/,
  );
  await click(open.button('Without blocking writes'));
  await open.pass(1500);
  expect(open.lab.cluster!.settings.blockingWrites).toBe(false);
  expect(verdict()).toMatch(/^Keep 150–300 ms (?!.*blocking)/);
  await click(open.button(/^Undo/));
  await open.pass(1500);
  expect(open.lab.cluster!.settings.blockingWrites ?? null).toBeNull();
  expect(verdict()).toContain('Without blocking writes');
});

it('one more node comes with its range, and one Undo reverts both', async () => {
  const open = await live({ nodes: 4, electionTimeoutMaxMs: 600 });
  await click(open.button('Use 5 nodes'));
  await open.pass(1500);
  expect(open.lab.cluster!.settings).toMatchObject({ nodes: 5, electionTimeoutMaxMs: 500 });
  await click(open.button(/^Undo/));
  await open.pass(1500);
  expect(open.lab.cluster!.settings).toMatchObject({ nodes: 4, electionTimeoutMaxMs: 600 });
});

it('while another range is recommended, the verdict keeps its reason and the settings name the change', async () => {
  await live({ nodes: 4 });
  expect(verdict()).toMatch(/^Recommended: 150–600 ms A third of the split votes/);
  expect(remark()).toMatch(/^One more node would help too\./);
  expect(textOf('.settings .foot')).toMatch(
    /Use 5 nodes at 150–500 ms to cut split votes from 10\.\d% to 1\.\d%/,
  );
});

it('the range does not wait for the changes, which are tried only once it is known', async () => {
  const never = vi.fn(() => new Promise(() => undefined));
  const { promise: mayAnswer, resolve } = deferred();
  const open = await live(LAN, {
    whatHelps: never,
    recommend: (request) => mayAnswer.then(() => recommend(request)),
  });
  expect(never).not.toHaveBeenCalled();
  resolve();
  await open.pass(500);
  expect(never).toHaveBeenCalledTimes(1);
  expect(verdict()).toMatch(/^Keep 150–300 ms A wider range/);
  expect(remark()).toBeUndefined();
});

function deferred() {
  let resolve;
  const promise = new Promise((done) => (resolve = done));
  return { promise, resolve };
}
