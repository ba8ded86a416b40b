import { LabError } from '../../../shared/basics/errors';
import { inSeries, percentTick, plural } from '../../../shared/basics/format';
import { MS_PER_DAY } from '../../../shared/basics/quantity';
import { DEFAULT_SETTINGS } from '../../../shared/cluster/settings';
import { worstOf } from '../../../shared/delays/linkFiles';
import { parsePlaces } from '../../../shared/delays/placesText';
import { MAX_LOSS } from '../../../shared/delays/measured';
import { adviceEnvironmentSchema, FEWEST_NODES } from '../../../shared/predict/adviceRequest';
import {
  ASSUMED_CONDITIONS,
  checkMeasuredLoss,
  checkStallRate,
  resolveInputs,
} from '../../../shared/predict/adviceInputs';
import { withSiteLinks } from '../../../shared/predict/adviceLinks';
import { MAX_ELECTIONS_PER_DAY, type Observation } from '../../../shared/predict/evidence';
import { switchesOf, SYSTEMS, systemIdSchema, type SystemId } from '../../../shared/systems';
import { command, nothing } from '../../../terminal/commandLine/command';
import {
  choice,
  describeDefault,
  grouped,
  milliseconds,
  number,
  text,
  type Values,
} from '../../../terminal/commandLine/flag';
import { typedName } from '../../../terminal/commandLine/words';
import { checked } from '../../../terminal/flags/checked';
import { filesOfFlags } from '../../../terminal/flags/settings';
import { withSystemDefaults } from '../../../terminal/flags/systemDefaults';
import { SWITCHES } from '../../../shared/settings/settings';
import { refuseTraits, requireSwitch } from '../../../terminal/flags/systemSwitches';
import { note, print } from '../../../terminal/io/output';
import { predictionProgress } from '../../../terminal/io/predictionProgress';
import { clusterSizeIn } from '../configuration/clusterSize';
import { systemAdvice, systemAlternatives, type SystemRequest } from '../systemAdvice';
import { adviceAsJson, systemAdviceAsJson } from './adviceJson';
import { answerTo } from './answer';
import { configurationIn } from './configurationFlag';
import { jittered, noteUnusedP99, ROUND_TRIP_FLAGS } from './linkFlags';
import { adviceAsText, systemAdviceAsText } from './printedAdvice';
import { predictionAsJson } from './predictionJson';
import {
  ASSUMED_FOR_SYSTEMS,
  GOAL_FLAGS,
  goalsOf,
  QUESTION_FLAGS,
  SIMULATED_FLAGS,
  type Texts,
} from './questionFlags';
import { inputsOf } from './statedCluster';

const EXIT_INFEASIBLE = 1;

const SYSTEM_FLAGS = grouped('System', {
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
  observedFor: milliseconds({ min: 1000, max: 3650 * MS_PER_DAY }, 'Observation period, such as 10m or 30d'),
});

const FLAGS = withSystemDefaults(
  { ...SYSTEM_FLAGS, ...QUESTION_FLAGS },
  {
    ...ASSUMED_FOR_SYSTEMS,
    nodes: `from --present, else ${DEFAULT_SETTINGS.nodes}`,
    electionTimeout: 'from --present',
    heartbeat: 'from --present',
    load: undefined,
  },
  '--for',
);

/** The keys of the flags that the advice for a system takes. */
const FOR_SYSTEMS = [
  ...Object.keys({ ...SYSTEM_FLAGS, ...GOAL_FLAGS, ...ROUND_TRIP_FLAGS }),
  ...['nodes', 'places', 'latency', 'jitter', 'loss', 'persist', 'writeRate', 'stall', 'stallsPerDay'],
  ...[...SWITCHES, 'seed', 'json'],
];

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
  run(flags, _, __, ___, texts) {
    const isFeasible =
      flags.for === undefined ? printRange(flags, texts) : printVerdict(flags, texts, flags.for);
    return isFeasible ? 0 : EXIT_INFEASIBLE;
  },
});

