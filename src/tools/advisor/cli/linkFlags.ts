import { LabError } from '../../../shared/basics/errors';
import { whyNoTail } from '../../../shared/delays/delayTail';
import { LONGEST_DELAY_MS, parseDistribution } from '../../../shared/delays/distribution';
import { withJitter } from '../../../shared/delays/jitter';
import type { LinkedServers } from '../../../shared/delays/places';
import { ASSUMED_ROUND_TRIP_MS, oneWay, type DelayInput } from '../../../shared/predict/adviceInputs';
import { isBareFile } from '../../../shared/sweep/namedFiles';
import {
  describeDefault,
  grouped,
  milliseconds,
  type Flag,
  type Values,
} from '../../../terminal/commandLine/flag';
import type { CLUSTER_FLAGS } from '../../../terminal/flags/cluster';
import type { GivenText } from '../../../terminal/flags/delay';
import { requireJitterFits } from '../../../terminal/flags/jitter';
import { note } from '../../../terminal/io/output';

const DELAYS = { min: 0, max: LONGEST_DELAY_MS };

function roundTripFlag(about: string): Flag<number | undefined> {
  const plain = milliseconds(DELAYS, about);
  const read: typeof plain.read = (texts, name) => {
    const path = texts.map((text) => text.replace(/^empirical:/, '')).find(isBareFile);
    if (path === undefined) return plain.read(texts, name);
    throw new LabError(
      'bad-argument',
      `${name} takes a number of milliseconds. For a file, write --latency empirical:${path}`,
    );
  };
  return { ...plain, read };
}

/** The flags that set the delay of the links as a round trip, in place of `--latency`. */
export const ROUND_TRIP_FLAGS = grouped('Network', {
  roundTrip: roundTripFlag(
    'Median round trip between servers (with --places, within a site), ms, in place of --latency',
  ),
  roundTripP99: describeDefault(
    'twice the median',
    roundTripFlag(
      '99th percentile of the round trip, ms. Links between sites get the same excess over their median',
    ),
  ),
});

type LinkValues = Values<
  typeof ROUND_TRIP_FLAGS & Pick<typeof CLUSTER_FLAGS, 'latency' | 'jitter' | 'places'>
>;

/** Returns a delay flag's value with the facts of its file, if it has one. */
export function delayInputOf(given: GivenText | undefined): DelayInput | undefined {
  return given && (given.files[0] ?? { delay: parseDistribution(given.text) });
}

/** @throws LabError `bad-argument` if the flags contradict each other */
export function latencyOf({ latency, roundTrip, roundTripP99, jitter }: LinkValues): DelayInput | undefined {
  if (roundTrip === undefined && roundTripP99 === undefined) return delayInputOf(latency);
  if (latency !== undefined) {
    throw new LabError(
      'bad-argument',
      '--latency (one way) and --round-trip both set the delay: use only one. For a tail, add --round-trip-p99 to --round-trip.',
    );
  }
  if (roundTripP99 === undefined) {
    return jitter === undefined
      ? { delay: oneWay(roundTrip), assumedPart: 'tail' }
      : { delay: oneWay(roundTrip, roundTrip) };
  }
  if (jitter !== undefined)
    throw new LabError('bad-argument', '--jitter and --round-trip-p99 both set the spread: use only one.');
  return {
    delay: oneWay(roundTrip, roundTripP99),
    assumedPart: roundTrip === undefined ? 'median' : undefined,
  };
}

export function noteUnusedP99({ roundTrip = ASSUMED_ROUND_TRIP_MS, roundTripP99 }: LinkValues): void {
  const reason = roundTripP99 === undefined ? null : whyNoTail(roundTrip, roundTripP99);
  if (reason !== null) note(`--round-trip-p99 has no effect: ${reason}.`);
}

/** Applies `--jitter`. @throws LabError `bad-argument` if no link can take it */
export function jittered<T extends LinkedServers>(
  links: T,
  { jitter, latency, roundTrip, places }: LinkValues,
): T {
  if (jitter === undefined) return links;
  if ((latency ?? roundTrip ?? places) === undefined)
    throw new LabError(
      'bad-argument',
      '--jitter varies a constant latency: add --latency, --round-trip or --places.',
    );
  requireJitterFits([links], jitter);
  return withJitter(links, jitter);
}
