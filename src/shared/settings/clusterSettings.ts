import { inSeries, plural, rangeInWords } from '../basics/format';
import { MAX_NODES } from '../basics/ids';
import { durabilitySchema, MAX_TIMEOUT_MS, usualHeartbeatMs, type CommonSettings } from '../cluster/settings';
import { traitsInWords, transportSchema, UNSTATED } from '../cluster/traits';
import { NO_DELAY } from '../delays/distribution';
import { slowestLink, type Places } from '../delays/places';
import {
  formatPlaces,
  parsePlaces,
  PLACES_HELP,
  placesInName,
  placesInShort,
  placesInWords,
  placesLabel,
} from '../delays/placesText';
import { medianOf } from '../delays/delayTail';
import { durabilityOf, isWriteAssumed, statedWrite, withFlush, withWrite } from '../experiment/chargedWrites';
import type { Experiment } from '../experiment/experiment';
import { usualSettings } from '../systems/measured';
import { setting, type ExperimentFrame, type NumberField } from './setting';
import {
  choices,
  DELAYS,
  inPercent,
  numbers,
  ON_OFF,
  orWord,
  SHARES,
  timeIn,
  TIMEOUT_RANGES,
  times,
  wholeNumbers,
  type ValueForm,
} from './valueForms';
import {
  arrivalsSchema,
  closedLoad,
  MAX_CLIENT_LOAD,
  MAX_CLIENTS,
  MAX_KEY_SKEW,
  MAX_VALUE_BYTES,
  openLoad,
  type Load,
} from '../cluster/load';

const inCluster = (experiment: Experiment, change: Partial<CommonSettings>): Experiment => ({
  ...experiment,
  cluster: { ...experiment.cluster, ...change },
});

/** Updates an experiment's client load. Optional parts that are 0, false or null are omitted, as in a file. */
const inLoad = (experiment: Experiment, { clientLoadPerSecond, ...parts }: Partial<Load>): Experiment =>
  inCluster(experiment, {
    ...(clientLoadPerSecond !== undefined && { clientLoadPerSecond }),
    ...Object.fromEntries(Object.entries(parts).map(([part, value]) => [part, value || undefined])),
  });

const TIMEOUT: NumberField = { unit: 'ms', min: 1, max: MAX_TIMEOUT_MS, step: 10 };
const HEARTBEAT: NumberField = { unit: 'ms', min: 0.5, max: MAX_TIMEOUT_MS, step: 5 };

/** Returns a value form for a number with the limits of `field`, so that flags, sweeps and forms agree. */
function numberOf(what: string, field: NumberField): ValueForm<number> & { readonly field: NumberField } {
  const form = field.whole === true ? wholeNumbers : numbers;
  return { ...form(what, field.unit === '' ? null : field.unit, field.min, field.max), field };
}

type Heartbeat = { readonly ms: number } | { readonly share: number };

const HEARTBEATS: ValueForm<Heartbeat> = {
  unit: 'ms',
  allowed: `a number of milliseconds from ${HEARTBEAT.min} to ${HEARTBEAT.max}, or a percentage of the minimum timeout such as 50%`,
  parse: (text) => {
    if (text.endsWith('%')) {
      const share = SHARES.parse(text);
      return share === null || share === 0 ? null : { share };
    }
    const ms = timeIn(text, HEARTBEAT.min, HEARTBEAT.max);
    return ms === null ? null : { ms };
  },
  format: (value) => ('ms' in value ? String(value.ms) : inPercent(value.share)),
  // Percentages sort after absolute times, because comparing the two would need the election timeout.
  order: (value) => ('ms' in value ? value.ms : HEARTBEAT.max + value.share),
};

const PLACES: ValueForm<Places> = {
  unit: null,
  allowed: PLACES_HELP,
  parse: parsePlaces,
  format: formatPlaces,
  shown: placesInShort,
  inWords: placesInWords,
  // Placements sort by the median delay of their slowest link.
  order: (places) => medianOf(slowestLink({ nodes: places.sites.length, latency: NO_DELAY, places })),
};

