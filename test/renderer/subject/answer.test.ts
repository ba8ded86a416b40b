// @module-tag slow
import { expect, it } from 'vitest';
import { USUAL_GOALS } from '../../../src/shared/predict/goals';
import { wilson } from '../../../src/shared/basics/proportion';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { computePrediction } from '../../../src/lab/predict/computePrediction';
import { recommendRange } from '../../../src/lab/predict/choice/recommendRange';
import { withFlush } from '../../../src/shared/experiment/chargedWrites';
import { timeoutsOf } from '../../../src/shared/predict/timeouts';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { usualSettings } from '../../../src/shared/systems/measured';
import { memoryStorage } from '../../service/memoryStorage';
import { storedRun } from './storedRun';
import { click, oneWindow, showDetails, type } from '../support';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import type { RangeComparison } from '../../../src/shared/contract/calls';
import type { MeasurementRequest } from '../../../src/shared/contract/measurement';
import { describeCluster } from '../../../src/shared/predict/description';

const { start, opened, lastCall } = oneWindow();
const textOf = (label) =>
  document.querySelector(`[aria-label="${label}"]`)!.textContent.replaceAll(/\s+/g, ' ').trim();
/** The large figure's card, followed by the comparison card. */
const card = () => `${textOf('Split-vote rate')} ${textOf('Comparison')}`;

/** A recommendation simulates about 100,000 crashes, and most tests ask for the same few. */
const recommendations = new Map();
const recommend = ({ settings, goals }) =>
  Promise.resolve().then(() => {
    const question = clusterQuestion(describeCluster(settings), goals);
    const key = JSON.stringify(question);
    if (!recommendations.has(key)) recommendations.set(key, recommendRange(question));
    return structuredClone(recommendations.get(key));
  });

const rival = () => timeoutsOf((lastCall('compareRanges') as RangeComparison).ranges[1]!.settings);

async function live(settings = {}, runs: ReturnType<typeof storedRun>[] = [], options = {}) {
  const open = await start({ settings: { ...FIRST_SETTINGS, ...settings }, runs, recommend, ...options });
  await open.pass(1500);
  return open;
}

it('Live shows the recommended range as a trade-off, and one key compares it with the current one', async () => {
  const { press, pass, lab } = await live();
  expect(card()).toMatch(
    /^Split votes at 150–300 ms ?≈?5[.\d]*% ?Predicted ?95% CI [\d.]+–[\d.]+%.*Downtime \d+ ms median/,
  );
  expect(card()).toMatch(
    /Compare with 150–500 ms.*Recommended: 150–500 ms A fifth of the split votes and the same p99 downtime, for a median \d\d ms longer \(predicted\)\./,
  );
  expect(card()).not.toMatch(/your goal|ithout faults/);
  await press('u');
  await pass(100);
  expect(lab.cluster!.settings.electionTimeoutMaxMs).toBe(300);
  const side = (maxMs) => ({
    settings: { ...FIRST_SETTINGS, electionTimeoutMaxMs: maxMs },
    earlier: [],
    isMeasured: false,
  });
  expect(lastCall('compareRanges')).toEqual({
    ranges: [side(300), side(500)],
    crash: 'kill',
    fast: true,
    goals: USUAL_GOALS,
    mayContinue: true,
  });
});

it('Live names the assumed write time, the switches while it hides the settings, and what a bad day is', async () => {
  await live({ preVote: true });
  expect(card()).toContain('write 1 ms (assumed)');
  await click(opened().button('Enlarge the split-vote rate'));
  expect(card()).toContain('write 1 ms (assumed) · PreVote on · CheckQuorum off');
  expect(document.querySelector('th.bad [tabindex]').getAttribute('aria-description')).toMatch(
    /twice the latency, some jitter, and disk writes that take twice as long and at least 10 ms/,
  );
  expect(card()).not.toContain('deposed');
});

it('Live marks a range that deposes healthy leaders only on a bad day as unstable', async () => {
  await live({ nodes: 3, latency: { kind: 'fixed', ms: 40 }, preVote: true, checkQuorum: true });
  expect(document.querySelector('.tags[tabindex]').getAttribute('aria-description')).toMatch(
    /depose healthy leaders.*, on a bad day\.$/,
  );
  expect(card()).toMatch(
    /Keeps a stable leader even on a bad day, for a median .* \(predicted\)\. A bad day has twice/,
  );
  expect(card()).not.toContain('The minimum is raised');
});

it('the details name the load that is simulated in place of a higher one', async () => {
  await live({ clientLoadPerSecond: 1500 }, []);
  await showDetails();
  expect(document.querySelector('[aria-label="Predicted and measured"]').textContent).toContain(
    '200 commands per second in place of 1500/s',
  );
});

