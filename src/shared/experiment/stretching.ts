import { LabError } from '../basics/errors';
import { Stretch } from '../basics/stretch';
import { delayQuantile } from '../delays/delayTail';
import type { Distribution } from '../delays/distribution';
import { linkDelays } from '../delays/places';
import { awaitedTimeoutMs } from './awaitedTimeout';
import { durabilityOf } from './chargedWrites';
import type { Experiment } from './experiment';
import { MAX_STRETCH } from './fields';
import { electionMs } from './trialCap';

/**
 * This file chooses how much slower a fast run's clocks go (docs/measuring.md). With every duration k times as long,
 * the machine's own delays count a k-th, and k times as many clusters fit on its processor.
 */

/** Quantile of a link or disk delay distribution that is treated as its minimum. */
const FASTEST_SHARE = 0.01;
/** Real time that a message must be held back to absorb a host's usual waits for the processor, ms. */
const ENOUGH_ABSORBED_MS = 6;
/**
 * A trial that takes up to this divided by k² may run k times slower, ms. A factor of 2 gives several times the
 * trials and is worth a long wait, but each further step gains less.
 */
const BEARABLE_MS = 9000;

/**
 * Returns the minimum time from a node's deadline until its vote request or vote is due at a peer: the write of term
 * and vote plus the link delay. A pre-vote needs no write. The write time is capped at the link delay, because
 * heartbeats incur only the link delay.
 */
export function absorbableMs({ cluster, conditions, environment }: Experiment): number {
  const linkMs = fastestMs([...linkDelays(cluster), ...conditions.links.flatMap(({ delay }) => delay ?? [])]);
  const writeMs = fastestMs([environment.persist, ...conditions.slowDisks.map(({ delay }) => delay)]);
  return cluster.preVote ? linkMs : linkMs + Math.min(linkMs, writeMs);
}

function fastestMs(delays: readonly Distribution[]): number {
  return Math.min(...delays.map((delay) => delayQuantile(FASTEST_SHARE, delay)));
}

function whyNotStretched(experiment: Experiment): string | null {
  if (durabilityOf(experiment) === 'fsync') return 'a real flush cannot be slowed';
  return experiment.cluster.clients ? 'closed-loop clients measure this machine’s speed' : null;
}

/**
 * The schema cannot make this check, because a file's `flush` gets its default only afterwards.
 * @throws LabError `bad-argument` if the experiment states a factor that its settings do not allow
 */
export function requireStretchable(experiment: Experiment): void {
  const why = stretchOf(experiment).factor > 1 ? whyNotStretched(experiment) : null;
  if (why !== null) throw new LabError('bad-argument', `stretch must be 1 or auto, because ${why}.`);
}

/** Returns how long a trial can wait for its last scheduled fault, and for the command that ends it, ms. */
export function trialWaits({ cluster, conditions }: Experiment): {
  readonly faultMs: number;
  readonly commandMs: number;
} {
  return {
    faultMs: Math.max(0, ...conditions.timeline.map(({ atMs }) => atMs)),
    commandMs: cluster.clientLoadPerSecond > 0 ? 1000 / cluster.clientLoadPerSecond : 0,
  };
}

const awaitedElectionMs = (experiment: Experiment): number =>
  electionMs(experiment, awaitedTimeoutMs(experiment));

/**
 * Returns the factor that the lab chooses: the smallest whole one at which a vote request lasts `ENOUGH_ABSORBED_MS`,
 * unless the trial's length or `MAX_STRETCH` allows only less. A trial of 250 ms allows 6, and one of a second 3.
 */
export function usualStretch(experiment: Experiment, electedMs = awaitedElectionMs): number {
  if (experiment.fast !== true || whyNotStretched(experiment) !== null) return 1;
  const { faultMs, commandMs } = trialWaits(experiment);
  const needed = Math.ceil(ENOUGH_ABSORBED_MS / absorbableMs(experiment));
  const trialMs = Math.max(faultMs + electedMs(experiment), commandMs / 2);
  const bearable = Math.floor(Math.sqrt(BEARABLE_MS / trialMs));
  return Math.max(1, Math.min(MAX_STRETCH, needed, bearable));
}

/** Returns the stretch with which an experiment runs. Without one, it runs in real time. */
export function stretchOf(experiment: Experiment): Stretch {
  const { stretch } = experiment;
  return new Stretch(stretch === 'auto' ? usualStretch(experiment) : (stretch ?? 1));
}

/** Gives a new fast experiment the factor that it states, or else the usual one. @throws as `requireStretchable` */
export function withStretch(experiment: Experiment): Experiment {
  if (experiment.fast !== true) return experiment;
  requireStretchable(experiment);
  return {
    ...experiment,
    stretch: stretchOf({ ...experiment, stretch: experiment.stretch ?? 'auto' }).factor,
  };
}

export const slowMotionInWords = (factor: number | string): string => `run in ${factor}× slow motion`;

/** Names an experiment's stretch if a new measurement of the same settings would have another, or returns null. */
export function unusualStretchInWords(experiment: Experiment): string | null {
  const { factor } = stretchOf(experiment);
  if (factor === usualStretch(experiment)) return null;
  return factor === 1 ? 'run at normal speed' : slowMotionInWords(factor);
}
