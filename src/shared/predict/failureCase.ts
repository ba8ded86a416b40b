import { duration, inSeries, percentTick, predictedPerDay } from '../basics/format';
import { USUAL_JITTER } from '../delays/jitter';

/** A condition worse than the usual day, under which a recommended range must still keep a leader. */
export type FailureCase =
  | { readonly kind: 'lost-site'; readonly site: string }
  | { readonly kind: 'node-down' }
  | { readonly kind: 'bad-day' };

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
    ({ kind }) => ACCEPTED_RISKS.indexOf(kind) <= ACCEPTED_RISKS.indexOf(acceptedRisk),
  );
}

/** Returns the instabilities of one setting that another does not have. */
export function curedInstabilities(
  before: readonly Instability[],
  after: readonly Instability[],
): Instability[] {
  const siteOf = (one: FailureCase): string | null => (one.kind === 'lost-site' ? one.site : null);
  return before.filter(
    (one) => !after.some((other) => other.kind === one.kind && siteOf(other) === siteOf(one)),
  );
}

/** With more lost sites than this, only their number is given. */
const MOST_SITES_NAMED = 2;

/** Formats failure cases as an adverbial, such as "without london or tokyo, or on a bad day". */
export function failureCasesInWords(failureCases: readonly FailureCase[]): string {
  const sites = [...new Set(failureCases.flatMap((one) => (one.kind === 'lost-site' ? one.site : [])))];
  const named = sites.length > MOST_SITES_NAMED ? `any one of ${sites.length} sites` : inSeries(sites, 'or');
  return [
    ...(sites.length > 0 ? [`without ${named}`] : []),
    ...(failureCases.some(({ kind }) => kind === 'node-down') ? ['with one node down'] : []),
    ...(failureCases.some(({ kind }) => kind === 'bad-day') ? ['on a bad day'] : []),
  ].join(', or ');
}

/** Formats an instability as a clause that names its assumptions. */
export function whyUnstable(instability: Instability, subject: string): string {
  const when =
    instability.kind === 'bad-day'
      ? `${failureCasesInWords([instability])}, with twice the latency and slower writes,`
      : `${failureCasesInWords([instability])}, and with ±${percentTick(USUAL_JITTER)} of jitter,`;
  return 'replyMs' in instability
    ? `${when} a majority can take ${duration(instability.replyMs)} to reply`
    : `${when} ${subject} would depose healthy leaders (${predictedPerDay(instability.spuriousPerDay)})`;
}
