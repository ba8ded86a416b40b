import { percentTick, rangeInWords, threeDigits, type RangeMs } from '../basics/format';
import { USUAL_JITTER } from '../delays/jitter';
import { splitVotesInWords } from './predictedRate';
import type { OtherRate, RateCaveats } from './rateCaveats';

export const JITTER = `±${percentTick(USUAL_JITTER)} of jitter`;

/** Formats the caveats for the terminal and reports. */
export function caveatsInWords({ withJitter, onOwnTicks }: RateCaveats, range: RangeMs): string[] {
  const splits = (rate: OtherRate): string =>
    `${rangeInWords(range)} is predicted to split ${splitVotesInWords(rate)} of elections`;
  const sentences: string[] = [];
  if (withJitter !== undefined) {
    const flag =
      withJitter.jitterMs === null ? 'see --jitter' : `--jitter ${threeDigits(withJitter.jitterMs)}`;
    sentences.push(`A constant latency is the best case: with ${JITTER} (${flag}), ${splits(withJitter)}.`);
  }
  if (onOwnTicks !== undefined) {
    const apart = onOwnTicks === null ? 'they can split far fewer votes' : splits(onOwnTicks);
    sentences.push(
      `All servers tick together here. With separate ticks, as on separate hosts (--timer-phase own), ${apart}.`,
    );
  }
  return sentences;
}

/** Formats the caveat on jitter for one line of the window. */
export function jitterInShort({ withJitter }: RateCaveats): string | null {
  return withJitter === undefined ? null : `With ${JITTER}: ${splitVotesInWords(withJitter)} (predicted).`;
}
