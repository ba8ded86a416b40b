import { byAudience, flagHint } from '../../shared/basics/audience';
import {
  count,
  duration,
  inSeries,
  percent,
  perDay,
  plural,
  rangeInWords,
  threeDigits,
} from '../../shared/basics/format';
import { valueOf } from '../../shared/predict/advice';
import { DEFAULT_GOAL } from '../../shared/predict/adviceRequest';
import { goalInWords, NO_LOST_HEARTBEAT, spuriousWithSource } from '../../shared/predict/adviceFigures';
import {
  curedInstabilities,
  failureCasesInWords,
  whyUnstable,
  type Instability,
} from '../../shared/predict/failureCase';
import type { SystemAdvice } from '../../shared/predict/systemAdvice';
import { STOPGAP_FACTOR } from '../../shared/results/rangeRule';
import { variableInWords } from '../../shared/systems/origin';
import {
  addsPreVote,
  crashCaveat,
  optionsInWords,
  timedFailureOf,
  valuesInWords,
} from '../../shared/systems/system';
import { partialRemedy } from './bestSetting';
import { candidatesFor, DEFAULT_SHAPE, leaseOf, timeoutOf } from './candidates';
import { mainCause, modeledCause, SAME_SETTINGS } from './causes';
import { namesOf } from './configuration/mixedSettings';
import { isOnlyIfStallsRecur } from './recurrence';
import { slowDiskWarning } from './slowDisk';
import { hasUnmodeledSlowDisk, type Finding } from './warnings';
import { intervalOf } from './verify';

type Explained = Pick<SystemAdvice, 'verdict' | 'headline' | 'why'> & {
  /** Whether the only advice is to make the servers' settings equal. */
  readonly onlyEqualises?: boolean;
};

const WHY_PRE_VOTE =
  'The figures include PreVote. It keeps a member that was cut off from deposing the leader when it returns, and fewer failovers lose a term.';

export function verdictOf(finding: Finding): Explained {
  const { verdict, headline, why } = withDifferences(explain(finding), finding);
  return {
    verdict,
    headline: conditionOf(finding) + headline,
    why: [...why, ...crashCaveat(finding.system)],
  };
}

/** Returns the words that make a verdict depend on a current value that the configuration leaves open. */
function conditionOf({ isDefaultInDoubt, unsetVariables }: Finding): string {
  if (isDefaultInDoubt) return 'Check the unused value first. If the default applies: ';
  if (unsetVariables.length === 0) return '';
  const applies = unsetVariables.length > 1 ? 'their fallbacks apply' : 'its fallback applies';
  return `Check ${namesOf(unsetVariables.map((name) => ({ name: variableInWords(name) })))} first. If ${applies}: `;
}

/** Puts the differences between servers first, whatever the verdict on their timeouts is. */
function withDifferences(explained: Explained, finding: Finding): Explained {
  const { mixed, present, advised } = finding;
  if (mixed === undefined) return explained;
  const { verdict, headline } = explained;
  const { nodes } = finding.judge.request.environment;
  const may = mixed.isCertain ? '' : 'may ';
  const isChanged = advised !== present && advised.point.feasible;
  const why = [
    ...mixed.words,
    ...(nodes === mixed.servers.length
      ? []
      : [
          `The downtime is simulated for ${nodes} nodes that have these settings in about the same proportions. Check that node count.`,
        ]),
    ...explained.why,
    ...(isChanged
      ? ['Apply the new settings to every server, and remove the values of single servers.']
      : []),
  ];
  if (verdict === 'keep') {
    const disk = slowDiskWarning(finding.judge.request) === null ? '' : ', and fix the slow disk';
    return {
      verdict: 'adjust',
      headline: `The servers’ settings ${may}differ: make them equal unless that is intended${disk}`,
      why,
    };
  }
  if (explained.onlyEqualises === true) return { verdict, headline, why };
  return {
    verdict,
    headline: `${headline}. The servers’ settings ${may}also differ`,
    why,
  };
}

