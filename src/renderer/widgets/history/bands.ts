import { majorityOf, type NodeId } from '../../../shared/basics/ids';
import { count } from '../../basics/format';
import type { Span } from '../../state/cluster/laneState';

/** An `oldLeader` has a successor in a later term. A `minorityLeader` has none yet, but reaches no majority. */
export type BandRole =
  | 'leader'
  | 'oldLeader'
  | 'minorityLeader'
  | 'candidate'
  | 'preCandidate'
  | 'follower'
  | 'learner'
  | 'down'
  | 'paused';

/** One bar of a node's lane. */
export interface Band {
  readonly node: NodeId;
  readonly fromMs: number;
  readonly toMs: number;
  readonly role: BandRole;
  readonly term: number;
  /** Exceeds `term` if the band sums up a series of failed elections. */
  readonly lastTerm: number;
}

/** Number of consecutive terms without a leader from which a node's spans become one band. */
const MANY_TERMS = 4;

/** Turns each node's spans, in time order, into the bands of its lane. */
export function bandsOf(lanes: readonly (readonly Span[])[]): readonly Band[] {
  const reigns = lanes.flat().filter(({ state }) => state === 'leader');
  const led = new Set(reigns.map(({ term }) => term));
  const voters = lanes.filter((spans) => spans.at(-1)?.isLearner !== true);
  return lanes.flatMap((spans) =>
    summedUp(joined(spans.flatMap((span) => partsOf(span, reigns, voters))), led),
  );
}

/** Returns when so many voters had moved on to later terms that no majority was left in `term`, or Infinity. */
function abandonedMs(term: number, voters: readonly (readonly Span[])[]): number {
  const leftMs = voters.flatMap((spans) => spans.find((span) => (span.term ?? 0) > term)?.fromMs ?? []);
  return leftMs.sort((a, b) => a - b)[voters.length - majorityOf(voters.length)] ?? Infinity;
}

function partsOf(
  { node, fromMs, toMs, state, cutOff, isLearner, ...span }: Span,
  reigns: readonly Span[],
  voters: readonly (readonly Span[])[],
): Band[] {
  const term = span.term ?? 0;
  const band = (role: BandRole): Band => ({ node, fromMs, toMs, role, term, lastTerm: term });
  if (state === 'refused') return [band('candidate')];
  if (state === 'follower' || state === 'unknown') return [band(isLearner === true ? 'learner' : 'follower')];
  if (state !== 'leader') return [band(state)];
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
      (last.term === band.term || band.role === 'down');
    if (continues) all[all.length - 1] = { ...last, toMs: band.toMs };
    else all.push(band);
  }
  return all;
}

/** Replaces each long series of failed elections by one band. Nodes in a minority take turns to stand and to vote. */
function summedUp(bands: readonly Band[], led: ReadonlySet<number | null>): Band[] {
  const isUnsettled = ({ role, term }: Band): boolean =>
    role === 'candidate' || role === 'preCandidate' || (role === 'follower' && term > 0 && !led.has(term));
  const series: Band[][] = [];
  for (const band of bands) {
    const open = series.at(-1);
    const last = open?.at(-1);
    if (last?.toMs === band.fromMs && isUnsettled(last) && isUnsettled(band)) open?.push(band);
    else series.push([band]);
  }
  return series.flatMap((all) => {
    const [first, last] = [all[0], all.at(-1)];
    if (first === undefined || last === undefined || new Set(all.map(({ term }) => term)).size < MANY_TERMS)
      return all;
    const role = all.some((band) => band.role === 'candidate') ? 'candidate' : 'follower';
    return [{ ...first, role, toMs: last.toMs, lastTerm: last.term }];
  });
}

export const ROLE_NAMES: Readonly<Record<BandRole, string>> = {
  leader: 'leader',
  oldLeader: 'old leader',
  minorityLeader: 'leader without a majority',
  candidate: 'candidate',
  preCandidate: 'pre-candidate',
  follower: 'follower',
  learner: 'learner',
  down: 'down',
  paused: 'paused',
};

/** Describes a band in full, e.g. "leader, term 3" or "candidate, terms 2–147". */
export function bandWords(band: Band): string {
  return band.role === 'down' ? 'down' : `${ROLE_NAMES[band.role]}, ${termWords(band)}`;
}

/** Returns the possible labels of a band, longest first. */
export function bandLabels(band: Band): readonly string[] {
  const { role } = band;
  const numbers = termNumbers(band);
  if (role === 'down' || role === 'paused') return [role];
  if (role === 'follower') return [termWords(band), numbers];
  const labels = [bandWords(band), `${ROLE_NAMES[role]}, ${numbers}`, numbers];
  return role === 'oldLeader' ? [`old leader, still in ${termWords(band)}`, ...labels] : labels;
}

function termWords(band: Band): string {
  return `${band.term === band.lastTerm ? 'term' : 'terms'} ${termNumbers(band)}`;
}

function termNumbers({ term, lastTerm }: Band): string {
  return term === lastTerm ? count(term) : `${count(term)}–${count(lastTerm)}`;
}
