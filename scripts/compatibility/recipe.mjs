import { join } from 'node:path';
import { ROOT } from '../lib/project.mjs';

/**
 * This file says what the next set holds. Add to it when a version stores a new kind of result or setting, or prints
 * keys that no call below brings about. Flags and the schema's fields are found without a list.
 */

/**
 * @typedef {import('./sets.mjs').Call} Call
 *
 * @typedef {object} Recipe
 * @property {Record<string, string[]>} stored the commands that write the runs and sweeps, by the name of the result
 * @property {readonly string[]} interrupted the results in `stored` whose command gets Ctrl+C after some trials
 * @property {string} experiments a folder of experiment files
 * @property {Record<string, string>} borrowed inputs of the calls: the path in the set, and the path in test/fixtures
 * @property {(folder: (name: string) => string) => Record<string, Call>} callsOn
 */

/** @param {string} line */
const words = (line) => line.split(' ');

/** Timeouts this long keep real nodes orderly on a busy machine. */
const REAL = '--nodes 3 --election-timeout 400-800 --heartbeat 50 --latency 15';
const SIMULATED = '--engine simulation --concurrency 1 --seed 1 --latency 15';

/** A network on which fast mode slows the clocks. */
const LAN = '--fast --nodes 3 --latency 0.3';

const SITES = '--places us-east+us-east+london+india --jitter 2 --election-timeout 700-1400';

/** Three sites with measured round trips. @param {(pair: string) => string} fileOf a name in test/fixtures/predict */
function measuredSites(fileOf) {
  const pairs = ['oslo:riga', 'oslo:rome', 'riga:rome'].map(
    (pair) => `${pair}=empirical:${join(ROOT, 'test/fixtures/predict', fileOf(pair))}`,
  );
  return [
    ...words(`measure ${SIMULATED} --election-timeout 700-1400 --trials 20 --places`),
    `oslo+riga+rome@${pairs.join(',')}`,
  ];
}

const STORED = {
  real: words(`measure ${REAL} --trials 3`),
  fast: words(`measure ${REAL} --fast --load 20 --trials 10`),
  slowed: words(`measure ${LAN} --trials 10`),
  unslowed: words(`measure ${LAN} --no-stretch --trials 10`),
  'slowed-sweep': words(`sweep ${LAN} --vary election-timeout=150-300,150-500 --trials 3`),
  pings: measuredSites((pair) => `ping/${pair.replace(':', '-')}.txt`),
  // The `experiment` field of this run's CSV has thinned delays.
  'long-pings': measuredSites(() => 'delays/many-round-trips.csv'),
  'lost-pings': [
    ...words('measure --engine simulation --concurrency 1 --seed 1 --trials 20 --latency'),
    `empirical:${join(ROOT, 'test/fixtures/predict/ping/ping.txt')}`,
  ],
  'lossy-sweep': [
    ...words('sweep --engine simulation --concurrency 1 --seed 1 --trials 20 --vary'),
    `latency=${['lossy', 'clean'].map((name) => `empirical:${join(ROOT, `test/fixtures/sweep/ping/${name}.txt`)}`).join()}`,
  ],
  crash: words(`measure ${SIMULATED} --down 1 --timer-quantum 1 --trials 50`),
  pause: words(`measure ${SIMULATED} --kind leader-pause --trials 20`),
  steady: words(`measure ${SIMULATED} --kind steady --observe 1000 --load 50 --trials 3`),
  ticks: words(`measure ${SIMULATED} --timer-quantum 50 --timer-phase own --trials 30`),
  stopped: words(`measure ${REAL} --fast --trials 1000`),
  jitter: words(`measure ${SIMULATED} --jitter 3 --trials 100`),
  'jitter-wide': words(`measure ${SIMULATED} --jitter 3 --election-timeout 150-1500 --trials 100`),
  preferred: words(`measure ${SIMULATED} ${SITES} --node-timeout A+B=300-450 --trials 30`),
  'preferred-fast': words(`measure ${REAL} --fast --jitter 3 --node-timeout A=200-300 --trials 10`),
  capped: words(`measure ${SIMULATED} --loss 40% --trial-cap 400 --trials 30`),
  'preferred-sweep': words(
    `sweep ${SIMULATED} --jitter 3 --node-timeout A=150-250 --vary election-timeout=300-600,300-900 --trials 20`,
  ),
  'fast-sweep': words(
    'sweep --fast --nodes 3 --latency 15 --vary election-timeout=400-800,400-1200 --trials 3',
  ),
  'simulated-sweep': words(`sweep ${SIMULATED} --vary election-timeout=150-300,150-500 --trials 30`),
};

/** The flags of `label` for the run named `real`. */
export const LABEL = ['--tags', 'lan,été', '--note', 'Three "real" crashes.', '--pin'];

const PAIR_DELAY = { kind: 'empirical', samplesMs: [43, 44, 45, 47] };

