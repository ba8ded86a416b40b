import { computeAdvice } from '../computeAdvice';
import { systemAdvice, systemAlternatives } from '../systemAdvice';
import { MS_PER_DAY } from '../../../shared/basics/quantity';
import {
  ASSUMED_STALLS,
  MAX_STALLS_PER_DAY,
  MAX_WRITES_PER_SECOND,
} from '../../../shared/cluster/machineSettings';
import {
  adviceEnvironmentSchema,
  ASSUMED_WRITES_PER_SECOND,
  DEFAULT_GOAL,
  FAILOVER_GOALS,
  MAX_LOSS,
  timeoutsOf,
  type AdviceRequest,
} from '../../../shared/predict/advice';
import {
  ASSUMED_CONDITIONS,
  checkMeasuredLoss,
  checkStallRate,
  resolveInputs,
} from '../../../shared/predict/adviceInputs';
import { withSiteLinks } from '../../../shared/predict/adviceLinks';
import { MAX_ELECTIONS_PER_DAY, TIMING_INPUTS, type Observation } from '../../../shared/predict/evidence';
import { withTraits } from '../../../shared/cluster/traits';
import { formatDistribution } from '../../../shared/delays/distribution';
import { worstOf } from '../../../shared/delays/linkFiles';
import { parsePlaces } from '../../../shared/delays/placesText';
import { LabError } from '../../../shared/basics/errors';
import { MAX_NODES } from '../../../shared/basics/ids';
import { SYSTEMS, systemIdSchema, type SystemId } from '../../../shared/systems';
import { command, nothing } from '../../../terminal/commandLine/command';
import {
  choice,
  grouped,
  integer,
  milliseconds,
  number,
  onOff,
  share,
  text,
  describeDefault,
  withDefault,
  type Values,
} from '../../../terminal/commandLine/flag';
import { checked } from '../../../terminal/flags/checked';
import { plural } from '../../../shared/basics/format';
import { clusterSizeIn } from '../configuration/clusterSize';
import { configurationIn } from './configurationFlag';
import { delayWithFacts, isFromFile } from '../../../terminal/flags/delay';
import { CLUSTER_FLAGS } from '../../../terminal/flags/cluster';
import { clusterOf, seed } from '../../../terminal/flags/experiment';
import { refuseTraits, requireSwitch, SWITCHES } from '../../../terminal/flags/systemSwitches';
import { typedName } from '../../../terminal/commandLine/words';
import { json } from '../../../terminal/flags/output';
import { adviceAsJson, systemAdviceAsJson } from './adviceJson';
import { jittered, latencyOf, LINK_FLAGS, noteUnusedP99 } from './linkFlags';
import { adviceAsText, systemAdviceAsText } from './printedAdvice';
import { note, print } from '../../../terminal/io/output';
import { ASSUMED_WRITE } from '../../../shared/experiment/chargedWrites';
import { predictionProgress } from '../../../terminal/io/predictionProgress';

const EXIT_INFEASIBLE = 1;