it.each([0, 100])(
  'with %i commands per second, the figure and the recommendation quote one p99',
  async (load) => {
    const predict = ({ settings, ...size }) =>
      computePrediction({ cluster: describeCluster(settings), ...size }, null);
    await live({ latency: { kind: 'fixed', ms: 80 }, clientLoadPerSecond: load }, [], { predict });
    const [, headline] = /median, (\d+) ms p99/.exec(card())!;
    expect(Number(headline) / 4239).toBeCloseTo(1, 1);
    expect(card()).toMatch(new RegExp(`150–300.*${headline}.*200–\\d+|200–\\d+.*150–300.*${headline}`));
  },
);

it.each([
  [10, 1000, 460, /Keep 150–500 ms.*Real nodes confirm the prediction/],
  [10, 1000, 700, /Real nodes were slower than the predicted p99 of 45\d ms/],
  [100, 1000, 460, /Real nodes split more votes than the predicted 1\.\d%/],
  [
    0,
    50,
    null,
    /Measure.*Keep 150–500 ms A wider range splits fewer votes .* is fragile\. To fail over faster, set a downtime goal\./,
  ],
])('Live judges %i split votes in %i trials with a p99 of %i ms', async (splits, trials, p99Ms, expected) => {
  await live({ electionTimeoutMaxMs: 500 }, [storedRun(500, splits, trials, p99Ms)]);
  expect(card()).toMatch(expected);
});

it('a target widens the range, can be cleared, and is measured until decided', async () => {
  const { button, field, pass, press, lab } = await live();
  await click(button('Other goals'));
  await type(field('Split votes'), '1');
  await pass(500);
  expect(card()).toMatch(
    /Use 150–700 ms and measure.*150–300 ms misses your goal of 1% split votes \(predicted\)/,
  );
  await type(field('Split votes'), '');
  await pass(500);
  expect(card()).toContain('Compare with 150–500 ms');
  expect((await lab.preferences()).target).toBeNull();
  await type(field('Split votes'), '1');
  await click(button('Other goals'));
  await press('u');
  await pass(100);
  expect(lastCall('measure')).toMatchObject({ fast: true, target: { rate: 0.01, splits: 0, trials: 0 } });
});

async function withTarget(target, settings, runs: ReturnType<typeof storedRun>[] = []) {
  const storage = memoryStorage();
  await storage.update(
    () => ({ target }),
    () => undefined,
  );
  return live(settings, runs, { storage });
}

it.each([
  [
    1,
    1000,
    /0\.10% ?Measured.*Real nodes confirm the prediction\. 150–700 ms meets your goal of 1% split votes \(measured\)/,
  ],
  [1, 100, /1\.0% ?Measured.*Measure until decided.*is not yet known to meet your goal/],
  [30, 1000, /3\.0% ?Measured.*split more votes than the predicted.*150–700 ms misses your goal/],
])('a stored target judges %i split votes in %i trials', async (splits, trials, expected) => {
  await withTarget(0.01, { electionTimeoutMaxMs: 700 }, [storedRun(700, splits, trials)]);
  expect(card()).toMatch(expected);
});

it('earlier trials count towards a target', async () => {
  const { button } = await withTarget(0.01, { electionTimeoutMaxMs: 700 }, [storedRun(700, 1, 100)]);
  await click(button('Measure until decided'));
  expect(lastCall('measure')).toMatchObject({ target: { splits: 1, trials: 100 } });
  expect(lastCall('retune')).toBeUndefined();
});

it('a target that adds seconds of downtime shows that cost, and is not the main action', async () => {
  const { button } = await withTarget(0.01, { nodes: 3 });
  expect(card()).toMatch(
    /Recommended: 150–450 ms.*below 1% split votes takes 150–8000 ms, which raises the p99 downtime from \d{3} ms to \d{4} ms\./,
  );
  expect(button('Compare with 150–450 ms').className).toContain('primary');
});

it('a recommendation that changes the heartbeat says why, and the key compares both', async () => {
  const { press, pass } = await live({ loss: 0.02, transport: 'udp' });
  expect(card()).toMatch(/Recommended: .*heartbeat \d+ ms .*The heartbeat interval is shortened, because/);
  await press('u');
  await pass(100);
  expect(rival().heartbeatMs).toBeLessThan(50);
});

