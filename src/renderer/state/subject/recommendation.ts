import { asSentence, rangeInWords } from '../../../shared/basics/format';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import type { MeasuredSystem } from '../../../shared/cluster/wantedCluster';
import type { LabApi } from '../../../shared/contract/calls';
import type { VerdictWords } from '../../../shared/pools/rangeVerdictWords';
import {
  timeoutsOf,
  withTimeouts,
  type Outlook,
  type RangeAdvice,
  type Timeouts,
} from '../../../shared/predict/advice';
import { adviceEnvironmentOf } from '../../../shared/predict/adviceEnvironment';
import { clusterQuestion } from '../../../shared/predict/adviceInputs';
import { JITTER } from '../../../shared/predict/caveatWords';
import { describeCluster, withoutLoad } from '../../../shared/predict/description';
import type { FailureCase } from '../../../shared/predict/failureCase';
import { firstFixInWords } from '../../../shared/predict/firstFix';
import type { JudgedRange } from '../../../shared/predict/measuredRanges';
import { isSameMinAndHeartbeat, isSameSetting } from '../../../shared/predict/sameSetting';
import type { WithoutTraits } from '../../../shared/predict/unstatedTraits';
import { SYSTEMS } from '../../../shared/systems';
import { configuredTimeoutMs } from '../../../shared/systems/elections';
import { asSystemHasThem, systemSetting } from '../../../shared/systems/measured';

export interface LiveRecommendation {
  readonly settings: ClusterSettings;
  /** Predicted downtime, split votes and spurious elections with `settings`. */
  readonly outlook: Outlook;
  /** Settings that would meet the split-vote target but cost too much downtime to be recommended; otherwise null. */
  readonly forTarget: ClusterSettings | null;
  /** The width below which ranges are fragile. Infinity if all are that end below twice their minimum. */
  readonly fragileWidthMs: number;
  readonly warnings: readonly string[];
  readonly verdict: VerdictWords;
  /** Whether the verdict keeps the current range without a condition, so that its proviso is the usual one. */
  readonly isPlainKeep: boolean;
  /** A sentence on the limits of the advice, or ''. */
  readonly proviso: string;
  readonly withoutTraits: WithoutTraits | null;
  /**
   * Reason for changing the minimum timeout or heartbeat, for keeping a fragile range, or for another system's verdict
   * other than `keep`. Null if there is none, or the verdict gives it.
   */
  readonly reason: string | null;
}

const ASSUMED: Readonly<Record<FailureCase['kind'], string>> = {
  'lost-site': `That allows for ${JITTER}.`,
  'node-down': `That allows for ${JITTER}.`,
  'bad-day': 'A bad day has twice the latency.',
  'usual-day': '',
};

/** Requests a recommendation for the built-in nodes. @param target highest acceptable split-vote rate, or null */
export async function builtInRecommendation(
  lab: Pick<LabApi, 'recommend'>,
  settings: ClusterSettings,
  target: number | null,
): Promise<LiveRecommendation> {
  const found = await lab.recommend({ settings, target });
  const { current, recommended, forSplitLimit, warnings, why, hardship, withoutTraits, fragileWidthMs } =
    found;
  const { lead, proviso } = found.tradeParts;
  const settingsAt = (timeouts: Timeouts) => withTimeouts(settings, timeouts);
  const changesTiming = !isSameMinAndHeartbeat(recommended, current);
  const needsReason = changesTiming || recommended.maxMs - recommended.minMs < fragileWidthMs;
  return {
    settings: settingsAt(recommended),
    outlook: recommended.outlook,
    forTarget: forSplitLimit && settingsAt(forSplitLimit),
    fragileWidthMs: fragileWidthMs < recommended.minMs ? fragileWidthMs : Infinity,
    warnings,
    verdict: verdictOf(found),
    isPlainKeep: lead === `Keep ${rangeInWords(current)}`,
    proviso: hardship === null ? proviso : ASSUMED[hardship.kind],
    withoutTraits,
    reason: needsReason && hardship === null ? (why[0] ?? null) : null,
  };
}

function verdictOf({
  current,
  recommended,
  firstFix,
  tradeParts: { lead, effect },
}: RangeAdvice): VerdictWords {
  const changes = !isSameSetting(recommended, current);
  if (firstFix !== null) {
    // The line on the unstated traits has a button that states them.
    const headline = firstFixInWords({ ...firstFix, traits: [] });
    return {
      headline,
      why: asSentence(changes ? `as a stopgap, ${lead} ${effect} (predicted)` : `${lead}: ${effect}`),
    };
  }
  return changes
    ? { headline: `Recommended: ${lead}`, why: asSentence(`${effect} (predicted)`) }
    : { headline: lead, why: asSentence(effect) };
}

/** Requests the advice of `advise --for` for another system, with the live settings as its current configuration. */
export async function systemRecommendation(
  lab: Pick<LabApi, 'advise'>,
  system: MeasuredSystem,
  settings: ClusterSettings,
  target: number | null,
): Promise<LiveRecommendation> {
  const present = systemSetting(system, settings);
  if ('problem' in present) throw new Error(present.problem);
  const cluster = withoutLoad(describeCluster({ ...settings, system }));
  const { goal, statedGoals } = clusterQuestion(cluster, target);
  const environment = adviceEnvironmentOf(cluster);
  // A system without timeout options has no configuration to read.
  const text = SYSTEMS[system].needs === null ? undefined : present.text;
  const advice = await lab.advise({ goal, statedGoals, environment, system, present: text, seed: 1 });
  if (!('verdict' in advice)) throw new Error('The advisor gave no verdict for this system.');
  const changes = advice.change.length > 0;
  const { setting, point } = changes ? advice.advised : advice.present;
  const { heartbeatMs, preVote } = setting.elections;
  const electionTimeoutMinMs = configuredTimeoutMs(setting.elections);
  return {
    settings: changes
      ? asSystemHasThem(system, { ...settings, electionTimeoutMinMs, heartbeatMs, preVote })
      : settings,
    outlook: point.outlook,
    forTarget: null,
    fragileWidthMs: 0,
    warnings: advice.givenUp === null ? [] : [advice.givenUp],
    verdict: {
      headline: advice.headline,
      why: `The advisor’s verdict for ${advice.description.name}${changes ? '' : ` (${setting.inShort})`}.`,
    },
    isPlainKeep: false,
    proviso: '',
    withoutTraits: null,
    // The later sentences quote the advisor's downtimes, which can assume another disk and load than the card's figure.
    reason: advice.verdict === 'keep' ? null : (advice.why[0] ?? null),
  };
}

/** Returns a recommendation in the form in which it can be judged against measured ranges. */
export function predictedRange(
  { settings, outlook }: LiveRecommendation,
  target: number | null,
): JudgedRange {
  const exactly = (value: number) => ({ value, low: value, high: value });
  return {
    id: 'predicted',
    timeouts: timeoutsOf(settings),
    splits: exactly(outlook.splitVotes),
    p99: exactly(outlook.p99DowntimeMs ?? Infinity),
    p50Ms: outlook.p50DowntimeMs ?? Infinity,
    risk: null,
    // A fragile range is recommended only if it is kept, and then takes part on its figures.
    isFragile: false,
    lacksTarget: target !== null && outlook.splitVotes > target,
  };
}
