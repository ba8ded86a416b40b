import { majorityOf, type NodeId } from '../../../shared/basics/ids';
import type { Span } from './laneState';

/**
 * An `oldLeader` has a successor in a later term. A `minorityLeader` has none yet, but reaches no majority. `changing`
 * sums up roles that follow each other too quickly to draw.
 */
export type BandRole =
  | 'leader'
  | 'oldLeader'
  | 'minorityLeader'
  | 'candidate'
  | 'preCandidate'
  | 'follower'
  | 'learner'
  | 'changing'
  | 'down'
  | 'paused';

/** One bar of a node's lane. */
export interface Band {
  readonly node: NodeId;
  readonly fromMs: number;
  readonly toMs: number;
  readonly role: BandRole;
  readonly term: number;
  /** Exceeds `term` if the band sums up a series of elections. */
  readonly lastTerm: number;
  /** Whether some node led `term`. */
  readonly isLed: boolean;
}

/** Number of consecutive terms without a leader from which a node's spans become one band. */
const MANY_TERMS = 4;

/** Number of consecutive brief bands from which they become one. An election with two split votes has fewer. */
const MANY_BANDS = 6;

/** Whether a period is too short to tell apart on the plot, and has no fault of the user's that must stay visible. */
export type IsBrief = (fromMs: number, toMs: number) => boolean;

/** Turns each node's spans, in time order, into the bands of its lane. */
export function bandsOf(lanes: readonly (readonly Span[])[]): Band[][] {
  const reigns = lanes.flatMap((spans) => spans.filter(({ state }) => state === 'leader'));
  const led = new Set(reigns.map(({ term }) => term));
  const voters = lanes.filter((spans) => spans.at(-1)?.isLearner !== true);
  return lanes.map((spans) =>
    joined(spans.flatMap((span) => partsOf(span, led.has(span.term), reigns, voters))),
  );
}

/** Reduces a lane to a number of bands that depends on its length alone. Part of the lane may be condensed already. */
export function condensedLane(bands: readonly Band[], isBrief: IsBrief): Band[] {
  const all = summedUp(joined(bands));
  // The last band may still grow.
  const isFleeting = (band: Band): boolean =>
    band.role === 'changing' || (band !== all.at(-1) && isBrief(band.fromMs, band.toMs));
  return withSeries(all, isFleeting, (series) =>
    series.length >= MANY_BANDS || series.some(({ role }) => role === 'changing') ? 'changing' : null,
  );
}

/** Returns when so many voters had moved on to later terms that no majority was left in `term`, or Infinity. */
function abandonedMs(term: number, voters: readonly (readonly Span[])[]): number {
  const leftMs = voters.flatMap((spans) => spans.find((span) => (span.term ?? 0) > term)?.fromMs ?? []);
  return leftMs.sort((a, b) => a - b)[voters.length - majorityOf(voters.length)] ?? Infinity;
}

/** Returns a node's own view of its role. */
export function roleIn({ state, isLearner }: Span): BandRole {
  if (state === 'refused') return 'candidate';
  if (state === 'follower' || state === 'unknown') return isLearner === true ? 'learner' : 'follower';
  return state;
}

function partsOf(
  span: Span,
  isLed: boolean,
  reigns: readonly Span[],
  voters: readonly (readonly Span[])[],
): Band[] {
  const { node, fromMs, toMs, cutOff } = span;
  const term = span.term ?? 0;
  const band = (role: BandRole): Band => ({ node, fromMs, toMs, role, term, lastTerm: term, isLed });
  if (span.state !== 'leader') return [band(roleIn(span))];
  const succeededMs = Math.min(
    ...reigns.filter((other) => (other.term ?? 0) > term).map((other) => other.fromMs),
  );
  const lostMs = cutOff ? fromMs : Math.max(fromMs, Math.min(succeededMs, abandonedMs(term, voters)));
  if (lostMs >= toMs && !cutOff) return [band('leader')];
  const lost = { ...band(succeededMs >= toMs ? 'minorityLeader' : 'oldLeader'), fromMs: lostMs };
  return lostMs === fromMs ? [lost] : [{ ...band('leader'), toMs: lostMs }, lost];
}

function joined(bands: readonly Band[]): Band[] {
  const all: Band[] = [];
  for (const band of bands) {
    const last = all.at(-1);
    const continues =
      last?.toMs === band.fromMs &&
      last.role === band.role &&
      (last.lastTerm === band.term || band.role === 'down');
    if (continues) all[all.length - 1] = { ...last, toMs: band.toMs, isLed: last.isLed || band.isLed };
    else all.push(band);
  }
  return all;
}

/** Replaces each long series of failed elections by one band. Nodes in a minority take turns to stand and to vote. */
function summedUp(bands: readonly Band[]): Band[] {
  const isUnsettled = ({ role, term, isLed }: Band): boolean =>
    role === 'candidate' || role === 'preCandidate' || (role === 'follower' && term > 0 && !isLed);
  return withSeries(bands, isUnsettled, (series) => {
    const isSummedUp = series.some(({ term, lastTerm }) => lastTerm !== term);
    if (!isSummedUp && new Set(series.map(({ term }) => term)).size < MANY_TERMS) return null;
    return series.some(({ role }) => role === 'candidate') ? 'candidate' : 'follower';
  });
}

/** Replaces each unbroken series of bands that `belongs` accepts by one band, unless `roleOf` returns null for it. */
function withSeries(
  bands: readonly Band[],
  belongs: (band: Band) => boolean,
  roleOf: (series: readonly Band[]) => BandRole | null,
): Band[] {
  const series: Band[][] = [];
  for (const band of bands) {
    const open = series.at(-1);
    const last = open?.at(-1);
    if (last?.toMs === band.fromMs && belongs(last) && belongs(band)) open?.push(band);
    else series.push([band]);
  }
  return series.flatMap((all) => {
    const [first, last, role] = [all[0], all.at(-1), all.length > 1 ? roleOf(all) : null];
    if (first === undefined || last === undefined || role === null) return all;
    return [{ ...first, role, toMs: last.toMs, lastTerm: last.lastTerm }];
  });
}
