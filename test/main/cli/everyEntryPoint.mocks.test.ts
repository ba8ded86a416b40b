// @module-tag slow
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { describe, expect, it, vi } from 'vitest';
import { computePrediction } from '../../../src/lab/predict/computePrediction';
import { expectedSpurious, expectedSpuriousPerDay } from '../../../src/lab/predict/expectedSpurious';
import { forecastFor, forecastOf } from '../../../src/lab/predict/forecast';
import { agreementOfRun } from '../../../src/lab/predict/runAgreement';
import { changedOnLive } from '../../../src/renderer/state/advisor/environment';
import { withAdvised } from '../../../src/renderer/state/advisor/triedOnLive';
import { environmentSettingsSchema, inputsOf } from '../../../src/shared/predict/statedEnvironment';
import { readDraft } from '../../../src/renderer/state/experiments/draft';
import { NEW_SWEEP, withLive } from '../../../src/renderer/state/experiments/liveDraft';
import { LabError } from '../../../src/shared/basics/errors';
import { FIRST_SETTINGS, liveSettingsSchema } from '../../../src/shared/cluster/settings';
import { withFast } from '../../../src/shared/experiment/chargedWrites';
import { beyondSetup, experimentOf, NO_FAULTS, setupOf } from '../../../src/shared/pools/setup';
import { describeCluster } from '../../../src/shared/predict/description';
import { loadRemarks } from '../../../src/shared/predict/liveCluster';
import { flagOf, SETTING_IDS, SETTINGS } from '../../../src/shared/settings/settings';
import { parseExperiment, parseSweep } from '../../../src/shared/sweep/experimentFile';
import { cellExperiments } from '../../../src/shared/sweep/grid';
import { readWords } from '../../../src/terminal/commandLine/words';
import { SWEEP_FLAGS, withFlags } from '../../../src/terminal/flags/sweep';
import { useSmallSamples } from '../../tools/advisor/smallSamples';
import { folderForTest } from '../../folders';
import { RunRecorder } from '../../../src/lab/runs/recorder';
import { experimentSetup } from '../../../src/lab/trial/trialContext';
import { crashOf } from '../../../src/shared/experiment/experiment';
import { trialWith } from '../../lab/trial/trials';
import { runInfo } from '../../../src/lab/runs/library';
import { exportRun } from '../../../src/lab/runs/exportRun';
import { importOne } from '../../lab/runs/importOne';
import { experimentIn, raftLab, sweepIn, wordsOf } from './raftLab';

/** This file gives every setting to every entry point, and compares the figures with those of `predict`. */

vi.mock('../../../src/shared/predict/prediction', async (original) => ({
  ...(await original()),
  PREDICTED_ELECTIONS: 200,
}));
// `advise --json` would also advise on every other system, and rank the sites.
vi.mock('../../../src/tools/advisor/cli/printedAdvice', () => ({
  adviceAsText: ({ range, prediction }) => JSON.stringify({ range, prediction }),
}));
vi.mock('../../../src/tools/advisor/leaders', () => ({ leadersAdvice: () => [] }));

/** Leaves out the write time and the switches, whose defaults every entry point must share. */
const BASE = { nodes: '5', electionTimeout: '200-400', latency: '15' };
const SLOW_DISK = { checkQuorum: 'on', persist: 'lognormal:15:1' };

/**
 * Per setting, a value that changes a predicted figure.
 * - `beside`: the settings without which the value cannot matter.
 * - `inPredict`: the same statement in the flags of `predict`, if the setting has no flag there.
 * - `inFile`: the value as a file writes it.
 * - `effect`: `none` if a prediction does not depend on the setting, and `unpredicted` if `predict` has only the
 *   default. The default's figures must then not be shown.
 */