it('a range with too few trials in two modes is named once', async () => {
  const experiment = experimentSchema.parse({ cluster: FIRST_SETTINGS, trials: 2, seed: 2 });
  await live({}, [storedRun(300, 0, 2), { ...storedRun(300, 0, 2, 460, { seed: 2 }), experiment }]);
  expect(textOf('Ranges').match(/150–300/g)).toHaveLength(2);
  expect(card()).toContain('A verdict on 150–300 ms needs 100 trials.');
});

it('ranges with too few trials that differ only in their heartbeat are named with it', async () => {
  await live({}, [storedRun(300, 0, 2), storedRun(300, 0, 2, 460, { seed: 2, heartbeatMs: 50 })]);
  expect(card()).toContain('A verdict on 150–300 ms, heartbeat 75 ms needs 100 trials.');
});

it('a measured range that beats the prediction for the same range is told from it by the heartbeat', async () => {
  await live({}, [storedRun(500, 0, 2000, 300, { heartbeatMs: 50 })]);
  expect(card()).toContain(
    '150–500 ms, heartbeat 50 ms is best so far It measured better than the prediction for 150–500 ms, heartbeat 75 ms.',
  );
});

it('Live says why no range is recommended', async () => {
  await live({ nodes: 3, loss: 0.6 });
  expect(card()).toContain('No range is recommended: timeouts do not compensate for more than 50% loss.');
  expect(primaries()).toEqual(['MeasureM']);
});

it('a late answer for earlier settings is not shown, and the key waits for the right one', async () => {
  const waiting: (() => void)[] = [];
  const slow = (request) =>
    new Promise<void>((resolve) => waiting.push(resolve)).then(() => recommend(request));
  const { button, field, press, pass } = await live({}, [], { recommend: slow });
  await click(button('Other goals'));
  await type(field('Split votes'), '1');
  await click(button('Other goals'));
  waiting.shift()!();
  await pass(100);
  await press('u');
  expect(card()).toContain('Looking for the best range');
  expect([lastCall('measure'), lastCall('compareRanges')]).toEqual([undefined, undefined]);
  waiting.shift()!();
  await pass(100);
  expect(card()).toContain('Use 150–700 ms and measure');
});

async function liveWith(system, changed = {}) {
  const open = await live();
  await open.lab.startCluster({ ...usualSettings(system), ...changed, system });
  await open.pass(1500);
  return open;
}

it.each([
  ['etcd', /Keep .* verdict for etcd/],
  ['nats', /Keep .* verdict for NATS JetStream/],
  ['ovsdb', /Keep .* verdict for OVSDB/],
])('Live follows the advisor in keeping the defaults of %s', async (system, expected) => {
  const { press } = await liveWith(system);
  expect(card()).toMatch(expected);
  await press('u');
  expect(lastCall('retune')).toBeUndefined();
  expect(lastCall('measure')).toMatchObject({ kind: 'leader-crash', trials: 100 });
});

it('Live compares short etcd timeouts with those of the advisor', async () => {
  const { press } = await liveWith('etcd', {
    electionTimeoutMinMs: 300,
    electionTimeoutMaxMs: 570,
    heartbeatMs: 30,
    preVote: false,
  });
  expect(card()).toMatch(
    /Raise the timeouts to election-timeout 1000 ms.* The advisor’s verdict for etcd\..*300–570 ms, heartbeat 30 ms, no PreVote unproven current.*heartbeat 100 ms, PreVote recommended/,
  );
  await press('u');
  expect(rival().minMs).toBe(1000);
  expect(lastCall('compareRanges')).not.toHaveProperty('fast');
});

it.each([1, 2])(
  'Live warns that a cluster of %i cannot survive a crash, and suggests no measurement',
  async (nodes) => {
    const { text, button } = await live({ nodes });
    expect(textOf('Split-vote rate')).toMatch(/cannot survive a crash.*at least 3 nodes\./);
    expect(text()).not.toMatch(/press M/i);
    await click(button('Options for Tuning curve'));
    expect(button('Measure the curve').getAttribute('aria-disabled')).toBe('true');
  },
);

const primaries = () => [...document.querySelectorAll('.primary')].map((one) => one.textContent.trim());
const faults = () => textOf('Faults of the live cluster');
const rows = () => document.querySelector('table.ranges tbody').textContent;
const figure = () => textOf('Split-vote rate');

it.each([
  ['pause', 'Resume B in its menu.'],
  ['crash', 'Restart B (R).'],
  ['isolate', 'Heal the network (H).'],
] as const)('after “%s” on one of three nodes, the advice is “%s”', async (type, advice) => {
  const { lab, pass } = await live({ nodes: 3 });
  await lab.act({ type, node: 2 });
  await pass(1000);
  expect(document.querySelector('.answer p.warning-text')!.textContent).toBe(
    `The cluster cannot survive a crash: only 2 of 3 nodes take part. ${advice}`,
  );
});