function explain(finding: Finding): Explained {
  if (!finding.advised.point.feasible) return infeasible(finding);
  if (finding.advised.setting.text === finding.present.setting.text) return kept(finding);
  const change = changed(finding);
  const onPreVote = addsPreVote(finding.advised.setting, finding.present.setting) ? [WHY_PRE_VOTE] : [];
  return { ...change, why: [...change.why, ...onPreVote, ...undecided(finding, 'the recommended settings')] };
}

/** Returns one sentence for each goal whose limit lies within the advised setting's confidence interval. */
function undecided({ judge, advised }: Finding, subject: string): readonly string[] {
  const { verified } = advised;
  return judge
    .goalsWith('unclear', advised)
    .map(
      (name) =>
        `It is unclear whether ${subject} meet the goal of ${goalInWords(name, judge.goal)}: ${count(verified.elections)} simulated crashes give ${intervalOf(name, verified)} (95% confidence).`,
    );
}

function kept(finding: Finding): Explained {
  const { judge, present } = finding;
  if (hasUnmodeledSlowDisk(finding) && (judge.observed?.most ?? Infinity) > judge.goal.spuriousPerDay) {
    const { verdict, headline } = modeledCause(['disk'], judge.request);
    return {
      verdict,
      headline,
      why: ['Keep the timeouts: the model gives no reason to change them, but the disk is slow.'],
    };
  }
  const keep = finding.isAssumed ? 'Keep the defaults' : 'Keep your settings';
  const headline =
    slowDiskWarning(judge.request) === null ? keep : `Fix the slow disk, and ${keep.toLowerCase()}`;
  const { observed, stallsAreSyncs, episode } = judge.request.evidence ?? {};
  const outlasts = (episode?.pauseMs ?? 0) > present.point.outlook.survivesPauseMs;
  const seenPerDay = observed?.perDay ?? 0;
  const isOurGoal =
    seenPerDay > 0 &&
    judge.goal.spuriousPerDay === DEFAULT_GOAL.spuriousPerDay &&
    seenPerDay <= DEFAULT_GOAL.spuriousPerDay;
  const doubts = undecided(finding, finding.isAssumed ? 'the defaults' : 'your settings');
  const canTighten = judge
    .goalsWith('unclear', present)
    .some((name) => valueOf(present.point.outlook, name) !== 0);
  return {
    verdict: 'keep',
    headline: isOurGoal
      ? `${headline}, unless ${perDay(seenPerDay)} is too many elections for you`
      : `${headline}${outlasts ? ', unless the slow or lost pings recur' : ''}`,
    why: [
      ...doubts,
      ...(doubts.length > 0
        ? [
            `Only a clear miss is a reason to change them.${canTighten ? ' For a setting with a margin, state a limit below that interval.' : ''}`,
          ]
        : []),
      ...(isOurGoal
        ? [
            `The limit of ${DEFAULT_GOAL.spuriousPerDay} per day is Raft Lab’s default goal; a healthy cluster has no unplanned elections. To find their cause, ${byAudience({ terminal: 'run raft-lab diagnose on the logs', window: 'open the logs in Diagnose' })}. To ask for fewer, lower the goal${flagHint('--max-spurious-per-day')}.`,
          ]
        : []),
      ...(isOurGoal || doubts.length > 0 ? [] : ['With these inputs, they meet the goals.']),
      ...(stallsAreSyncs === true
        ? ['The stalls are slow disk syncs. Writes wait for them at any timeout, so fix the disk anyway.']
        : []),
      ...(judge.goal.p99DowntimeMs === Infinity
        ? ['You set no downtime goal, so there is no reason to risk a shorter timeout.']
        : []),
    ],
  };
}

