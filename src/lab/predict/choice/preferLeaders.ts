import { majorityOf, type NodeId } from '../../../shared/basics/ids';
import { hasNodeTimeouts, shortestRange, withNodeTimeouts } from '../../../shared/cluster/nodeTimeouts';
import {
  MAX_TIMEOUT_MS,
  usualHeartbeatMs,
  type ClusterSettings,
  type TimeoutRange,
} from '../../../shared/cluster/settings';
import { withheldVotes } from '../../../shared/cluster/withheldVotes';
import { medianOf, p99Of } from '../../../shared/delays/delayTail';
import { isNone } from '../../../shared/delays/distribution';
import { withUsualJitter } from '../../../shared/delays/jitter';
import { runningNodes, slowestLink } from '../../../shared/delays/places';
import { MAX_LOSS } from '../../../shared/delays/measured';
import { timeoutsOf, withTimeouts } from '../../../shared/predict/timeouts';
import { asSimulated, describeCluster, type ClusterDescription } from '../../../shared/predict/description';
import { voteRoundTripMs } from '../../../shared/results/rangeRule';
import { electionRules } from '../electionRules';
import { FailureCases } from '../spurious/failureCases';
import { minimumsFrom } from './timingsToTry';
import { sampleOf } from '../clusterModel';

/** This file chooses ranges per node with which a cluster prefers some of its nodes as leader. */

/** A candidate is good if its preferred nodes win this share of their elections. */
const ENOUGH = 0.985;
/** If none wins enough, a candidate is good if its share is this close to the highest. */
const AS_GOOD = 0.015;
/** A good candidate is passed over only for one whose slowest downtimes are at most this multiple of its own. */
const WORTH_WIDENING = 0.9;
/** A candidate's sample ends at this many elections in which a preferred node can stand, or this many events. */
const SAMPLE = { elections: 3000, events: 200_000 };
/** Candidates are tried with jitter and with timers that are a little late, so that none relies on exact timing. */
const TIMER_NOISE = { kind: 'uniform', minMs: 0, maxMs: 2 } as const;

/** Without CheckQuorum, a preferred range ends at this multiple of its minimum. */
const PREFERRED_REACH = 1.5;
/** Without CheckQuorum, the gaps to try between the preferred range and the others', in vote round trips. */
const GAPS = [1, 2, 3];
/** With CheckQuorum, the widths to try, in minimum timeouts. A single preferred node has no rival, and takes the first. */
const WIDTHS = { preferred: [0.03, 0.1, 0.3], others: [1, 2, 3, 4, 6, 9] };

function roundedUp(ms: number): number {
  const stepMs = ms <= 20 ? 1 : ms <= 100 ? 10 : 50;
  return Math.min(MAX_TIMEOUT_MS, stepMs * Math.ceil(ms / stepMs));
}

/** `preferLeaders` for the settings of a running cluster. */
export function settingsPreferring(settings: ClusterSettings, preferred: readonly NodeId[]): ClusterSettings {
  const chosen = preferLeaders(describeCluster(settings), preferred);
  return withNodeTimeouts(withTimeouts(settings, timeoutsOf(chosen)), chosen.nodeTimeouts ?? []);
}

/**
 * Returns settings in which the preferred nodes win nearly every election in which one can stand, with the shortest
 * downtime that this allows. Without preferred nodes, all nodes share one range again.
 *
 * @param usual the settings that suit the cluster without a preference. Their lowest minimum is not undercut, and nor
 * is their width, unless an earlier preference set it.
 */