/** Sections of the settings that replace or add to those of the earlier sets. */
export const NEW_SETTINGS = {
  cluster: {
    nodes: 3,
    electionTimeoutMinMs: 400,
    electionTimeoutMaxMs: 800,
    heartbeatMs: 75,
    nodeTimeouts: [{ node: 1, range: { minMs: 200, maxMs: 300 } }],
    preVote: false,
    checkQuorum: false,
    latency: { kind: 'uniform', minMs: 0.2, maxMs: 0.8 },
    places: {
      sites: ['oslo', 'oslo', 'rome'],
      roundTrips: { oslo: { rome: { kind: 'uniform', minMs: 43, maxMs: 47 } } },
    },
    loss: 0,
    durability: 'fsync',
    clientLoadPerSecond: 2,
  },
  lastLed: {
    nodes: 3,
    electionTimeoutMinMs: 300,
    electionTimeoutMaxMs: 600,
    heartbeatMs: 75,
    preVote: false,
    checkQuorum: false,
    latency: { kind: 'fixed', ms: 1 },
    loss: 0,
    durability: 'fsync',
    clientLoadPerSecond: 2,
  },
  lossyFiles: [{ name: 'ping.txt', delay: PAIR_DELAY, facts: { count: 4, loss: 0.2 } }],
  advisor: {
    system: 'etcd',
    followsLive: false,
    goal: { p99DowntimeMs: 9000, spuriousPerDay: 1, splitVotes: 0.01, heartbeatsPerSecond: null },
    form: {
      nodes: 3,
      places: { sites: ['oslo', 'oslo', 'rome'], roundTrips: { oslo: { rome: PAIR_DELAY } } },
      roundTripMs: 1.5,
      roundTripP99Ms: 5,
      persistMs: 3,
      persistP99Ms: 15,
      lossPercent: 0.01,
      stallsPerDay: 24,
      stallMs: 20,
      preVote: true,
      checkQuorum: true,
      leasesOnly: true,
      copiedLatency: { kind: 'uniform', minMs: 0.2, maxMs: 0.8 },
      clientLoadPerSecond: 2,
      entered: ['nodes'],
      pairFiles: [{ delay: PAIR_DELAY, facts: { count: 4, loss: 0.2 }, readAs: '4 round trips' }],
    },
    presentKeys: { etcd: '--election-timeout=2000 --heartbeat-interval=200' },
  },
};

const BORROWED = {
  'inputs/excerpt.log': 'diagnose/excerpts/consul/consul-twice.log',
  'inputs/fio.json': 'advise/disk/fio.json',
  'inputs/units.txt': 'advise/configuration/etcd/units.txt',
  'logs/m1.log': 'diagnose/incidents/etcd/etcd-17/m1.log',
  'logs/m2.log': 'diagnose/incidents/etcd/etcd-17/m2.log',
  'logs/m3.log': 'diagnose/incidents/etcd/etcd-17/m3.log',
  'scenarios/cue.yaml': 'scenario/cue.yaml',
  'scenarios/lesson.yaml': 'released/format-3/scenarios/lesson.yaml',
  'traces/violated.jsonl': 'released/format-2/traces/violated.jsonl',
};

/** Per command, a pattern for the part of its help whose words must stay: variables, and names that a flag takes. */
export const WORD_LISTS = {
  'raft-lab': /\b(?:RAFT_LAB|ETCDCTL)_[A-Z_]+/g,
  sweep: /(?<=--vary .*Names: ).*/g,
  advise: /(?<=--for .*Your system: ).*/g,
};

/**
 * @param {(name: keyof typeof STORED) => string} folder the path of a stored result in the set
 * @returns {Record<string, Call>}
 */
