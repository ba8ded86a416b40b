import { duration, inSeries, percentTick, predictedPerDay } from '../basics/format';
import type { TraitKey } from '../cluster/traits';
import { USUAL_JITTER } from '../delays/jitter';
import { underTraits } from './unstatedTraits';

/**
 * A condition worse than the usual day of the nodes as they run, under which a recommended range must still keep a
 * leader. `usual-day` occurs only with `traits`.
 */
export type FailureCase = (
  | { readonly kind: 'lost-site'; readonly site: string }
  | { readonly kind: 'node-down' | 'bad-day' | 'usual-day' }
) & {
  /** The unstated traits that the implementation is taken to have, if any. */
  readonly traits?: readonly TraitKey[] | undefined;
};

/** The failure case under which a setting does not keep a stable leader, with the figure that shows it. */
export type Instability = FailureCase &
  (
    | {
        /** The time that a majority can take to reply, which exceeds the timeout. */
        readonly replyMs: number;
      }
    | { readonly spuriousPerDay: number }
  );

/** The failure cases in which a setting may be unstable, least serious first. A search accepts one as a last resort. */
export const ACCEPTED_RISKS = ['nothing', 'bad-day', 'lost-site', 'node-down'] as const;
export type AcceptedRisk = (typeof ACCEPTED_RISKS)[number];

export function isWithin(acceptedRisk: AcceptedRisk, instabilities: readonly FailureCase[]): boolean {
  return instabilities.every(
    ({ kind }) =>
      kind !== 'usual-day' && ACCEPTED_RISKS.indexOf(kind) <= ACCEPTED_RISKS.indexOf(acceptedRisk),
  );
}

/** Whether one failure case is another, or that one with fewer traits. */
export function covers(one: FailureCase, other: FailureCase): boolean {
  const siteOf = (each: FailureCase): string | null => (each.kind === 'lost-site' ? each.site : null);
  const hasNoOtherTrait = (one.traits ?? []).every((trait) => other.traits?.includes(trait));
  return one.kind === other.kind && siteOf(one) === siteOf(other) && hasNoOtherTrait;
}

/** Returns the instabilities of one setting that another does not have. */
export function curedInstabilities(
  before: readonly Instability[],
  after: readonly Instability[],
): Instability[] {
  return before.filter((one) => !after.some((other) => covers(other, one)));
}

/** With more lost sites than this, only their number is given. */
const MOST_SITES_NAMED = 2;

/** Formats failure cases as an adverbial, such as "without london or tokyo, or on a bad day". */
export function failureCasesInWords(failureCases: readonly FailureCase[]): string {
  const traitsOf = ({ traits = [] }: FailureCase): string => underTraits(traits);
  return [...new Set(failureCases.map(traitsOf))]
    .map((traits) => {
      const alike = failureCases.filter((one) => traitsOf(one) === traits);
      const isUsual = alike.some(({ kind }) => kind === 'usual-day');
      return isUsual ? traits : `${conditionsInWords(alike)} ${traits}`.trimEnd();
    })
    .join(', or ');
}

function conditionsInWords(failureCases: readonly FailureCase[]): string {
  const sites = [...new Set(failureCases.flatMap((one) => (one.kind === 'lost-site' ? one.site : [])))];
  const named = sites.length > MOST_SITES_NAMED ? `any one of ${sites.length} sites` : inSeries(sites, 'or');
  return [
    ...(sites.length > 0 ? [`without ${named}`] : []),
    ...(failureCases.some(({ kind }) => kind === 'node-down') ? ['with one node down'] : []),
    ...(failureCases.some(({ kind }) => kind === 'bad-day') ? ['on a bad day'] : []),
  ].join(', or ');
}

const JITTERED = `, and with ±${percentTick(USUAL_JITTER)} of jitter`;
const ASSUMED: Readonly<Record<FailureCase['kind'], string>> = {
  'lost-site': JITTERED,
  'node-down': JITTERED,
  'bad-day': ', with twice the latency and slower writes',
  'usual-day': '',
};

/**
 * Formats an instability as a clause that names its assumptions.
 *
 * @param limitPerDay the limit that its spurious elections exceed, which rounding must not hide
 */
export function whyUnstable(instability: Instability, subject: string, limitPerDay = 1): string {
  const when = `${failureCasesInWords([instability])}${ASSUMED[instability.kind]},`;
  if ('replyMs' in instability)
    return `${when} a majority can take ${duration(instability.replyMs)} to reply`;
  const rate = predictedPerDay(instability.spuriousPerDay);
  return `${when} ${subject} would depose healthy leaders (${rate === predictedPerDay(limitPerDay) ? 'just over ' : ''}${rate})`;
}