const CASES = {
  kind: { value: 'cold-start', effect: 'unpredicted' },
  failure: { value: 'leader-deaf', beside: { kind: 'workload', load: '50' }, effect: 'unpredicted' },
  nodes: { value: '7' },
  electionTimeout: { value: '300-500' },
  electionTimeoutMin: {
    value: '300',
    beside: { electionTimeout: '300-500' },
    inPredict: { electionTimeout: '300-500' },
  },
  electionTimeoutMax: { value: '500', inPredict: { electionTimeout: '200-500' } },
  timeoutWidth: { value: '100', inPredict: { electionTimeout: '200-300' }, inFile: 300 },
  heartbeat: { value: '25%', beside: { loss: '5%' }, inFile: 50 },
  candidateTimeout: { value: '20000-30000', beside: { nodes: '3' } },
  nodeTimeouts: {
    value: 'B=150-170',
    beside: { heartbeat: '50' },
    inFile: [{ node: 2, range: '150-170' }],
  },
  leader: { value: 'E', beside: { places: 'a+a+b+b+c@80' }, inFile: 5 },
  down: { value: 'B', beside: { loss: '5%' }, inFile: [2] },
  latency: { value: 'uniform:5:25' },
  places: { value: 'a+b+c@60' },
  loss: { value: '5%' },
  preVote: { value: 'on' },
  checkQuorum: { value: 'on', beside: { persist: SLOW_DISK.persist } },
  load: { value: '50', beside: SLOW_DISK },
  arrivals: { value: 'poisson', beside: { load: '50' }, effect: 'none' },
  clients: { value: '2', beside: SLOW_DISK },
  valueSize: { value: '200', beside: { load: '50' }, effect: 'none' },
  reads: { value: '50%', beside: { load: '50' }, effect: 'none' },
  leaseReads: { value: 'on', beside: { loss: '10%', preVote: 'on' } },
  transport: { value: 'tcp', beside: { loss: '2%' } },
  blockingWrites: { value: 'on', beside: { persist: 'lognormal:12:0.8' } },
  keySkew: { value: '0.5', beside: { load: '50' }, effect: 'none' },
  durability: { value: 'memory' },
  crash: { value: 'pause', effect: 'none' },
  outage: { value: '900', beside: { kind: 'leader-pause' }, effect: 'unpredicted' },
  observe: { value: '900', beside: { kind: 'steady' }, effect: 'unpredicted' },
  trialCap: { value: '5000', effect: 'none' },
  synchronisedHeartbeat: { value: 'off', effect: 'unpredicted' },
  crashOffset: { value: '50%', effect: 'unpredicted' },
  persist: { value: SLOW_DISK.persist, beside: { checkQuorum: 'on' } },
  writeRate: { value: '50', beside: SLOW_DISK },
  stall: { value: '400' },
  stallsPerDay: { value: '1000', beside: { stall: '400' } },
  timerNoise: { value: 'exponential:30' },
  timerQuantum: { value: '60' },
  timerPhase: { value: 'own', beside: { timerQuantum: '60' } },
  clockDrift: { value: '10000', effect: 'unpredicted' },
  ownLatency: { value: '5', effect: 'unpredicted' },
  reaction: { value: '5', effect: 'unpredicted' },
  lossBursts: { value: '1000:20', inFile: { meanGapMs: 1000, meanLengthMs: 20 }, effect: 'unpredicted' },
  extraEntries: { value: '2:1', inFile: [2, 1], effect: 'unpredicted' },
};

const REFUSED = 'refused';

function flagsOf(settings: Record<string, string | undefined>) {
  const words = Object.entries(settings).map(([id, value]) => {
    const name = id === 'nodeTimeouts' ? '--node-timeout' : `--${flagOf(id)}`;
    return value === undefined ? '' : value === 'on' ? name : `${name} ${value}`;
  });
  return words.join(' ');
}

function fieldsOf(settings, engine) {
  const fields = { engine };
  for (const [id, typed] of Object.entries(settings)) {
    const path = id === 'electionTimeout' ? ['cluster', id] : SETTINGS[id].path.split('.');
    const group = path.length === 1 ? fields : (fields[path[0]] ??= {});
    group[path.at(-1)] = typed === CASES[id].value ? (CASES[id].inFile ?? typed) : typed;
  }
  return fields;
}

/** Returns the settings without those that an axis of this setting overrides. */
function besideAxis(settings, axis) {
  const isVaried = (id) => SETTINGS[id].decides.every((what) => SETTINGS[axis].decides.includes(what));
  return Object.fromEntries(Object.entries(settings).filter(([id]) => !isVaried(id)));
}

async function predicted(settings) {
  const { code, out, err } = await raftLab(`predict --json ${flagsOf(settings)}`);
  expect(code, err).toBe(0);
  const { simulated, spurious } = JSON.parse(out);
  const { splitVoteRate, downtimeMs } = simulated;
  return {
    splitVotes: splitVoteRate.value,
    p50Ms: downtimeMs.p50,
    p99Ms: downtimeMs.p99,
    spuriousPerDay: spurious.perDay,
  };
}

async function advised(settings) {
  const { range, prediction } = JSON.parse((await raftLab(`advise ${flagsOf(settings)}`)).out);
  // Ranges per node get no recommendation, and so only the figures of the prediction.
  if (range === null) {
    const { splitVoteRate, downtimeMs } = prediction.simulated.summary;
    return { splitVotes: splitVoteRate.value, p50Ms: downtimeMs.p50, p99Ms: downtimeMs.p99 };
  }
  const { outlook } = range.current;
  return { ...failoverIn(outlook), spuriousPerDay: outlook.spurious.perDay };
}

function failoverIn(figures) {
  return { splitVotes: figures?.splitVotes, p50Ms: figures?.p50DowntimeMs, p99Ms: figures?.p99DowntimeMs };
}