it('the advice follows a paused node that then crashes, although the same node stays down', async () => {
  const { lab, pass } = await live({ nodes: 3 });
  for (const node of [2, 3]) await lab.act({ type: 'pause', node });
  await pass(100);
  await lab.act({ type: 'crash', node: 2 });
  await pass(1000);
  expect(figure()).toContain('or commit. Restart B (R) and resume C in its menu.');
});

it('the large figure follows each further crash, and the table stays without faults', async () => {
  const { press, pass, button } = await live();
  const [table, healthy] = [rows(), card()];
  expect(faults()).toBe('');
  for (const [named, expected] of [
    [/^([A-E]) is down\. ?Restart \1R$/, /^Split votes at 150–300 ms, with [A-E] down ?[\d.]+% ?Predicted/],
    [
      /^[A-E] and [A-E] are down\. ?Restart allR$/,
      /down ?The cluster cannot survive a crash: only 3 of 5 nodes/,
    ],
    [/are down\. ?Restart allR$/, /down ?No node reaches a majority, so the cluster cannot elect a leader/],
  ]) {
    await press('k');
    await pass(1000);
    expect(faults()).toMatch(named);
    expect(figure()).toMatch(expected);
    expect(rows()).toBe(table);
    expect(textOf('Comparison')).toContain('Recommended: 150–500 ms Without faults');
    expect(textOf('Ranges')).toMatch(/^range, ms, without faults/);
  }
  await click(button('Restart all'));
  await pass(1000);
  expect([faults(), card()]).toEqual(['', healthy]);
});

it.each([
  ['k', 'down', /^Restart [A-E]/],
  ['p', 'isolated', /^Heal/],
])('the fault on key %s gets its own figure and histogram, until it is undone', async (key, state, undo) => {
  const { press, pass, button } = await live({}, [storedRun(300, 51, 1000)]);
  await press(key);
  await pass(1000);
  expect(figure()).toMatch(RegExp(`^Split votes at 150–300 ms, with [A-E] ${state} ?[\\d.]+% ?Predicted`));
  expect(textOf('Downtime')).toMatch(RegExp(`With [A-E] ${state}, predicted`));
  expect(textOf('Ranges')).toMatch(/current ?5\.1%.*150–500 ms ?recommended/);
  expect(primaries()).toEqual(['Compare with 150–500 msU']);
  await click(button(undo));
  await pass(1000);
  expect(figure()).toMatch(/^Split votes at 150–300 ms ?5\.1% ?Measured/);
  await press('e');
  expect(lastCall('exportRun')).toEqual({ runId: 'run-300', kind: 'compact' });
});

it('Compare works although the live cluster could not survive a crash', async () => {
  const { press, pass } = await live({ nodes: 3 });
  await press('k');
  await pass(1000);
  await press('u');
  expect(rival().maxMs).toBe(450);
});

it.each([
  ['u', true],
  ['m', undefined],
])('under a fault, key %s measures without it: %s', async (key, withoutFaults) => {
  const { press, pass } = await live({ electionTimeoutMaxMs: 500 });
  await press('k');
  await pass(1000);
  expect(primaries()).toEqual(['Measure without faultsU']);
  await press(key);
  expect((lastCall('measure') as MeasurementRequest).withoutFaults).toBe(withoutFaults);
});

it('a measurement under a fault is the large figure and the export, and leaves the table alone', async () => {
  const { press, pass, lab } = await live({}, [storedRun(300, 51, 1000)]);
  const table = rows();
  const crash = { type: 'crash', node: lab.cluster.leader.id };
  await lab.act(crash);
  await pass(1000);
  const { runId } = await lab.measure({ trials: 6, crash: 'kill', seed: 1 });
  await pass(1500);
  expect(figure()).toMatch(/^Split votes at 150–300 ms, with [A-E] down ?[\d.]+% ?Measuring/);
  await pass(8000);
  // Unlike the real lab, the fake one ends a measurement by restarting every node.
  await lab.act(crash);
  await pass(200);
  expect(figure()).toMatch(/^Split votes at 150–300 ms, with [A-E] down ?[\d.]+% ?Measured.* of 6 leader/);
  expect(textOf('Downtime')).toMatch(/With [A-E] down, measured/);
  expect(rows()).toBe(table);
  await press('e');
  expect(lastCall('exportRun')).toEqual({ runId, kind: 'compact' });
});

