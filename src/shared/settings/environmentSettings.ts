import { threeDigits } from '../basics/format';
import { lossBurstsSchema, type LossBursts } from '../cluster/lossBursts';
import { ASSUMED_STALLS, MAX_STALLS_PER_DAY, MAX_WRITES_PER_SECOND } from '../cluster/machineSettings';
import { delayInShort } from '../delays/delayWords';
import { distributionLabel, isNone } from '../delays/distribution';
import { isWriteAssumed, statedWrite } from '../experiment/chargedWrites';
import { environmentSchema, type Environment, type StatedEnvironment } from '../experiment/environment';
import type { Experiment } from '../experiment/experiment';
import { MAX_TRIAL_MS } from '../experiment/faultSchedule';
import { setting, type ExperimentFrame } from './setting';
import { DELAYS, inPercent, numbers, orWord, SHARES, timeIn, times, type ValueForm } from './valueForms';

const inEnvironment = (experiment: Experiment, change: Partial<StatedEnvironment>): Experiment => ({
  ...experiment,
  environment: { ...experiment.environment, ...change },
});

const simulated = ({ engine }: ExperimentFrame): boolean => engine === 'simulation';

/** Formats loss bursts, for example `20 ms long, 1000 ms apart, 50% lost`. */
export function burstsInWords({ meanLengthMs, meanGapMs, loss }: LossBursts): string {
  return `${meanLengthMs} ms long, ${meanGapMs} ms apart, ${inPercent(loss)} lost`;
}

/** Text form of loss bursts: `GAP:LENGTH` (means, ms), or `GAP:LENGTH:LOSS` if a burst loses only some packets. */
const LOSS_BURSTS: ValueForm<LossBursts> = {
  unit: 'ms',
  allowed:
    'mean gap and burst length in ms such as 1000:20, plus the loss during a burst if it is not 1: 1000:20:0.5',
  parse: (text) => {
    const [gap = '', length = '', share = '1', ...rest] = text.split(':');
    const [meanGapMs, meanLengthMs] = [timeIn(gap, 0, MAX_TRIAL_MS), timeIn(length, 0, MAX_TRIAL_MS)];
    const loss = SHARES.parse(share);
    const given = lossBurstsSchema.safeParse({ meanGapMs, meanLengthMs, loss });
    return given.success && rest.length === 0 ? given.data : null;
  },
  format: ({ meanGapMs, meanLengthMs, loss }) =>
    `${meanGapMs}:${meanLengthMs}${loss === 1 ? '' : `:${loss}`}`,
  inWords: burstsInWords,
  // Loss bursts sort by their long-run loss rate.
  order: ({ meanGapMs, meanLengthMs, loss }) => (loss * meanLengthMs) / (meanGapMs + meanLengthMs),
};

/** Text form of the number of extra log entries per server, server 1 first: `4:3:2:1:0`. */
const EXTRA_ENTRIES: ValueForm<Environment['extraEntries']> = {
  unit: null,
  allowed: 'extra entries per server, server 1 first, such as 4:3:2:1:0',
  parse: (text) => {
    const given = environmentSchema.shape.extraEntries.safeParse(
      text.split(':').map((part) => (/^\d+$/.test(part.trim()) ? Number(part) : Number.NaN)),
    );
    return given.success ? given.data : null;
  },
  format: (entries) => entries.join(':'),
  inWords: (entries) => entries.join(', '),
  order: (entries) => entries.reduce((sum, more) => sum + more, 0),
};

const TIMER_PHASES: ValueForm<Environment['timerPhase']> = {
  unit: 'ms',
  allowed: 'shared, own, or an offset from 0 to 1000 ms at which all ticks coincide',
  parse: (text) => (text === 'shared' || text === 'own' ? text : timeIn(text, 0, 1000)),
  format: String,
  order: (phase) => (phase === 'shared' ? -2 : phase === 'own' ? -1 : phase),
};