function changed(finding: Finding): Explained {
  const { system, present, advised, judge } = finding;
  const [from, to] = [present.point.outlook, advised.point.outlook];
  const pause = `the leader survives a pause of ${duration(to.survivesPauseMs)} instead of ${duration(from.survivesPauseMs)}, ${NO_LOST_HEARTBEAT}`;
  const downtime = `the p99 downtime after a ${timedFailureOf(system)} ${changeInWords(valueOf(from, 'p99DowntimeMs'), valueOf(to, 'p99DowntimeMs'))}`;
  const problems = problemsOf(finding);
  const values = optionsInWords(advised.setting, present.setting);
  const growth = timeoutOf(advised.setting) / timeoutOf(present.setting);
  if (growth < 1) {
    const why = [
      ...problems,
      `The recommended timeout is the longest that ${judge.goalsWith('unclear', advised).length > 0 ? 'may meet' : 'clearly meets'} the goals: ${downtime}.`,
      `The cost: ${pause}.`,
    ];
    const when = system.noticesCrash ? ` after a ${timedFailureOf(system)}` : '';
    return {
      verdict: 'lower',
      headline: `You can lower the timeouts to meet your downtime goal${when}: ${values}`,
      why,
    };
  }
  if (growth === 1) {
    const gain = to.survivesPauseMs > from.survivesPauseMs ? `${pause}, and ` : '';
    const why = [...problems, `With the recommended settings ${gain}${downtime}.`];
    return adjusted(finding, why);
  }
  const isSlower = (to.p99DowntimeMs ?? Infinity) > (from.p99DowntimeMs ?? Infinity);
  const why = [
    ...problems,
    `With the recommended settings ${pause}.`,
    `${isSlower ? 'The cost:' : 'Also,'} ${downtime}.`,
  ];
  const { verdict, headline } = mainCause(finding);
  if (isOnlyIfStallsRecur({ request: judge.request, present, advised }))
    return { verdict, headline: `${headline}, and raise the timeouts only if stalls recur: ${values}`, why };
  if (
    judge.isStable(present.setting) ||
    verdict === 'relax-goals' ||
    timeoutOf(advised.setting) <= STOPGAP_FACTOR * timeoutOf(system.installed)
  ) {
    const options = optionsInWords(advised.setting, present.setting, aimOf(finding));
    return { verdict: 'raise', headline: `Raise the timeouts to ${options}`, why };
  }
  return { verdict, headline: `${headline}, and raise the timeouts until then: ${values}`, why };
}

/** Returns the failure case and the assumption that a longer timeout or lease is for, as clauses; '' without either. */
function aimOf(finding: Finding): string {
  const { assumption } = mainCause(finding);
  const cured = onlyInstability(finding);
  const aim = cured === undefined ? '' : `, to keep a stable leader even ${failureCasesInWords([cured])}`;
  return assumption === undefined || hasOtherReason(finding)
    ? aim
    : `${aim}, if your cluster has ${assumption}`;
}

/** Words a change that keeps the election timeout. */
function adjusted(finding: Finding, why: readonly string[]): Explained {
  const { system, mixed } = finding;
  const [from, to] = [finding.present.setting, finding.advised.setting];
  if (mixed !== undefined)
    return {
      verdict: 'adjust',
      headline: `${SAME_SETTINGS}: ${optionsInWords(to, from)}`,
      why,
      onlyEqualises: true,
    };
  const values = valuesInWords(to, from);
  if (leaseOf(to) > leaseOf(from) && system.withLease(from, leaseOf(to))?.text === to.text) {
    const cost = `A leader that is cut off then steps down after ${duration(leaseOf(to))} instead of ${duration(leaseOf(from))}.`;
    const { verdict, headline } = mainCause(finding);
    const isStopgap = verdict !== 'relax-goals' && leaseOf(to) > STOPGAP_FACTOR * leaseOf(system.installed);
    const words: Omit<Explained, 'why'> = isStopgap
      ? { verdict, headline: `${headline}, and raise only the lease until then: ${values}` }
      : { verdict: 'adjust', headline: `Raise only the lease: ${values}${aimOf(finding)}` };
    return { ...words, why: [...why, cost] };
  }
  const others = addsPreVote(to, from) ? 'enable PreVote' : 'adjust the other settings';
  return { verdict: 'adjust', headline: `Keep the election timeout, and ${others}: ${values}`, why };
}