/** Returns the value form of a trait, which can also be unstated. */
function orUnstated<T>(form: ValueForm<T>): ValueForm<{ readonly is: T | null }> {
  const optional = orWord(UNSTATED, form);
  const options = [UNSTATED, ...(form.options ?? [])];
  // Results spell the transport in capitals.
  return {
    ...optional,
    options,
    allowed: inSeries(options, 'or'),
    parse: (text) => optional.parse(text.toLowerCase()),
  };
}

const onRealNodes = ({ engine }: ExperimentFrame): boolean => engine === 'processes';

export const CLUSTER_SETTINGS = {
  nodes: setting('nodes', {
    label: 'Nodes',
    about: 'Number of servers in the cluster, all voters.',
    path: 'cluster.nodes',
    phrase: ({ cluster }) => plural(cluster.nodes, 'node'),
    flag: { group: 'Cluster', takes: '<n>' },
    listed: 'always',
    example: '3..9/2',
    given: true,
    ...numberOf('servers', { unit: '', min: 1, max: MAX_NODES, step: 1, whole: true }),
    of: ({ cluster }) => cluster.nodes,
    apply: (nodes, experiment) => inCluster(experiment, { nodes }),
  }),
  electionTimeout: setting('electionTimeout', {
    label: 'Election timeout',
    about: 'A follower picks each timeout uniformly at random from this range.',
    path: 'cluster.electionTimeoutMaxMs',
    phrase: ({ cluster }) => rangeInWords(cluster),
    column: null,
    flag: { group: 'Cluster', takes: '<min-max>' },
    listed: 'always',
    example: '150-155,150-175,150-200,150-300',
    ...TIMEOUT_RANGES,
    decides: ['timeoutMin', 'timeoutMax'],
    of: ({ cluster }) => ({ minMs: cluster.electionTimeoutMinMs, maxMs: cluster.electionTimeoutMaxMs }),
    apply: ({ minMs, maxMs }, experiment) =>
      inCluster(experiment, { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs }),
  }),
  electionTimeoutMin: setting('electionTimeoutMin', {
    label: 'Minimum election timeout',
    about: 'Lower bound of the election timeout range.',
    path: 'cluster.electionTimeoutMinMs',
    column: 'election_timeout_min_ms',
    field: TIMEOUT,
    listed: 'never',
    example: '50..300/50',
    ...times(TIMEOUT.min, TIMEOUT.max),
    decides: ['timeoutMin'],
    of: ({ cluster }) => cluster.electionTimeoutMinMs,
    /** Shifts the whole timeout range to the new minimum, keeping its width. */
    apply: (minMs, experiment) => {
      const { electionTimeoutMinMs, electionTimeoutMaxMs } = experiment.cluster;
      return inCluster(experiment, {
        electionTimeoutMinMs: minMs,
        electionTimeoutMaxMs: minMs + electionTimeoutMaxMs - electionTimeoutMinMs,
      });
    },
  }),
  electionTimeoutMax: setting('electionTimeoutMax', {
    label: 'Maximum election timeout',
    about: 'Upper bound of the election timeout range.',
    path: 'cluster.electionTimeoutMaxMs',
    column: 'election_timeout_max_ms',
    field: TIMEOUT,
    listed: 'never',
    example: '175..300/25',
    ...times(TIMEOUT.min, TIMEOUT.max),
    decides: ['timeoutMax'],
    of: ({ cluster }) => cluster.electionTimeoutMaxMs,
    apply: (electionTimeoutMaxMs, experiment) => inCluster(experiment, { electionTimeoutMaxMs }),
  }),
  timeoutWidth: setting('timeoutWidth', {
    label: 'Timeout range width',
    about: 'Difference between the maximum and minimum election timeout.',
    path: 'cluster.electionTimeoutMaxMs',
    column: null,
    listed: 'never',
    example: '10..150/20',
    ...times(0, MAX_TIMEOUT_MS),
    decides: ['timeoutMax'],
    of: ({ cluster }) => cluster.electionTimeoutMaxMs - cluster.electionTimeoutMinMs,
    apply: (widthMs, experiment) =>
      inCluster(experiment, {
        electionTimeoutMaxMs: experiment.cluster.electionTimeoutMinMs + widthMs,
      }),
  }),
  heartbeat: setting('heartbeat', {
    label: 'Heartbeat',
    about: 'Interval between the leader’s heartbeats.',
    path: 'cluster.heartbeatMs',
    phrase: ({ cluster }) => `heartbeat ${Number(cluster.heartbeatMs.toFixed(2))} ms`,
    isUsual: ({ system, cluster }) =>
      cluster.heartbeatMs ===
      (system === undefined
        ? usualHeartbeatMs(cluster.electionTimeoutMinMs)
        : usualSettings(system).heartbeatMs),
    column: 'heartbeat_ms',
    inCsv: ({ cluster }) => cluster.heartbeatMs,
    flag: { group: 'Cluster', takes: '<ms>' },
    field: HEARTBEAT,
    listed: 'always',
    example: '20%..80%/20',
    ...HEARTBEATS,
    of: ({ cluster }) => ({ ms: cluster.heartbeatMs }),
    apply: (value, experiment) =>
      inCluster(experiment, {
        heartbeatMs:
          'ms' in value
            ? value.ms
            : Number((value.share * experiment.cluster.electionTimeoutMinMs).toPrecision(12)),
      }),
  }),
  latency: setting('latency', {
    label: 'Latency',
    about: 'One-way delay added to every message on every link.',
    path: 'cluster.latency',
    flag: { group: 'Network', takes: 'delay' },
    listed: 'always',
    given: true,
    example: '0..30/5',
    ...DELAYS,
    of: ({ cluster }) => cluster.latency,
    apply: (latency, experiment) => inCluster(experiment, { latency }),
  }),
  places: setting('places', {
    label: 'Sites',
    about: 'The site of each node. The one-way delay between two sites is half their round trip.',
    path: 'cluster.places',
    phrase: ({ cluster: { places } }) => (places ? placesInName(places) : 'one site'),
    inCsv: ({ cluster: { places } }) => (places ? placesLabel(places) : null),
    flag: { group: 'Network', takes: '<sites>' },
    given: true,
    example: 'none,a+b+c@1,us-east+us-east+london',
    ...orWord('none', PLACES),
    of: ({ cluster }) => ({ is: cluster.places ?? null }),
    apply: ({ is }, experiment) => inCluster(experiment, { places: is ?? undefined }),
  }),
  loss: setting('loss', {
    label: 'Loss',
    about: 'Fraction of packets lost, independently on every link.',
    path: 'cluster.loss',
    flag: { group: 'Network', takes: '<p>' },
    field: { unit: '%', min: 0, max: 100, step: 1 },
    listed: 'inFull',
    given: true,
    example: '0%..20%/5',
    ...SHARES,
    // The loss of a ping file is a square root, with more digits than mean anything.
    inWords: (loss) => inPercent(Number(loss.toPrecision(4))),
    of: ({ cluster }) => cluster.loss,
    apply: (loss, experiment) => inCluster(experiment, { loss }),
  }),
  preVote: setting('preVote', {
    label: 'PreVote',
    about:
      'Before starting an election, a node checks whether it could win (thesis §9.6). Built-in nodes with a live leader refuse only if CheckQuorum is on too.',
    path: 'cluster.preVote',
    flag: { group: 'Cluster', takes: 'switch' },
    listed: 'inFull',
    example: 'off,on',
    ...ON_OFF,
    of: ({ cluster }) => cluster.preVote,
    apply: (preVote, experiment) => inCluster(experiment, { preVote }),
  }),
  checkQuorum: setting('checkQuorum', {
    label: 'CheckQuorum',
    about:
      'A leader steps down if it does not hear from a majority within a timeout, and followers with a live leader ignore candidates.',
    path: 'cluster.checkQuorum',
    flag: { group: 'Cluster', takes: 'switch' },
    listed: 'inFull',
    example: 'off,on',
    ...ON_OFF,
    of: ({ cluster }) => cluster.checkQuorum,
    apply: (checkQuorum, experiment) => inCluster(experiment, { checkQuorum }),
  }),
  transport: setting('transport', {
    label: 'Transport',
    about:
      'How your implementation sends messages. With udp, a lost one is gone. With tcp, it is resent, and holds up those behind it. If unstated, the nodes run as with udp.',
    path: 'cluster.transport',
    phrase: ({ cluster: { transport } }) => traitsInWords({ transport })[0] ?? `transport ${UNSTATED}`,
    flag: { group: 'Network', takes: '<kind>' },
    given: true,
    example: transportSchema.options.join(','),
    ...orUnstated({ ...choices(transportSchema.options), inWords: (value) => value.toUpperCase() }),
    of: ({ cluster }) => ({ is: cluster.transport ?? null }),
    apply: ({ is }, experiment) => inCluster(experiment, { transport: is ?? undefined }),
  }),
  blockingWrites: setting('blockingWrites', {
    label: 'Blocking writes',
    about:
      'A node sends nothing until its writes are durable, not even heartbeats, as if one loop did both. If unstated, heartbeats do not wait.',
    path: 'cluster.blockingWrites',
    inCsv: ({ cluster }) => cluster.blockingWrites ?? null,
    flag: { group: 'Disk and timing', takes: 'switch' },
    example: 'off,on',
    ...orUnstated(ON_OFF),
    of: ({ cluster }) => ({ is: cluster.blockingWrites ?? null }),
    apply: ({ is }, experiment) => inCluster(experiment, { blockingWrites: is ?? undefined }),
  }),
  load: setting('load', {
    label: 'Client load',
    about: 'Rate of client commands sent to the leader. Each resets the followers’ timers, like a heartbeat.',
    path: 'cluster.clientLoadPerSecond',
    phrase: ({ cluster }) => `load ${cluster.clientLoadPerSecond}/s`,
    flag: { group: 'Load', takes: '<n>' },
    column: 'client_load_per_second',
    listed: 'inFull',
    given: true,
    example: '10,100,1000',
    ...numberOf('commands per second', { unit: '/s', min: 0, max: MAX_CLIENT_LOAD, step: 50 }),
    of: ({ cluster }) => cluster.clientLoadPerSecond,
    apply: (clientLoadPerSecond, experiment) => inLoad(experiment, openLoad(clientLoadPerSecond)),
  }),
  arrivals: setting('arrivals', {
    label: 'Arrivals',
    about: 'Client commands arrive at fixed intervals (even) or independently of each other (poisson).',
    path: 'cluster.arrivals',
    flag: { group: 'Load', takes: '<kind>' },
    given: true,
    example: arrivalsSchema.options.join(','),
    ...choices(arrivalsSchema.options),
    of: ({ cluster }) => cluster.arrivals ?? 'even',
    apply: (arrivals, experiment) => inLoad(experiment, { arrivals: arrivals === 'even' ? null : arrivals }),
  }),
  clients: setting('clients', {
    label: 'Clients',
    about:
      'Number of closed-loop clients. Each sends its next command as soon as the previous one is answered.',
    path: 'cluster.clients',
    phrase: ({ cluster }) => plural(cluster.clients ?? 0, 'client'),
    flag: { group: 'Load', takes: '<n>' },
    given: true,
    example: '1,8,64,500',
    ...numberOf('clients', { unit: '', min: 0, max: MAX_CLIENTS, step: 10, whole: true }),
    belongsTo: onRealNodes,
    decides: ['load', 'clients'],
    of: ({ cluster }) => cluster.clients ?? 0,
    apply: (clients, experiment) => inLoad(experiment, closedLoad(clients)),
  }),
  valueSize: setting('valueSize', {
    label: 'Value size',
    about: 'Bytes written by each load command. With 0, most commands change nothing.',
    path: 'cluster.valueBytes',
    flag: { group: 'Load', takes: '<bytes>' },
    column: 'value_bytes',
    given: true,
    example: '64,1024,8000',
    ...numberOf('bytes', { unit: 'bytes', min: 0, max: MAX_VALUE_BYTES, step: 64, whole: true }),
    belongsTo: onRealNodes,
    of: ({ cluster }) => cluster.valueBytes ?? 0,
    apply: (valueBytes, experiment) => inLoad(experiment, { valueBytes }),
  }),
  reads: setting('reads', {
    label: 'Reads',
    about: 'Fraction of load commands that read a key. Reads add no log entry.',
    path: 'cluster.reads',
    flag: { group: 'Load', takes: '<p>' },
    field: { unit: '%', min: 0, max: 100, step: 10 },
    given: true,
    example: '0%..100%/25',
    ...SHARES,
    belongsTo: onRealNodes,
    of: ({ cluster }) => cluster.reads ?? 0,
    apply: (reads, experiment) => inLoad(experiment, { reads }),
  }),
  leaseReads: setting('leaseReads', {
    label: 'Lease reads',
    about:
      'The leader serves reads without contacting a majority while its lease lasts. Assumes that no clock stops and that clock rates differ by less than 10%.',
    path: 'cluster.leaseReads',
    flag: { group: 'Load', takes: 'switch' },
    example: 'off,on',
    ...ON_OFF,
    belongsTo: (frame) => onRealNodes(frame) || frame.failure !== undefined,
    of: ({ cluster }) => cluster.leaseReads ?? false,
    apply: (leaseReads, experiment) => inLoad(experiment, { leaseReads }),
  }),
  keySkew: setting('keySkew', {
    label: 'Key skew',
    about: 'Zipf exponent of key popularity: the n-th key is used in proportion to 1 / n^skew (0: uniform).',
    path: 'cluster.keySkew',
    flag: { group: 'Load', takes: '<s>' },
    given: true,
    example: '0,0.99',
    ...numberOf('', { unit: '', min: 0, max: MAX_KEY_SKEW, step: 0.1 }),
    allowed: `an exponent from 0 to ${MAX_KEY_SKEW}`,
    belongsTo: onRealNodes,
    of: ({ cluster }) => cluster.keySkew ?? 0,
    apply: (keySkew, experiment) => inLoad(experiment, { keySkew }),
  }),
  durability: setting('durability', {
    label: 'Durability',
    about:
      'Where data is stored before a node replies: on disk (fsync), in the page cache (os), or only in memory.',
    path: 'cluster.durability',
    phrase: ({ cluster }) => `durability ${cluster.durability}`,
    isUsual: ({ cluster }) => cluster.durability === 'fsync',
    flag: { group: 'Disk and timing', takes: '<kind>' },
    listed: 'inFull',
    example: durabilitySchema.options.join(','),
    ...choices(durabilitySchema.options),
    belongsTo: onRealNodes,
    of: durabilityOf,
    apply: (durability, experiment) => {
      const changed = inCluster(experiment, { durability });
      const { engine, cluster, environment } = experiment;
      const isAssumed = isWriteAssumed(experiment);
      // Fast mode obeys a durability that is given, and keeps its write time.
      if (engine !== 'simulation')
        return withFlush(changed, true, isAssumed ? environment.persist : statedWrite(experiment));
      return durability === cluster.durability
        ? experiment
        : withWrite(changed, isAssumed ? null : environment.persist);
    },
  }),
};
