// @module-tag slow
import { expect, it, vi } from 'vitest';
import { whatHelps as calculate } from '../../../src/lab/predict/choice/improvements';
import { recommendRange } from '../../../src/lab/predict/choice/recommendRange';
import { cached } from '../../../src/shared/basics/cache';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { parseDistribution } from '../../../src/shared/delays/distribution';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { describeCluster } from '../../../src/shared/predict/description';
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
        answer(clusterQuestion(describeCluster(request.settings), request.goals)),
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

const rows = () =>
  [...document.querySelectorAll('table.ranges tbody tr')].map((row) =>
    row.textContent.replaceAll(/\s+/g, ' '),
  );

it('each offered change is a predicted row, one click makes it current, and Undo returns', async () => {
  const open = await live(LAN);
  expect(verdict()).toBe(
    'Keep 150–300 ms No other range is clearly better. PreVote (one more round trip) and 5 nodes (two more servers) would help. To fail over faster, set a downtime goal.',
  );
  expect(rows()).toEqual([
    expect.stringMatching(/^150–300 ms, no PreVote current ?\d\.\d%.*predicted$/),
    expect.stringMatching(/^150–300 ms, PreVote offered ?[01]\.\d+%.*predicted$/),
    expect.stringMatching(/^150–\d+ ms, 5 nodes offered ?[01]\.\d+%.*predicted$/),
  ]);
  expect(remark()).toBe('The disk decides the split votes.');
  await click(open.button('150–300 ms, 3 nodes, PreVote'));
  await open.pass(1500);
  expect(open.lab.cluster!.settings.preVote).toBe(true);
  expect(remark()).toBe('This latency splits few votes.');
  await click(open.button(/^Undo/));
  await open.pass(1500);
  expect(open.lab.cluster!.settings.preVote).toBe(false);
});

it.each([
  ['PreVote', { ...LAN, nodes: 4 }, /^200–400 ms, 4 nodes, PreVote, CheckQuorum$/, { nodes: 4 }],
  ['two more nodes', { nodes: 3, preVote: true }, /^150–500 ms, 5 nodes.*CheckQuorum$/, { nodes: 5 }],
])(
  'a click on %s turns on the CheckQuorum that it needs, and one Undo reverts all',
  async (_, own, row, offered) => {
    const open = await live(own);
    const before = open.lab.cluster!.settings;
    await click(open.button(row));
    await open.pass(1500);
    expect(open.lab.cluster!.settings).toMatchObject({ ...offered, preVote: true, checkQuorum: true });
    await click(open.button(/^Undo/));
    await open.pass(1500);
    expect(open.lab.cluster!.settings).toEqual(before);
  },
);

it('Compare measures the current design, the recommended range and the offers, and waits for late offers', async () => {
  const { promise: mayAnswer, resolve } = deferred();
  const open = await live({ nodes: 3 }, { whatHelps: (request) => mayAnswer.then(() => whatHelps(request)) });
  await click(open.button(/^Compare with 150–450 ms/));
  await open.pass(200);
  expect(open.lab.comparison).toBeNull();
  resolve();
  await open.pass(500);
  expect(
    open.lab.comparison!.request.ranges.map(({ settings }) => [
      settings.nodes,
      settings.electionTimeoutMaxMs,
    ]),
  ).toEqual([
    [3, 300],
    [3, 450],
    [5, 500],
  ]);
});

it('Live warns of a site that holds the majority, and the offered node does not go there', async () => {
  const open = await live({ nodes: 4, places: parsePlaces('us-east+us-east+london+frankfurt') });
  expect(textOf('.settings .foot')).toMatch(/^Losing one site loses the majority\..*Losing the site us-east/);
  await click(open.button(/ms, 5 nodes$/));
  await open.pass(1500);
  expect(open.lab.cluster!.settings.places.sites).toEqual([
    'us-east',
    'us-east',
    'london',
    'frankfurt',
    'london',
  ]);
  expect(textOf('.settings .foot')).not.toContain('Losing');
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
  await click(open.button('150–500 ms, 5 nodes'));
  await open.pass(1500);
  expect(open.lab.cluster!.settings).toMatchObject({ nodes: 5, electionTimeoutMaxMs: 500 });
  await click(open.button(/^Undo/));
  await open.pass(1500);
  expect(open.lab.cluster!.settings).toMatchObject({ nodes: 4, electionTimeoutMaxMs: 600 });
});

it('while another range is recommended, the verdict keeps its reason and a row has the change', async () => {
  const open = await live({ nodes: 4 });
  expect(verdict()).toMatch(/^Recommended: 150–500 ms Half the split votes/);
  expect(open.button('150–500 ms, 5 nodes').getAttribute('aria-description')).toMatch(
    /^Use 5 nodes to cut split votes from 13\.\d% to 1\.\d%.*, for one more server\.$/,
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