const FLAGS = {
  ...grouped('System', {
    for: choice(systemIdSchema.options, `Your system: ${systemIdSchema.options.join(', ')}`, '<system>'),
    present: describeDefault(
      'the system’s defaults',
      text('<config>', 'Current configuration, as text or a file'),
    ),
    electionsPerDay: number(
      'elections',
      { min: 0, max: MAX_ELECTIONS_PER_DAY },
      'Observed unplanned elections per day',
    ),
    observedFor: milliseconds(
      { min: 1000, max: 3650 * MS_PER_DAY },
      'Observation period, such as 10m or 30d',
    ),
  }),
  ...grouped('Goal', {
    goalP99: describeDefault(
      'no limit',
      milliseconds({ min: 5, max: 120_000 }, 'Maximum p99 downtime after a leader crash, ms'),
    ),
    maxSpuriousPerDay: withDefault(
      number('elections', { min: 1e-9, max: 100_000 }, 'Maximum elections per day against a healthy leader'),
      DEFAULT_GOAL.spuriousPerDay,
    ),
    maxSplit: describeDefault(
      'no limit',
      share({ min: 1e-6, max: 1 }, 'Maximum fraction of crashes with a split vote'),
    ),
    maxHeartbeats: describeDefault(
      'no limit',
      number(
        'heartbeats per second',
        { min: 0.1, max: 100_000 },
        'Maximum heartbeats per second from the leader, in total to all followers: 5 nodes with a heartbeat of 100 ms need 40',
      ),
    ),
  }),
  ...grouped('Cluster', {
    nodes: describeDefault(
      'from --present, else 5',
      integer({ min: 3, max: MAX_NODES }, 'Number of servers (with --places, one per site)'),
    ),
    electionTimeout: {
      ...CLUSTER_FLAGS.electionTimeout,
      about: 'Without --for: the range in use, ms. Its minimum is kept where possible',
    },
    heartbeat: {
      ...CLUSTER_FLAGS.heartbeat,
      about: 'Without --for: the heartbeat interval in use, in ms or as a percentage of the minimum timeout',
    },
  }),
  ...LINK_FLAGS,
  ...grouped('Disk and timing', {
    persist: describeDefault(
      `${formatDistribution(ASSUMED_WRITE)}; with --for ${formatDistribution(ASSUMED_CONDITIONS.persist)}`,
      delayWithFacts('write', 'Log sync latency, ms, or empirical:FILE with metrics or fio output'),
    ),
    writeRate: describeDefault(
      `from the metrics, else ${ASSUMED_WRITES_PER_SECOND}`,
      number(
        'syncs per second',
        { min: 0, max: MAX_WRITES_PER_SECOND },
        'Log syncs per second on each server',
      ),
    ),
  }),
  ...grouped('Network', {
    loss: describeDefault(
      'from the ping output, else 0',
      share({ min: 0, max: MAX_LOSS }, 'Probability that a message is lost'),
    ),
  }),
  ...grouped('Disk and timing', {
    stallsPerDay: describeDefault(
      `from the log, else ${ASSUMED_STALLS.perDay}`,
      number('stalls', { min: 0, max: MAX_STALLS_PER_DAY }, 'Stalls per day on each node'),
    ),
    stall: describeDefault(
      formatDistribution(ASSUMED_STALLS.duration),
      delayWithFacts('stall', 'Stall duration, ms, or empirical:FILE with a log'),
    ),
  }),
  ...grouped('Cluster', {
    preVote: onOff('Disable PreVote', true),
    checkQuorum: onOff('Disable CheckQuorum', true),
  }),
  transport: CLUSTER_FLAGS.transport,
  blockingWrites: CLUSTER_FLAGS.blockingWrites,
  seed: withDefault(seed, 1),
  json,
};

const ENTER_STALLS = 'enter the pauses that cause the elections: --stall MS and --stalls-per-day N';
/** The flags that need --for, each with what to enter instead. */
const ONLY_FOR_SYSTEMS = [
  ['present', 'enter the timing in use with --election-timeout and --heartbeat'],
  ['electionsPerDay', ENTER_STALLS],
  ['observedFor', ENTER_STALLS],
] as const;

/** The `advise` command. Exits with code 1 if the recommended setting misses a goal. */
export const advise = command({
  takes: nothing,
  flags: FLAGS,
  examples: [
    'advise --for etcd --present election-timeout=1000 --elections-per-day 12',
    'advise --for consul --round-trip 2 --goal-p99 6000',
    'advise --nodes 3 --latency 15 --election-timeout 300-600',
    'advise --places us-east+us-east+london --goal-p99 3000',
  ],
  run: printAdvice,
});

function printAdvice(flags: Values<typeof FLAGS>): number {
  noteUnusedP99(flags);
  const isFeasible = flags.for === undefined ? printRange(flags) : printVerdict(flags, flags.for);
  return isFeasible ? 0 : EXIT_INFEASIBLE;
}

function printRange(flags: Values<typeof FLAGS>): boolean {
  for (const [key, instead] of ONLY_FOR_SYSTEMS) {
    if (flags[key] === undefined) continue;
    throw new LabError(
      'bad-argument',
      `${typedName(key)} needs --for with the name of your system. For your own implementation, ${instead}.`,
    );
  }
  const { electionTimeout, heartbeat, transport, blockingWrites } = flags;
  const current =
    (electionTimeout ?? heartbeat) === undefined
      ? undefined
      : timeoutsOf(clusterOf({ electionTimeout, heartbeat }));
  const request = requestOf(flags, { ...ASSUMED_CONDITIONS, persist: ASSUMED_WRITE });
  const environment = withTraits(request.environment, clusterOf({ transport, blockingWrites }));
  const withProgress = predictionProgress();
  const advice = withProgress(() => computeAdvice({ ...request, environment, current }));
  const ofSystems = requestOf(flags);
  const systems = flags.json
    ? systemIdSchema.options.map((system) => withProgress(() => systemAdvice({ ...ofSystems, system })))
    : [];
  const files = [flags.latency, flags.persist, ...(flags.places?.files ?? [])].filter(isFromFile);
  print(flags.json ? adviceAsJson(advice, systems) : adviceAsText(advice, files));
  return advice.recommended.feasible;
}

