import { percent } from '../basics/format';
import type { ClusterSettings } from '../cluster/settings';
import { TRAIT_KEYS, traitsInWords, type Traits } from '../cluster/traits';
import { slowMotionInWords } from '../experiment/stretching';
import { delayInWords } from '../delays/delayWords';
import { isNone } from '../delays/distribution';
import { durabilityOf, hasChargedWrites } from '../experiment/chargedWrites';
import { IDEAL } from '../experiment/environment';
import type { Experiment } from '../experiment/experiment';
import { isAtAny, nonDefaults } from './describe';
import { SETTINGS, SWITCHES, type SettingId } from './settings';

/**
 * This file words what the first lines of every result name. The write time, PreVote and CheckQuorum are named even at
 * their defaults, because they can change a result severalfold.
 */

const FLUSHES = { fsync: 'with fsync', os: 'without fsync', memory: 'to memory' } as const;

/**
 * Returns `PreVote off` and `CheckQuorum on`, for example, and then the stated traits.
 *
 * @param omitted paths of the settings to leave out
 */
export function switchesInWords(
  cluster: Pick<ClusterSettings, 'preVote' | 'checkQuorum'> & Traits,
  omitted: readonly string[] = [],
): string[] {
  const isShown = (id: SettingId): boolean => !isAtAny(SETTINGS[id].path, omitted);
  return [
    ...SWITCHES.filter(isShown).map((id) => `${SETTINGS[id].label} ${cluster[id] ? 'on' : 'off'}`),
    ...TRAIT_KEYS.filter(isShown).flatMap((id) => traitsInWords({ [id]: cluster[id] })),
  ];
}

/** Returns `loss 5.1%`, or nothing without loss. A ping file can set a loss that the user never typed. */
export function anyLossInWords(
  { loss }: Pick<ClusterSettings, 'loss'>,
  omitted: readonly string[] = [],
): string[] {
  return loss > 0 && !isAtAny(SETTINGS.loss.path, omitted) ? [`loss ${percent(loss)}`] : [];
}

/**
 * Returns phrases for the write time, PreVote and CheckQuorum, then for the conditions that differ from their defaults
 * and for slowed clocks.
 *
 * @param omitted paths of the settings that have no single known value: those that a sweep varies or an import lacks
 * @param summary the run's summary, which has the measured write time of real nodes
 * @param write the words for the experiment's write time
 */
export function assumptionsInWords(
  experiment: Experiment,
  omitted: readonly string[] = [],
  summary: { readonly machine?: { readonly persistMs: number | null } | undefined } | null = null,
  write = delayInWords(experiment.environment.persist),
): string[] {
  const { engine, cluster, environment, stretch } = experiment;
  const isWriteKnown =
    !isAtAny(SETTINGS.persist.path, omitted) &&
    (engine === 'simulation' || !isAtAny(SETTINGS.durability.path, omitted));
  const others = isWriteKnown
    ? { ...experiment, environment: { ...environment, persist: IDEAL.persist } }
    : experiment;
  return [
    ...(isWriteKnown ? [writeInWords(experiment, write, summary?.machine?.persistMs ?? null)] : []),
    ...switchesInWords(cluster, omitted),
    ...nonDefaults(others, omitted),
    ...(typeof stretch === 'number' && stretch > 1 ? [slowMotionInWords(stretch)] : []),
  ];
}

function writeInWords(experiment: Experiment, stated: string, measuredMs: number | null): string {
  const { engine, system, environment } = experiment;
  if (engine === 'simulation' || hasChargedWrites(experiment)) return `write ${stated}`;
  // Other systems decide for themselves whether they flush.
  const how = system === undefined ? FLUSHES[durabilityOf(experiment)] : 'to the real disk';
  if (!isNone(environment.persist)) return `write at least ${stated} ${how}`;
  return measuredMs === null ? `write ${how}` : `write ${measuredMs.toFixed(2)} ms ${how}`;
}