function changeInWords(fromMs: number | null, toMs: number | null): string {
  const [from, to] = [duration(fromMs), duration(toMs)];
  if (fromMs === null) return `is ${to}`;
  return from === to ? `stays at ${to}` : `is ${to} instead of ${from}`;
}

/** Returns the first instability that the advice cures, if the present setting is stable on a usual day. */
function onlyInstability({ judge, present, advised }: Finding): Instability | undefined {
  if (judge.isStable(present.setting) || !judge.isUsuallyStable(present.setting)) return undefined;
  const left = advised.point.feasible ? judge.instabilitiesOf(advised.setting) : [];
  return curedInstabilities(judge.instabilitiesOf(present.setting), left)[0];
}

/** Whether anything but the model's rate of spurious elections speaks against the present setting. */
function hasOtherReason({ judge, present }: Finding): boolean {
  return (
    (judge.observed?.least ?? 0) > judge.goal.spuriousPerDay ||
    judge.goalsWith('fails', present).some((name) => name !== 'spuriousPerDay')
  );
}

function infeasible(finding: Finding): Explained {
  const { system, present, judge } = finding;
  const why = [
    ...problemsOf(finding),
    system.needs === null ? `${system.name} has no timeout settings.` : limitOf(finding),
  ];
  const { byHeartbeats } = judge;
  if (byHeartbeats.isStable(present.setting)) {
    return {
      verdict: 'relax-goals',
      headline: 'No setting meets the goals: keep your settings, and relax a goal',
      why,
    };
  }
  const unstable = judge.reliesOnAppends(present.setting)
    ? { ...finding, judge: byHeartbeats, present: byHeartbeats.judge(present.setting) }
    : finding;
  const instability = onlyInstability(unstable);
  if (instability !== undefined && system.needs !== null) {
    const aim = `to keep a stable leader ${failureCasesInWords([instability])}`;
    const headline = `No setting meets the goals: relax a goal, and raise the timeouts ${aim}`;
    return { verdict: 'relax-goals', headline, why };
  }
  const { verdict, headline, assumption } = mainCause(unstable);
  const proviso = assumption === undefined ? '' : ` with ${assumption}`;
  const unmet = `${headline}: no setting meets the goals${proviso}`;
  const partial = partialRemedy(system, present.setting, byHeartbeats);
  if (partial === undefined) return { verdict, headline: unmet, why };
  const [from, to] = [present.setting, partial].map(({ elections }) =>
    perDay(judge.spurious(elections).perDay),
  );
  return {
    verdict,
    headline: `${unmet}. To cut spurious elections from ${from} to ${to}, raise the timeouts to ${optionsInWords(partial, present.setting)}`,
    why,
  };
}

/** Describes the downtime at the shortest stable timeout, or reports that no timeout is stable. */
function limitOf({ system, present, judge: { byHeartbeats: judge } }: Finding): string {
  const candidates = candidatesFor(system, present.setting, DEFAULT_SHAPE);
  const stable = candidates.slice(candidates.findLastIndex((setting) => !judge.mayAdvise(setting)) + 1);
  const shortest = stable.find((setting) => judge.screen(setting).point.outlook.p99DowntimeMs !== null);
  if (shortest === undefined) return 'Even the longest timeouts would not keep a leader stable.';
  const { outlook } = judge.judge(shortest).point;
  const { splitVotes } = outlook;
  const splits = splitVotes > judge.goal.splitVotes ? ` and ${percent(splitVotes)} split votes` : '';
  const shorter = candidates[candidates.indexOf(shortest) - 1];
  const lossy = shorter && judge.isStable(shorter) && judge.lossyInstability(shorter);
  const which =
    shortest === candidates[0]
      ? `within the limits of ${system.name}`
      : `that is stable with these inputs${lossy ? `, also ${failureCasesInWords([lossy])},` : ''}`;
  const subject = shortest.elections.appends && shorter ? 'On heartbeats alone, the' : 'The';
  return `${subject} shortest timeout ${which} gives a p99 downtime of ${duration(valueOf(outlook, 'p99DowntimeMs'))}${splits}.`;
}