function diskInWords(experiment: Experiment): string {
  const { persist } = experiment.environment;
  const isOwn = isNone(persist) && !simulated(experiment) && statedWrite(experiment) === null;
  return isOwn
    ? 'this machine’s disk'
    : `disk ${delayInShort(persist)}${isWriteAssumed(experiment) ? ' (assumed)' : ''}`;
}

export const ENVIRONMENT_SETTINGS = {
  persist: setting('persist', {
    label: 'Durable write',
    about:
      'Duration of a durable write, which precedes each vote request and reply. On real nodes this is a minimum: a slow disk takes longer.',
    path: 'environment.persist',
    phrase: diskInWords,
    isUsual: (experiment) => statedWrite(experiment) === null,
    flag: { group: 'Disk and timing', takes: 'delay' },
    given: true,
    example: '0..10/2',
    ...DELAYS,
    of: ({ environment }) => environment.persist,
    apply: (persist, { assumesWrite: _assumed, ...experiment }) => inEnvironment(experiment, { persist }),
  }),
  writeRate: setting('writeRate', {
    label: 'Write rate',
    about:
      'Log syncs per second on each server, by which the timeouts are judged. Defaults to 10, or to the rate of the load if that is higher.',
    path: 'environment.writesPerSecond',
    phrase: ({ environment: { writesPerSecond: rate } }) =>
      rate === undefined ? 'assumed write rate' : `${threeDigits(rate)} writes/s`,
    column: 'writes_per_second',
    flag: { group: 'Disk and timing', takes: '<n>' },
    given: true,
    example: '10,100,1000',
    ...orWord('auto', numbers('syncs per second', '/s', 0, MAX_WRITES_PER_SECOND)),
    of: ({ environment }) => ({ is: environment.writesPerSecond ?? null }),
    apply: ({ is }, experiment) => inEnvironment(experiment, { writesPerSecond: is ?? undefined }),
  }),
  stall: setting('stall', {
    label: 'Stall duration',
    about: 'Duration of the pauses of a whole node that the leader must survive. No node is made to stall.',
    path: 'environment.stall',
    phrase: ({ environment: { stall } }) =>
      stall === undefined ? 'assumed stalls' : `stalls of ${delayInShort(stall)}`,
    inCsv: ({ environment: { stall } }) => (stall === undefined ? null : distributionLabel(stall)),
    flag: { group: 'Disk and timing', takes: 'delay' },
    given: true,
    example: '100,200,400',
    ...DELAYS,
    of: ({ environment }) => environment.stall ?? ASSUMED_STALLS.duration,
    apply: (stall, experiment) => inEnvironment(experiment, { stall }),
  }),
  stallsPerDay: setting('stallsPerDay', {
    label: 'Stalls per node',
    about: 'Stalls per day on each node.',
    path: 'environment.stallsPerDay',
    phrase: ({ environment: { stallsPerDay = ASSUMED_STALLS.perDay } }) =>
      `${threeDigits(stallsPerDay)} stalls/day`,
    inCsv: ({ environment }) => environment.stallsPerDay ?? null,
    flag: { group: 'Disk and timing', takes: '<n>' },
    given: true,
    example: '1,24,1440',
    ...numbers('stalls per day', '/day', 0, MAX_STALLS_PER_DAY),
    of: ({ environment }) => environment.stallsPerDay ?? ASSUMED_STALLS.perDay,
    apply: (stallsPerDay, experiment) => inEnvironment(experiment, { stallsPerDay }),
  }),
  timerNoise: setting('timerNoise', {
    label: 'Timer noise',
    about:
      'How late a timer fires. Lateness close to the width of the timeout range causes split votes by itself.',
    path: 'environment.timerNoise',
    flag: { group: 'Disk and timing', takes: 'delay' },
    given: true,
    example: '0,uniform:0:1,uniform:0:4',
    ...DELAYS,
    belongsTo: simulated,
    of: ({ environment }) => environment.timerNoise,
    apply: (timerNoise, experiment) => inEnvironment(experiment, { timerNoise }),
  }),
  timerQuantum: setting('timerQuantum', {
    label: 'Timer tick',
    about: 'Interval between ticks. Timers fire only on a tick, and by default all servers tick together.',
    path: 'environment.timerQuantumMs',
    column: 'timer_quantum_ms',
    flag: { group: 'Disk and timing', takes: '<ms>' },
    given: true,
    example: '0,1,4,15.6',
    ...times(0, 1000),
    belongsTo: simulated,
    of: ({ environment }) => environment.timerQuantumMs,
    apply: (timerQuantumMs, experiment) => inEnvironment(experiment, { timerQuantumMs }),
  }),
  timerPhase: setting('timerPhase', {
    label: 'Timer phase',
    about: 'Whether all servers tick together, or each on its own, as separate hosts do.',
    path: 'environment.timerPhase',
    flag: { group: 'Disk and timing', takes: '<phase>' },
    given: true,
    example: 'shared,own',
    ...TIMER_PHASES,
    belongsTo: simulated,
    of: ({ environment }) => environment.timerPhase,
    apply: (timerPhase, experiment) => inEnvironment(experiment, { timerPhase }),
  }),
  clockDrift: setting('clockDrift', {
    label: 'Clock drift',
    about: 'Maximum fraction by which each server’s clock runs fast or slow.',
    path: 'environment.clockDriftPpm',
    column: 'clock_drift_ppm',
    given: true,
    example: '0,100,10000',
    ...numbers('millionths', 'ppm', 0, 100_000),
    belongsTo: simulated,
    of: ({ environment }) => environment.clockDriftPpm,
    apply: (clockDriftPpm, experiment) => inEnvironment(experiment, { clockDriftPpm }),
  }),
  ownLatency: setting('ownLatency', {
    label: 'Base network latency',
    about: 'One-way latency in addition to the configured latency.',
    path: 'environment.ownLatency',
    given: true,
    example: '0.05,0.2,0.5',
    ...DELAYS,
    belongsTo: simulated,
    of: ({ environment }) => environment.ownLatency,
    apply: (ownLatency, experiment) => inEnvironment(experiment, { ownLatency }),
  }),
  reaction: setting('reaction', {
    label: 'Message processing delay',
    about: 'Time from a message’s arrival until the server acts on it.',
    path: 'environment.reaction',
    given: true,
    example: '0,1,exponential:1',
    ...DELAYS,
    belongsTo: simulated,
    of: ({ environment }) => environment.reaction,
    apply: (reaction, experiment) => inEnvironment(experiment, { reaction }),
  }),
  lossBursts: setting('lossBursts', {
    label: 'Loss bursts',
    about:
      'Periods of packet loss in addition to the constant loss. Each link has its own bursts; the times are means.',
    path: 'environment.lossBursts',
    given: true,
    example: 'none,1000:20,1000:100',
    ...orWord('none', LOSS_BURSTS),
    of: ({ environment }) => ({ is: environment.lossBursts }),
    apply: ({ is }, experiment) => inEnvironment(experiment, { lossBursts: is }),
  }),
  extraEntries: setting('extraEntries', {
    label: 'Unequal logs',
    about: 'Uncommitted entries beyond the common prefix, per server. The first number is the old leader’s.',
    path: 'environment.extraEntries',
    given: true,
    example: 'equal,4:3:2:1:0',
    ...orWord('equal', EXTRA_ENTRIES),
    belongsTo: ({ engine, kind }) =>
      kind === 'leader-crash' || (kind === 'cold-start' && engine === 'simulation'),
    of: ({ environment: { extraEntries } }) => ({ is: extraEntries.length === 0 ? null : extraEntries }),
    apply: ({ is }, experiment) => inEnvironment(experiment, { extraEntries: is ?? [] }),
  }),
};
