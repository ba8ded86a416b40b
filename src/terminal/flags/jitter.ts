import { LabError } from '../../shared/basics/errors';
import { LONGEST_DELAY_MS } from '../../shared/delays/distribution';
import { mostJitterMs, whyNoJitter } from '../../shared/delays/jitter';
import type { LinkedServers } from '../../shared/delays/places';
import { describeDefault, milliseconds, type Flag } from '../commandLine/flag';

export const JITTER_FLAG: Flag<number | undefined> = {
  ...describeDefault(
    '0',
    milliseconds(
      { min: 0, max: LONGEST_DELAY_MS },
      'Let each constant link vary by ± this much one way, also between sites: with --latency 15, 3 means uniform:12:18',
    ),
  ),
  group: 'Network',
};

/** @throws LabError `bad-argument` if no link of any of these clusters can take the jitter */
export function requireJitterFits(clusters: readonly LinkedServers[], jitterMs: number): void {
  const [longest] = clusters.toSorted((a, b) => mostJitterMs(b) - mostJitterMs(a));
  const why = longest === undefined ? null : whyNoJitter(longest, jitterMs);
  if (why !== null) throw new LabError('bad-argument', `--jitter: ${why}.`);
}
