import { canonical } from '../basics/same';
import type { ClusterSettings } from '../cluster/settings';
import { withoutTraitsInWords } from '../predict/unstatedTraits';
import { sentences } from '../verdict/reasonWords';
import {
  isContested,
  judgedIn,
  reachVerdict,
  trustedWinner,
  winnerWithoutTraits,
  type Subjects,
  type Verdict,
} from '../verdict/verdict';
import { verdictInWords, type VerdictWords, type Wording } from '../verdict/verdictWords';
import { clusterKey, sameCurve } from './design';
import { differencesOf, hardwareBeside, lostProtectionInWords, type Labelled } from './designNames';
import { hardwareInWords, type JudgedDesign } from './hardwareWords';
import { taskOf } from './method';
import type { Result } from './result';
import { faultsKey, setupOf } from './setup';

/** Returns what the results of one table share: the system, network, transport, load, faults and kind of trial. */
export function tableKey({ experiment }: Pick<Result, 'experiment'>): string {
  const setup = setupOf(experiment);
  const { stalls, writesPerSecond } = setup.settings;
  return canonical([clusterKey(setup), faultsKey(setup.own), stalls, writesPerSecond, taskOf(experiment)]);
}

/**
 * Judges the designs that share their hardware and traits. Returns null if fewer than two have enough trials.
 *
 * @param beside the other designs of the table, which cannot win
 */
export function verdictOnDesigns(
  rivals: readonly JudgedDesign[],
  subjects: Subjects,
  beside: readonly Labelled[] = [],
): Verdict<JudgedDesign> | null {
  const verdict = reachVerdict(rivals, subjects);
  const own = verdict.winner ?? rivals.find(({ id }) => id === subjects.currentId) ?? rivals[0];
  if (own === undefined || !isContested(verdict)) return null;
  const onCurve = rivals.filter(({ settings }) => sameCurve(settings, own.settings));
  const withoutTraits = winnerWithoutTraits(onCurve, subjects);
  return { ...verdict, conditions: { hardware: hardwareBeside(own, beside), withoutTraits } };
}

interface Table extends Pick<Wording, 'badDayMsOf'> {
  readonly current: ClusterSettings;
  /** The measured designs with other hardware or traits, newest first. */
  readonly others: readonly JudgedDesign[];
}

/** Words a verdict, and then what its winner gives up, and what other hardware would gain. */
export function designVerdictInWords(
  verdict: Verdict<JudgedDesign>,
  { current, others, badDayMsOf }: Table,
): VerdictWords {
  const designs = judgedIn(verdict);
  const differences = differencesOf(designs);
  const winner = trustedWinner(verdict);
  const further =
    winner === undefined
      ? ''
      : sentences(lostProtectionInWords(current, winner.settings), hardwareInWords(winner, others));
  const { headline, why } = verdictInWords(verdict, {
    differencesOf: (design) => differences[designs.indexOf(design)] ?? [],
    // The table has the bad days too, so their sentence makes room for the further ones.
    badDayMsOf: further === '' ? badDayMsOf : undefined,
  });
  return { headline, why: sentences(why, further) };
}

/** Says which range would suffice without the unstated traits; '' if they change nothing. */
export function onUnstatedTraits({ conditions: { withoutTraits }, winner }: Verdict): string {
  return withoutTraits === null ? '' : withoutTraitsInWords(withoutTraits, winner?.timeouts ?? null);
}