/** Returns the predicted figures that a sweep, a report or a table of ranges shows for an experiment. */
function calculatedFor(experiment) {
  return { ...failoverIn(forecastOf(experiment).usual), spuriousPerDay: expectedSpuriousPerDay(experiment) };
}

/** Returns the prediction that a measurement on real nodes is printed with. */
async function printedWith(experiment) {
  if (experiment.engine === 'simulation') return calculatedFor(experiment);
  const { nodes } = experiment.cluster;
  const alive = nodes - 1 - experiment.conditions.down.length;
  const trials = [{ nodes, alive, downtimeMs: 200, splitTerms: 0, clean: true }];
  // Only the comparison with the machine's delays has a budget.
  const agreement = await agreementOfRun({ experiment, trials, summary: null }, (request, running, budget) =>
    computePrediction(budget ? { ...request, elections: 1 } : request, running, budget),
  );
  if (agreement === null) return failoverIn(null);
  const { splitVoteRate, downtimeMs } = agreement.predicted;
  return { splitVotes: splitVoteRate, p50Ms: downtimeMs.p50, p99Ms: downtimeMs.p99 };
}

const onlyCell = (sweep) => calculatedFor(cellExperiments(sweep)[0]);
/** The range is varied where possible, because other settings are relative to it. */
const otherAxis = (id) =>
  SETTINGS[id].decides.some((what) => /^timeout/.test(what)) ? 'nodes' : 'electionTimeout';

const BY = { version: '1.2.3' };

/** Stores a run of one trial with these settings, under a name that the user gave. */
async function stored(settings, engine) {
  const runsFolder = folderForTest();
  const experiment = experimentIn(`--engine ${engine} ${flagsOf(settings)} --name`, 'Rack 4, "cold"');
  const { cluster, kind, seed } = experiment;
  const recorder = await RunRecorder.create(runsFolder, experiment, BY);
  const { runId } = recorder;
  const setup = {
    ...cluster,
    latency: experimentSetup(experiment).latencyLabel,
    crashMode: crashOf(experiment),
  };
  await recorder.append(trialWith({ ...setup, runId, kind, seed, engine, alive: cluster.nodes - 1 }), []);
  await recorder.close();
  return { runsFolder, runId };
}

async function opened({ runsFolder, runId }) {
  const { name, experiment, unknownSettings = [] } = await runInfo(runsFolder, runId);
  expect([name, unknownSettings]).toEqual(['Rack 4, "cold"', []]);
  return calculatedFor(experiment);
}

async function reimported({ runsFolder, runId }) {
  const file = await exportRun(runsFolder, { runId, kind: 'trials' }, () => Promise.resolve(''));
  const csv = await text(Readable.from(file.open()));
  const elsewhere = folderForTest();
  return {
    runsFolder: elsewhere,
    runId: await importOne(elsewhere, { fileName: file.fileName, text: csv }, BY),
  };
}

const ENTRY_POINTS = {
  measure: (settings, _, engine) => printedWith(experimentIn(`--engine ${engine} ${flagsOf(settings)}`)),
  'an experiment file': (settings, _, engine) =>
    printedWith(parseExperiment(JSON.stringify(fieldsOf(settings, engine)), 'experiment.json')),
  'a stored run': async (settings, _, engine) => opened(await stored(settings, engine)),
  'an exported CSV that is imported': async (settings, _, engine) =>
    opened(await reimported(await stored(settings, engine))),
  'the base of a sweep': (settings, id, engine) => {
    const axis = otherAxis(id);
    const flags = flagsOf(besideAxis(settings, axis));
    return onlyCell(sweepIn(`--engine ${engine} ${flags} --vary ${axis}=${settings[axis]}`));
  },
  'an axis of a sweep': (settings, id, engine) =>
    onlyCell(sweepIn(`--engine ${engine} ${flagsOf(besideAxis(settings, id))} --vary ${id}=${settings[id]}`)),
  'a flag beside a sweep file': (settings, id, engine) => {
    const axis = otherAxis(id);
    const { [id]: value, ...others } = besideAxis(settings, axis);
    const file = {
      base: fieldsOf(others, engine),
      axes: [{ parameter: axis, values: [settings[axis]] }],
      heartbeat: others.heartbeat === undefined ? 'proportional' : 'fixed',
    };
    const { values } = readWords('sweep', SWEEP_FLAGS, wordsOf(flagsOf({ [id]: value })));
    const sweep = parseSweep(JSON.stringify(file), 'sweep.json', undefined, {}, values);
    return onlyCell(withFlags(sweep, values));
  },
};

function figuresOf(cluster) {
  return {
    ...failoverIn(forecastFor(cluster).usual),
    spuriousPerDay: expectedSpurious(cluster, null).rate?.perDay ?? null,
  };
}