function printRange(flags: Values<typeof FLAGS>, texts: Texts): boolean {
  for (const [key, instead] of ONLY_FOR_SYSTEMS) {
    if (flags[key] === undefined) continue;
    throw new LabError(
      'bad-argument',
      `${typedName(key)} needs --for with the name of your system. For your own implementation, ${instead}.`,
    );
  }
  if (flags.loss === undefined) checkMeasuredLoss(worstOf(filesOfFlags(flags)));
  const answer = answerTo(flags, texts, undefined, true);
  const advice = flags.json ? answer.advice() : null;
  if (!flags.json) print(adviceAsText(answer));
  else if (advice === null) print(predictionAsJson(answer.prediction, answer.asked, null));
  else {
    const { writesPerSecond, assumed } = answer.asked.cluster;
    const withLoad = assumed.writesPerSecond ? flags : { ...flags, writeRate: String(writesPerSecond) };
    const leftOut = [...texts.keys()].filter((key) => key in SIMULATED_FLAGS && !FOR_SYSTEMS.includes(key));
    if (leftOut.length > 0)
      note(
        `The advice under "systems" does not take ${inSeries(leftOut.map(typedName), 'or')} into account.`,
      );
    const withProgress = predictionProgress();
    const systems = systemIdSchema.options.map((system) =>
      withProgress(() => systemAdvice(requestOf(withLoad, system))),
    );
    print(adviceAsJson(advice, systems));
  }
  return answer.range?.recommended.feasible ?? true;
}

function printVerdict(flags: Values<typeof FLAGS>, texts: Texts, system: SystemId): boolean {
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
  const stranger = [...texts.keys()].find((key) => !FOR_SYSTEMS.includes(key));
  if (stranger !== undefined)
    throw new LabError(
      'bad-argument',
      `${typedName(stranger)} does not apply with --for. ${insteadOf(stranger, system)}`,
    );
  for (const key of SWITCHES) if (flags[key] !== undefined) requireSwitch(system, key, flags[key] === 'on');
  noteUnusedP99(flags);
  const present = flags.present === undefined ? undefined : presentOf(flags.present);
  const nodes = flags.nodes ?? votersIn(system, present, flags)?.toString();
  const request = { ...requestOf({ ...flags, nodes }, system), present };
  const advice = predictionProgress()(() => systemAdvice(request));
  print(flags.json ? systemAdviceAsJson(advice, systemAlternatives(request)) : systemAdviceAsText(advice));
  return advice.advised.point.feasible;
}

function insteadOf(key: string, system: SystemId): string {
  if (key === 'load' || key === 'clients') return 'For the rate of writes, use --write-rate N.';
  return ['down', 'leader', 'nodeTimeout', 'trials'].includes(key)
    ? `For the figures of one setting, run raft-lab predict --system ${system} ${typedName(key)}.`
    : 'To see its effect on the built-in nodes, leave out --for.';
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

function requestOf(flags: Values<typeof FLAGS>, system: SystemId): SystemRequest {
  const inputs = { ...inputsOf(flags), observed: observationOf(flags) };
  const places = parsePlaces(flags.places?.text ?? '');
  const nodes = Number(flags.nodes ?? places?.sites.length ?? DEFAULT_SETTINGS.nodes);
  if (flags.nodes !== undefined && nodes < FEWEST_NODES)
    throw new LabError(
      'bad-argument',
      `--nodes must be at least ${FEWEST_NODES}: with fewer, no other server can take over.`,
    );
  if (inputs.loss === undefined) checkMeasuredLoss(worstOf(filesOfFlags(flags)));
  else if (inputs.loss > MAX_LOSS)
    throw new LabError(
      'bad-argument',
      `--loss must be at most ${percentTick(MAX_LOSS)}: no timeout compensates for more.`,
    );
  checkStallRate(inputs.stall, inputs.stallsPerDay);
  const { conditions, evidence } = resolveInputs(inputs, ASSUMED_CONDITIONS);
  const environment = checked(adviceEnvironmentSchema, {
    nodes,
    ...(places && { places }),
    ...conditions,
    ...switchesOf(system),
  });
  const linked = withSiteLinks({ environment, evidence });
  return {
    ...goalsOf(flags),
    environment: jittered(linked.environment, flags),
    evidence: linked.evidence,
    system,
    seed: flags.seed,
  };
}

function observationOf({ electionsPerDay, observedFor }: Values<typeof FLAGS>): Observation | undefined {
  if (electionsPerDay !== undefined) return { perDay: electionsPerDay, forMs: observedFor };
  if (observedFor === undefined) return undefined;
  throw new LabError('bad-argument', '--observed-for needs --elections-per-day, which may be 0.');
}