function printVerdict(flags: Values<typeof FLAGS>, system: SystemId): boolean {
  if ((flags.electionTimeout ?? flags.heartbeat) !== undefined) {
    const { name, needs, installed } = SYSTEMS[system];
    const instead =
      needs === null
        ? `${name} has no timeout settings. To try other timeouts, leave out --for`
        : `give your configuration (by default ${installed.inShort}) as text or a file with --present. For the figures of one timeout, run raft-lab predict --system ${system} --election-timeout MS`;
    throw new LabError(
      'bad-argument',
      `--election-timeout and --heartbeat do not apply with --for: ${instead}.`,
    );
  }
  refuseTraits(system, flags);
  for (const key of SWITCHES) if (!flags[key]) requireSwitch(system, key, false);
  const present = flags.present === undefined ? undefined : presentOf(flags.present);
  const request = {
    ...requestOf({ ...flags, nodes: flags.nodes ?? votersIn(system, present, flags) }),
    system,
    present,
  };
  const advice = predictionProgress()(() => systemAdvice(request));
  print(flags.json ? systemAdviceAsJson(advice, systemAlternatives(request)) : systemAdviceAsText(advice));
  return advice.advised.point.feasible;
}

/**
 * Returns the number of voters in the `--present` configuration; undefined if unstated or `--places` is set. Prints a
 * note if the sites override a different number.
 *
 * @throws LabError `bad-argument` for fewer than 3 voters
 */
function votersIn(
  system: SystemId,
  present: string | undefined,
  { places }: Values<typeof FLAGS>,
): number | undefined {
  const voters = clusterSizeIn(system, present ?? '');
  const sites = parsePlaces(places?.text ?? '')?.sites.length;
  if (voters !== null && sites !== undefined && voters !== sites) {
    note(
      `The cluster size of ${voters} in --present has no effect: --places lists ${sites} servers. List the site of each server, or add --nodes.`,
    );
  }
  if (voters === null || places !== undefined) return undefined;
  if (voters >= 3) return voters;
  throw new LabError(
    'bad-argument',
    `This configuration expects ${plural(voters, 'server')}. With fewer than 3, no other server can take over, so timeouts do not matter. If the cluster is larger, add --nodes.`,
  );
}

function presentOf(given: string): string | undefined {
  const content = configurationIn(given);
  if (content.trim() !== '') return content;
  note('The configuration in --present is empty, so the defaults are assumed.');
  return undefined;
}

function requestOf(flags: Values<typeof FLAGS>, assumed = ASSUMED_CONDITIONS): AdviceRequest {
  const { persist, stall, loss, stallsPerDay, preVote, checkQuorum } = flags;
  const stated = { p99DowntimeMs: flags.goalP99, splitVotes: flags.maxSplit };
  const links = flags.places?.files ?? [];
  if (loss === undefined) checkMeasuredLoss(worstOf([flags.latency, ...links]));
  checkStallRate(stall, stallsPerDay);
  const places = parsePlaces(flags.places?.text ?? '');
  const { conditions, evidence } = resolveInputs(
    {
      latency: latencyOf(flags),
      links,
      hasNodeCount: flags.nodes !== undefined || places !== null,
      persist,
      stall,
      loss,
      stallsPerDay,
      writesPerSecond: flags.writeRate,
      observed: observationOf(flags),
      timing: TIMING_INPUTS.filter(
        (input) => flags[input === 'range' ? 'electionTimeout' : input] !== undefined,
      ),
    },
    assumed,
  );
  const linked = withSiteLinks({
    environment: checked(adviceEnvironmentSchema, {
      nodes: flags.nodes ?? places?.sites.length ?? 5,
      ...(places && { places }),
      ...conditions,
      preVote,
      checkQuorum,
    }),
    evidence,
  });
  return {
    goal: {
      p99DowntimeMs: stated.p99DowntimeMs ?? DEFAULT_GOAL.p99DowntimeMs,
      spuriousPerDay: flags.maxSpuriousPerDay,
      splitVotes: stated.splitVotes ?? DEFAULT_GOAL.splitVotes,
      heartbeatsPerSecond: flags.maxHeartbeats ?? null,
    },
    statedGoals: FAILOVER_GOALS.filter((name) => stated[name] !== undefined),
    environment: jittered(linked.environment, flags),
    evidence: linked.evidence,
    seed: flags.seed,
  };
}

function observationOf({ electionsPerDay, observedFor }: Values<typeof FLAGS>): Observation | undefined {
  if (electionsPerDay !== undefined) return { perDay: electionsPerDay, forMs: observedFor };
  if (observedFor === undefined) return undefined;
  throw new LabError('bad-argument', '--observed-for needs --elections-per-day, which may be 0.');
}