it('the time limits of Measure and Compare grow with the timeouts, and are shown first', async () => {
  const { press } = await live({ electionTimeoutMinMs: 10_000, electionTimeoutMaxMs: 20_000 });
  expect(card()).toContain('takes up to 7 min');
  await press('m');
  expect(lastCall('measure')).toMatchObject({ timeLimitMs: 420_000 });
});

it('Live says so if no trial of a measurement counted', async () => {
  const { press, pass, lab, text } = await live();
  await press('m');
  await pass(33);
  lab.runOutOfTime();
  await pass(100);
  expect(text()).toContain('No trial finished within the time limit');
});

it('the export is the main action once the recommended range is confirmed', async () => {
  await live({ electionTimeoutMaxMs: 500 }, [storedRun(500, 10, 1000)]);
  expect(primaries()).toEqual(['Export trialsE']);
});

it('the card names a loss, whose field may be folded away', async () => {
  const { lab, pass } = await live();
  expect(card()).not.toContain('loss');
  await lab.retune({ loss: 0.0513 });
  await pass(3000);
  expect(card()).toContain('loss 5.1% · write');
});

it('a prediction by formula alone is withdrawn during a measurement', async () => {
  const { lab, pass, field } = await live();
  lab.simulate = false;
  await type(field('to'), '310');
  await pass(200);
  expect(card()).toContain('by formula');
  await lab.measure({ trials: 100, crash: 'kill', seed: 1 });
  await pass(3000);
  await showDetails();
  expect(card()).toMatch(/Measuring.*The prediction follows when the measurement ends/);
  expect(card()).not.toContain('Settings alone');
});

it.each(['Advisor', 'Diagnose', 'Runs'])(
  'the %s screen has no toolbar for the live cluster',
  async (screen) => {
    const { button } = await live();
    await click(button(screen));
    const top = document.querySelector('header.top')!.textContent;
    expect(top).toContain(screen);
    expect(top).not.toMatch(/Crash leader|Faults|Measure|leads/);
  },
);

it('trials with charged writes are not pooled with trials that flushed', async () => {
  const charged = storedRun(300, 60, 1000);
  const flushed = {
    ...storedRun(300, 200, 1000),
    runId: 'flushed',
    experiment: { ...withFlush(charged.experiment, true), seed: 2 },
  };
  await live({}, [flushed, charged]);
  expect(card()).toMatch(/60 of 1000 leader crashes/);
});

it.each([
  [
    3,
    /^Split votes at 150–300 ms ?[\d.]+% ?Predicted.*Stopped after 3 trials; a rate needs 20\..*stopped too early/,
  ],
  [400, /^Split votes at 150–300 ms ?0% ?Measured.*\(assumed\)(?!.*The run ended during)/],
])(
  'a run stopped after %i trials has a headline rate only if they are more than a handful',
  async (trials, expected) => {
    const run = storedRun(300, 0, trials);
    await live({}, [{ ...run, summary: { ...run.summary, unfinished: 23 } }]);
    expect(card()).toMatch(expected);
  },
);

it.each([
  [0.05, false],
  [8, true],
])('an added delay of %f ms is outside the details: %s', async (addedDelayMs, isOutside) => {
  const run = storedRun(300, 90, 1000);
  await live({}, [{ ...run, summary: { ...run.summary, addedDelayMs } }]);
  const line = [...document.querySelectorAll('p')].find((one) =>
    one.textContent.includes('This machine adds'),
  )!;
  expect(line.closest('.details') === null).toBe(isOutside);
});

it.each([
  [0, true],
  [12, false],
])('with %i of 13 split votes in clean trials, Live warns of the machine: %s', async (splits, isWarned) => {
  const run = storedRun(300, 13, 1741);
  const cleanOnly = { ...run.summary.cleanOnly, splitVoteRate: wilson(splits, 1673) };
  await live({}, [{ ...run, summary: { ...run.summary, clean: 1673, cleanOnly } }]);
  expect(card().includes('affected 68 of 1741 trials')).toBe(isWarned);
});

it('Live leaves advice on the width of the range to the recommendation', async () => {
  const { text } = await live({ electionTimeoutMaxMs: 190 });
  expect(text()).toContain('Recommended: 150–500 ms');
  expect(text()).not.toMatch(/thesis|× the latency/);
});

it('Live says that ranges per node keep no leader without a site', async () => {
  await live({
    places: parsePlaces('us-east+london+singapore'),
    nodeTimeouts: [{ node: 1, range: { minMs: 150, maxMs: 250 } }],
    preVote: true,
    checkQuorum: true,
  });
  expect(card()).toMatch(
    /Unstable ranges per node.*is predicted not to keep a stable leader without london\./,
  );
});
