import { asClause, duration, inSeries, perDay, plural, predictedPerDay } from '../../../shared/basics/format';
import { MS_PER_DAY } from '../../../shared/basics/quantity';
import { otherStallsInWords, lengthsInWords, timeInWords } from '../../../shared/diagnosis/words';
import { NO_LOST_HEARTBEAT, spuriousWithSource } from '../../../shared/predict/adviceFigures';
import { ASSUMED_ROUND_TRIP_MS } from '../../../shared/predict/adviceInputs';
import { sourceOf } from '../../../shared/predict/evidence';
import { SYSTEMS } from '../../../shared/systems';
import type { Answer, Situation } from './askAdvisor';
import { ofKind, type StallElection } from './stallElections';

/** Returns notes on the logged stalls, including why some stall-caused elections do not count as prevented. */
export function stallNotes(
  { findings, stalls, configuration }: Situation,
  prevented: readonly number[],
): string[] {
  const counted = new Set(prevented);
  const { name, needs } = SYSTEMS[findings.system];
  const said = (kind: StallElection['kind'], words: (lengths: () => string) => string) => {
    const group = ofKind(stalls, kind).filter(({ place }) => !counted.has(place));
    const lengths = () => lengthsInWords(group.flatMap(({ election }) => election.stall?.ms ?? []));
    return group.length > 0 && `${plural(group.length, 'election')} ${words(lengths)}`;
  };
  const limit =
    needs === null
      ? `The built-in timeouts of ${name} survive only ${duration(stalls.longestPauseMs, 'rough')}, ${NO_LOST_HEARTBEAT}`
      : 'That is too long for any reasonable timeout';
  const doubt =
    configuration.source === 'assumed'
      ? `the default timeouts survive ${NO_LOST_HEARTBEAT}. Either yours are shorter, or the stall was longer than logged`
      : `the current timeouts survive ${NO_LOST_HEARTBEAT}. The stall was probably longer than logged`;
  const { changedAtMs } = findings.settings;
  const others = otherStallsInWords(findings);
  return [
    said('too-long', (lengths) => `followed a stall of ${lengths()}. ${limit}.`),
    said(
      'unexplained',
      (lengths) => `followed a stall of ${lengths()}, which ${doubt}, so no timeout is certain to help.`,
    ),
    said(
      'unknown-length',
      () => 'followed a stall whose exact length the logs do not show, so no timeout is certain to help.',
    ),
    stalls.otherPausesMs.length > 0 &&
      findings.stalls.length === 0 &&
      'A leader stops timing a gap in contact when it steps down. The advice covers twice the logged length, and no timeout outlasts a long outage.',
    said(
      'earlier',
      () => `happened under shorter timeouts. The current ones survive such a stall ${NO_LOST_HEARTBEAT}.`,
    ),
    changedAtMs !== undefined &&
      `The settings changed at ${timeInWords(changedAtMs)}. Earlier elections happened under different settings.`,
    others !== null &&
      `The logs ${stalls.all.length > 0 ? 'also ' : ''}show ${others}. Requests wait for such stalls at any timeout.`,
  ].filter((note) => note !== false);
}

/** @param isCovered whether the advised setting outlasts every logged stall */
export function adviceNotes(
  { advice, hasMeasurements, overruled }: Answer,
  isChanged: boolean,
  isCovered: boolean,
): string[] {
  const { evidence } = advice.request;
  const notes: string[] = [];
  if (overruled !== null) {
    notes.push(
      `No reasonable timeout keeps elections under one per day with the measured delays and rates. The advisor says: ${asClause(overruled.headline)}.`,
    );
  }
  if (!isChanged)
    return hasMeasurements && evidence?.syncs !== undefined ? [...notes, ...advice.warnings] : notes;
  if (hasMeasurements) {
    const { observed } = evidence ?? {};
    const [from, to] = [advice.present.point.outlook.spurious, advice.advised.point.outlook.spurious];
    const now =
      observed?.forMs !== undefined && observed.perDay === from.perDay
        ? `${perDay(observed.perDay)} now, ${observed.forMs < MS_PER_DAY ? 'extrapolated from' : 'over'} ${duration(observed.forMs, 'coarse')}`
        : `now ${spuriousWithSource(from, observed)}`;
    // Quote the rates only if the current one exceeds the goal; otherwise the logged stalls motivate the change.
    if (from.perDay > advice.request.goal.spuriousPerDay)
      notes.push(
        `Elections against a live leader: ${now}. After the change: ${predictedPerDay(to.perDay)}${isCovered ? '' : ', once the longest stalls are fixed'}.`,
      );
    notes.push(...advice.warnings);
  } else if (overruled === null) {
    notes.push('These logs give no daily rate, and the next stall may be longer.');
  }
  const assumed = [
    ...(sourceOf(evidence, 'latency') === 'assumed' ? [`a round trip of ${ASSUMED_ROUND_TRIP_MS} ms`] : []),
    ...(sourceOf(evidence, 'persist') === 'assumed' ? ['fast disks on the other members'] : []),
  ];
  const basis = assumed.length === 0 ? '' : `, assuming ${inSeries(assumed)}`;
  return [...notes, ...advice.guidance, `The cost of a crash is the median of simulated crashes${basis}.`];
}