export function preferLeaders(usual: ClusterDescription, preferred: readonly NodeId[]): ClusterDescription {
  const usualMinMs = shortestRange(usual).minMs;
  const usualWidthMs = usual.electionTimeoutMaxMs - usual.electionTimeoutMinMs;
  const withOthers = (minMs: number, widthMs: number): ClusterDescription => ({
    ...usual,
    electionTimeoutMinMs: minMs,
    electionTimeoutMaxMs: Math.min(MAX_TIMEOUT_MS, minMs + widthMs),
  });
  if (preferred.length === 0) return withNodeTimeouts(withOthers(usualMinMs, usualWidthMs), []);

  const farthest = slowestLink(usual);
  const voteMs = voteRoundTripMs(farthest, usual.persist);
  const minMs = withMargins(Math.max(usualMinMs, roundedUp(voteMs)), usual, preferred);
  const heartbeatMs = Math.min(usual.heartbeatMs, usualHeartbeatMs(minMs));
  const candidate = (range: TimeoutRange, othersMinMs: number, othersWidthMs: number): ClusterDescription =>
    withNodeTimeouts(
      { ...withOthers(othersMinMs, othersWidthMs), heartbeatMs },
      preferred.map((node) => ({ node, range })),
    );
  const tried = (settings: ClusterDescription): Trial => trialOf(settings, preferred);

  if (!asSimulated(usual).checkQuorum) {
    const range = { minMs, maxMs: roundedUp(PREFERRED_REACH * minMs) };
    const starts = GAPS.map((gap) => roundedUp(range.maxMs + gap * voteMs));
    return bestOf(
      starts.map((ms) => candidate(range, ms, Math.max(usualWidthMs, ms))),
      tried,
    );
  }

  // Voters ignore a candidate until their own minimum has passed, so the preferred nodes stand just after the others'
  // minimum, early in a wide range. They wait longer for voters that hear the old leader late, and less if their
  // requests travel far.
  const [oneWayMs, stepMs] = [medianOf(farthest), minMs < 100 ? 1 : minMs < 300 ? 5 : 10];
  const inSteps = (ms: number): number => Math.min(MAX_TIMEOUT_MS, minMs + stepMs * Math.ceil(ms / stepMs));
  const jitterMs = TIMER_NOISE.maxMs + p99Of(farthest) - oneWayMs;
  const shapes = [0, jitterMs, jitterMs + oneWayMs / 4, -oneWayMs / 2, -1.5 * oneWayMs].flatMap((laterMs) =>
    WIDTHS.preferred.slice(0, preferred.length === 1 ? 1 : undefined).map((width) => {
      const range = {
        minMs: inSteps(Math.max(0, laterMs)),
        maxMs: inSteps(Math.max(0, laterMs) + Math.max(stepMs, width * minMs)),
      };
      return (widthMs: number) => candidate(range, inSteps(Math.max(0, -laterMs)), widthMs);
    }),
  );
  const leastMs = hasNodeTimeouts(usual) ? 0 : usualWidthMs;
  const widthsMs = [...new Set(WIDTHS.others.map((width) => Math.max(leastMs, width * minMs)))];
  const shares = shapes.map((shape) => {
    const settings = shape(widthsMs[widthsMs.length >> 1] ?? minMs);
    return withheldVotes(settings, usual.down) === null ? tried(settings).share : -1;
  });
  const shape = shapes[shares.indexOf(Math.max(...shares))];
  return shape === undefined ? usual : bestOf(widthsMs.map(shape), tried);
}

/**
 * Raises a minimum timeout until the links allow a preferred leader to last after the loss of a site and on a bad day.
 * Stalls and lost messages are left to the user's own minimum and heartbeat.
 */
function withMargins(fromMs: number, usual: ClusterDescription, preferred: readonly NodeId[]): number {
  const environment = withNodeTimeouts(usual, []);
  const stalls = { ...environment.stalls, perDay: 0 };
  const failureCases = new FailureCases({ ...environment, preferred, stalls, loss: 0 });
  const holds = (minMs: number): boolean => {
    const heartbeatMs = Math.min(usual.heartbeatMs, usualHeartbeatMs(minMs));
    return failureCases.areSurvived(
      electionRules(withTimeouts(environment, { minMs, maxMs: minMs, heartbeatMs })),
    );
  };
  return minimumsFrom(fromMs).find(holds) ?? fromMs;
}

interface Trial {
  readonly settings: ClusterDescription;
  /** The share of elections that a preferred node wins, of those in which one can stand. */
  readonly share: number;
  /** The mean of the slowest `TAIL_SHARE` of the downtimes. */
  readonly tailMs: number;
}

/**
 * Returns the good candidate with the shortest downtimes.
 *
 * @param candidates at least one, by ascending timeouts of the other nodes
 */
function bestOf(
  candidates: readonly ClusterDescription[],
  tried: (settings: ClusterDescription) => Trial,
): ClusterDescription {
  const trials: Trial[] = [];
  for (const settings of candidates) {
    const [before, trial] = [trials.at(-1), tried(settings)];
    if (before !== undefined && before.share >= ENOUGH && trial.tailMs > WORTH_WIDENING * before.tailMs)
      break;
    trials.push(trial);
  }
  const highest = Math.max(...trials.map(({ share }) => share));
  const good = trials.filter(({ share }) => share >= (highest >= ENOUGH ? ENOUGH : highest - AS_GOOD));
  return good.reduce((a, b) => (b.tailMs < a.tailMs ? b : a)).settings;
}

function trialOf(settings: ClusterDescription, preferred: readonly NodeId[]): Trial {
  const timerNoise = isNone(settings.timerNoise) ? TIMER_NOISE : settings.timerNoise;
  const environment = withUsualJitter({ ...settings, timerNoise });
  const canElect = runningNodes(environment, 0).length > majorityOf(environment.nodes);
  if (!canElect || environment.loss > MAX_LOSS) return { settings, share: 0, tailMs: Infinity };
  let [won, chances] = [0, 0];
  const { tailMs } = sampleOf(environment).until(({ events }, at, { oldLeaders, newLeaders }) => {
    if (preferred.some((node) => node !== oldLeaders[at])) chances += 1;
    if (preferred.some((node) => node === newLeaders[at])) won += 1;
    return chances >= SAMPLE.elections || events >= SAMPLE.events;
  });
  return { settings, share: won / Math.max(1, chances), tailMs };
}
