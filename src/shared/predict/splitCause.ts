import { inMs as ms } from '../cluster/noElection';
import { oneWayMsOf, type Remark } from '../cluster/remarks';
import type { ClusterSettings } from '../cluster/settings';
import { medianOf } from '../delays/delayTail';
import { decidingLink } from '../delays/places';
import type { CauseName } from './causes';

/** Range width, in one-way delays, above which split votes are too rare to appear in a hundred crashes. */
const RANGE_SHOWS_NO_SPLITS_IN_DELAYS = 200;

/**
 * Says whether the disk or the network splits the votes. Null if the network does and is not fast, as users expect.
 *
 * @param causes the inputs without which most split votes vanish
 * @param roundTripMs see `remarksOn`
 */
export function splitCauseRemark(
  s: ClusterSettings,
  causes: readonly CauseName[],
  roundTripMs: number | null,
): Remark | null {
  const note = (brief: string, text: string): Remark => ({ level: 'note', brief, text });
  const oneWayMs = oneWayMsOf(s, roundTripMs);
  if (causes.includes('disk')) {
    const disk = s.persist ? 'disk' : 'assumed disk';
    return causes.includes('network')
      ? note(
          'Disk and network both split votes.',
          `Most split votes would remain without either the ${disk}’s writes or the network’s delays, and vanish only without both.`,
        )
      : note(
          s.persist ? 'The disk decides the split votes.' : 'The assumed disk decides.',
          `Most split votes would vanish without the wait for the ${disk}, which matters more than the latency of ${ms(oneWayMs)}.`,
        );
  }
  const widthInDelays = (s.electionTimeoutMaxMs - s.electionTimeoutMinMs) / oneWayMs;
  if (widthInDelays < RANGE_SHOWS_NO_SPLITS_IN_DELAYS) return null;
  return note(
    'This latency splits few votes.',
    medianOf(decidingLink(s)) > 0
      ? 'The range is over 200 × the latency: latency alone causes few split votes.'
      : `Loopback takes about ${ms(oneWayMs)}: the network alone causes almost no split votes. Add latency or narrow the range.`,
  );
}