const onLive = (settings) => figuresOf(describeCluster(liveSettingsSchema.parse(settings)));

/** Returns Live's settings, with the environment that the Advisor takes from them and Try it live gives back. */
function throughAdvisor(live) {
  // The Advisor assumes another network and disk than Live, so both are stated.
  const stated = { ...changedOnLive(live), latency: live.latency, persist: describeCluster(live).persist };
  const tried = withAdvised(FIRST_SETTINGS, {}, inputsOf(stated));
  const keys = Object.keys(environmentSettingsSchema.shape);
  return { ...live, ...Object.fromEntries(keys.map((key) => [key, tried[key]])) };
}

/** Each route takes Live's settings to another screen, and returns its figures and what it says that it left out. */
const ROUTES = {
  Live: (live) => [onLive(live), []],
  'the Advisor that follows Live, and Try it live': (live) => [onLive(throughAdvisor(live)), []],
  'a new sweep': (live) => {
    const cell = cellExperiments(readDraft(withLive(NEW_SWEEP, live)).sweep).find(
      ({ cluster }) => cluster.electionTimeoutMaxMs === live.electionTimeoutMaxMs,
    );
    return [calculatedFor(cell), loadRemarks(live, cell.cluster)];
  },
  'Apply to the live cluster after Measure': (live) => {
    const run = withFast(experimentOf({ settings: live, system: undefined, own: NO_FAULTS }), true);
    return [onLive(setupOf(run).settings), beyondSetup(run)];
  },
};

/** Per setting, the routes that cannot take it. They must say so, and every other route must give equal figures. */
const NAMED_BY = {
  leaseReads: ['a new sweep'],
  clients: ['a new sweep'],
};

function expectOnEveryRoute(id, live, expected) {
  for (const [name, route] of Object.entries(ROUTES)) {
    const [figures, remarks] = route(live);
    if (NAMED_BY[id]?.includes(name)) expect(remarks, name).not.toEqual([]);
    else expect(figures, name).toEqual(expected);
  }
}

/** The settings that `predict` takes and Live has no field for. Live must name them when a run with them is applied. */
const NOT_ON_LIVE = ['candidateTimeout', 'leader', 'timerNoise', 'timerQuantum', 'timerPhase'];

async function unlessRefused(answer) {
  try {
    return await answer();
  } catch (error) {
    if (error instanceof LabError) return REFUSED;
    throw error;
  }
}

describe.each(SETTING_IDS)('the setting %s', (id) => {
  it('gives the figures of predict at every entry point that takes it', async () => {
    useSmallSamples(200);
    const { value, beside, inPredict, effect } = CASES[id];
    const [without, settings] = [
      { ...BASE, ...beside },
      { ...BASE, ...beside, [id]: value },
    ];
    const asked =
      { none: without, unpredicted: BASE }[effect] ?? (inPredict ? { ...BASE, ...inPredict } : settings);
    const expected = await predicted(asked);
    if (effect === undefined) expect(expected).not.toEqual(await predicted(inPredict ? BASE : without));

    const answers = effect === undefined && !inPredict ? { advise: await advised(settings) } : {};
    const { belongsTo, flag } = SETTINGS[id];
    const engines = ['simulation', 'processes'].filter((engine) =>
      belongsTo({ engine, kind: settings.kind ?? 'leader-crash' }),
    );
    for (const engine of engines) {
      for (const [name, answerTo] of Object.entries(ENTRY_POINTS)) {
        const answer = await unlessRefused(() => answerTo(settings, id, engine));
        const needsFlag = name !== 'an experiment file' && name !== 'an axis of a sweep';
        if (answer !== REFUSED || flag !== undefined || !needsFlag) answers[`${name}, ${engine}`] = answer;
      }
    }
    const wrong = Object.entries(answers).filter(([, answer]) => {
      if (answer === REFUSED) return true;
      if (effect === 'unpredicted') return answer.p50Ms === expected.p50Ms;
      return Object.keys(answer).some((key) => answer[key] !== expected[key]);
    });
    expect(engines).not.toEqual([]);
    expect(Object.fromEntries(wrong), `predict gives ${JSON.stringify(expected)}`).toEqual({});

    if (effect !== undefined) return;
    const run = experimentIn(`--engine ${engines.at(-1)} ${flagsOf(asked)}`);
    const { settings: live, own } = setupOf(run);
    expect(beyondSetup(run).length > 0).toBe(NOT_ON_LIVE.includes(id));
    // A node that is down is a fault of Live, which no route takes along.
    if (id === 'down') expect(figuresOf(describeCluster({ ...live, ...own }))).toEqual(expected);
    else if (!NOT_ON_LIVE.includes(id)) expectOnEveryRoute(id, live, expected);
  });
});