function callsOn(folder) {
  const real = { byChance: true, againWithout: 'agreement', files: true };
  const sweep = folder('simulated-sweep');
  return {
    measureReal: { args: words(`measure ${REAL} --trials 2 --concurrency 1 --json`), ...real },
    measureFast: { args: words(`measure ${REAL} --fast --trials 2 --json`), ...real },
    measureSlowed: { args: words(`measure ${LAN} --trials 2 --json`), ...real },
    measurePause: { args: words(`measure ${SIMULATED} --kind leader-pause --trials 5 --json`), files: true },
    measureSteady: { args: words(`measure ${SIMULATED} --kind steady --observe 1000 --trials 2 --json`) },
    measureGate: {
      args: [...words(`measure ${SIMULATED} --trials 20 --json --fail-if`), 'downtime p50 > 1'],
      exit: 1,
      values: String.raw`^checks\.0\.failed$`,
    },
    measureStrict: {
      args: [...words(`measure ${SIMULATED} --trials 20 --strict --json --fail-if`), 'split votes > 15%'],
      exit: 3,
      values: String.raw`^checks\.0\.(failed|undecided)$`,
    },
    measureDown: {
      args: words(`measure ${SIMULATED} --down B --timer-quantum 10 --trials 20 --json`),
      files: true,
    },
    measurePreferred: {
      args: words(`measure ${SIMULATED} ${SITES} --node-timeout A=300-450 --trials 20 --json`),
      files: true,
    },
    sweep: {
      args: words(`sweep ${SIMULATED} --kind leader-pause --vary nodes=3,5 --trials 10 --json`),
      files: true,
      values: '^complete$',
    },
    resume: {
      args: words(`sweep --resume ${sweep} --json`),
      without: `${sweep}/cells/cell-0001/trials.csv`,
      values: String.raw`^(complete|cells\.\d\.(state|trials))$`,
    },
    predict: { args: words('predict --nodes 3 --latency 15 --trials 200 --json') },
    predictTicks: { args: words('predict --latency 15 --down 1 --timer-quantum 50 --trials 200 --json') },
    predictPreferred: { args: words(`predict ${SITES} --node-timeout A=300-450 --trials 200 --json`) },
    predictSystem: { args: words('predict --system etcd --nodes 3 --trials 100 --json') },
    predictWithheld: {
      args: words('predict --system etcd --nodes 3 --node-timeout C=10000 --trials 100 --json'),
    },
    advise: { args: words('advise --nodes 3 --latency 15 --json') },
    adviseSystem: { args: words('advise --for etcd --nodes 3 --persist empirical:inputs/fio.json --json') },
    adviseUnits: {
      args: words('advise --for etcd --stall 2000 --present inputs/units.txt --json'),
      values: String.raw`(^|\.)verdict$`,
    },
    adviseSites: { args: words('advise --for etcd --places us-east+london+india --jitter 2 --json') },
    compareRanges: {
      args: words(`compare ${folder('jitter')} ${folder('jitter-wide')} --json`),
      values: String.raw`^ranges\.(best|losers)\.`,
    },
    compareStopped: {
      args: words(`compare ${folder('stopped')} ${folder('capped')} ${folder('preferred')} --json`),
      values: String.raw`^runs\.\d+\.(trials|capped|(splitVoteRate|downtimeMs)\..+)$`,
    },
    compareSlowed: {
      args: words(`compare ${folder('slowed')} ${folder('unslowed')} --json`),
      values: String.raw`^runs\.\d+\.(trials|capped|(splitVoteRate|downtimeMs)\..+)$`,
    },
    importPings: {
      args: words(`import ${folder('pings')}/trials.csv --json`),
      values: String.raw`^summary\.(trials|splitVoteRate\.\w+)$`,
    },
    importLongPings: {
      args: words(`import ${folder('long-pings')}/trials.csv --json`),
      values: String.raw`^summary\.(trials|splitVoteRate\.\w+)$`,
    },
    preferredCsv: {
      args: words(`report ${folder('preferred-sweep')} --csv ranges --out new/preferred.csv`),
      table: 'new/preferred.csv',
      values: String.raw`\.(trials|node_timeouts|wins)$`,
    },
    lossyCsv: {
      args: words(`report ${folder('lossy-sweep')} --csv ranges --out new/lossy.csv`),
      table: 'new/lossy.csv',
      values: String.raw`\.(trials|loss)$`,
    },
    reportStopped: { args: ['report', folder('stopped')] },
    compare: {
      args: words(`compare ${folder('real')} ${folder('fast')} ${folder('crash')} --json`),
      values: String.raw`^runs\.\d+\.(trials|capped|(splitVoteRate|downtimeMs)\..+)$`,
    },
    import: {
      args: words(`import ${folder('fast')}/trials.csv --json`),
      values: String.raw`^summary\.(trials|splitVoteRate\.\w+)$`,
    },
    label: { args: words(`label ${folder('crash')} --name Crash --pin --json`), values: '^(name|pinned)$' },
    ...Object.fromEntries(
      ['full', 'compact', 'ranges'].map((kind) => {
        const table = `new/${kind}.csv`;
        return [
          `${kind}Csv`,
          { args: words(`report ${folder('fast')} --csv ${kind} --out ${table}`), table },
        ];
      }),
    ),
    reportRun: { args: ['report', folder('real')] },
    reportSweep: { args: ['report', folder('fast-sweep')] },
    diagnose: {
      args: words('diagnose logs --all --csv new/elections.csv --json'),
      files: true,
      values: String.raw`^(system|elections\.\d+\.(term|leader|cause))$`,
    },
    diagnoseExcerpt: { args: words('diagnose inputs/excerpt.log --json'), values: '^impliedSize$' },
    watch: {
      args: words('watch --system etcd --endpoints MOCK_ETCD --every 50 --for 500 --json'),
      byChance: true,
    },
    check: {
      args: words('check traces/violated.jsonl --json'),
      exit: 1,
      values: String.raw`^properties\.\w+\.verdict$`,
    },
    scenario: {
      args: words('scenario scenarios/lesson.yaml --engine simulation --json'),
      values: '^verdict$',
    },
    scenarioCue: {
      args: words('scenario scenarios/cue.yaml --engine simulation --json'),
      values: '^verdict$',
    },
    reproduce: { args: words('reproduce thesis-wan --trials 20 --json'), exit: [0, 1], files: true },
  };
}

/** @type {Recipe} */
export const RECIPE = {
  stored: STORED,
  interrupted: ['stopped'],
  experiments: join(ROOT, 'experiments'),
  borrowed: BORROWED,
  callsOn,
};