/** Returns a sentence if the present setting is stable, but would not be on heartbeats alone. */
function relianceOnAppends({ judge, present: { setting } }: Finding, subject: string): string[] {
  const { appends, heartbeatMs } = setting.elections;
  if (appends === undefined || !judge.reliesOnAppends(setting)) return [];
  const every = rangeInWords({ minMs: appends.intervalMs, maxMs: 2 * appends.intervalMs });
  const pauseMs = judge.byHeartbeats.survivesPauseMs(setting.elections);
  const pause = pauseMs > 0 ? `: they cover a pause of ${duration(pauseMs)}` : '';
  return [
    `With ${subject}, the leader is stable only thanks to the AppendEntries that it sends every ${every}, which can wait behind a follower’s disk. Heartbeats alone, about every ${duration(heartbeatMs)}, would not suffice with these inputs${pause}.`,
  ];
}

/** Returns what Diagnose found of the stall to survive: how often it struck, and its remedy. */
function inLogs(finding: Finding): string[] {
  const { evidence, goal } = finding.judge.request;
  const logged = evidence?.loggedPauses;
  if (logged === undefined || logged.stalls === 0) return [];
  const stalls = plural(logged.stalls, logged.isSync && logged.stalls === 1 ? 'slow disk sync' : 'stall');
  const counts = `The logs show ${stalls} that the timeouts did not outlast, and ${plural(logged.elections, 'election')} after a stall.`;
  // A rate above the goal has a sentence on its cause already.
  const isRare = finding.present.point.outlook.spurious.perDay <= goal.spuriousPerDay;
  return isRare ? [counts, mainCause(finding).remedy] : [counts];
}

function problemsOf(finding: Finding): readonly string[] {
  const { present, isAssumed, judge } = finding;
  const { goal, request } = judge;
  const { outlook, feasible } = present.point;
  const subject = isAssumed ? 'the defaults' : 'your settings';
  if (feasible) {
    return [
      'Your election timeout is under a second. No goal requires that, and no observation shows that it is stable.',
    ];
  }
  const { spurious, p99DowntimeMs } = outlook;
  const rate = spuriousWithSource(spurious, request.evidence?.observed);
  const missed = judge.goalsWith('fails', present);
  const others = missed.filter((name) => name !== 'spuriousPerDay' && goal[name] !== Infinity);
  const instability = onlyInstability(finding);
  return [
    ...(instability === undefined
      ? []
      : [`The timeouts are too short: ${whyUnstable(instability, subject)}.`]),
    ...relianceOnAppends(finding, subject),
    ...(judge.survivesPause(present.setting)
      ? []
      : [
          `With ${subject}, a stall of ${duration(judge.pauseMs)} can cause an election.`,
          ...inLogs(finding),
        ]),
    ...(missed.includes('spuriousPerDay')
      ? [
          `Spurious elections with ${subject}: ${rate}. The limit is ${threeDigits(goal.spuriousPerDay)} per day.`,
          mainCause(finding).remedy,
        ]
      : []),
    ...(p99DowntimeMs === null
      ? [`With ${subject}, more than 1% of the simulated failovers never elect a leader.`]
      : []),
    ...(others.length > 0
      ? [`Not met with ${subject}: ${inSeries(others.map((name) => goalInWords(name, goal)))}.`]
      : []),
  ];
}
