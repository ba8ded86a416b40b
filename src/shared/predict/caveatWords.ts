import { byAudience, flagHint } from '../basics/audience';
import { percentTick, predictedPerDay, rangeInWords, threeDigits, type RangeMs } from '../basics/format';
import { loadInWords } from '../cluster/load';
import type { CommonSettings } from '../cluster/settings';
import type { WantedCluster } from '../cluster/wantedCluster';
import { USUAL_JITTER } from '../delays/jitter';
import { asSimulated } from './description';
import { splitVotesInWords } from './predictedRate';
import type { OtherRate, RateCaveats, RunCaveats } from './rateCaveats';
import { instabilityInWords } from './stability';

export const JITTER = `±${percentTick(USUAL_JITTER)} of jitter`;

/** Formats the caveats as sentences. */
export function caveatsInWords({ withJitter, onOwnTicks }: RateCaveats, range: RangeMs): string[] {
  const splits = (rate: OtherRate): string =>
    `${rangeInWords(range)} is predicted to split ${splitVotesInWords(rate)} of elections`;
  const sentences: string[] = [];
  if (withJitter !== undefined) {
    const ms = withJitter.jitterMs === null ? null : threeDigits(withJitter.jitterMs);
    const how = byAudience(
      ms === null
        ? { terminal: 'see --jitter', window: 'see Jitter' }
        : { terminal: `--jitter ${ms}`, window: `Jitter: ±${ms} ms` },
    );
    sentences.push(`A constant latency is the best case: with ${JITTER} (${how}), ${splits(withJitter)}.`);
  }
  if (onOwnTicks !== undefined) {
    const apart = onOwnTicks === null ? 'they can split far fewer votes' : splits(onOwnTicks);
    sentences.push(
      `All servers tick together here. With separate ticks, as on separate hosts${flagHint('--timer-phase own')}, ${apart}.`,
    );
  }
  return sentences;
}

/** Says what an experiment's stalls and write rate mean for its range, or returns null if it states neither. */
export function judgedInWords(caveats: RunCaveats, range: RangeMs): string | null {
  const { keepsLeader, calculatedSpuriousPerDay: perDay = null } = caveats;
  if (keepsLeader === undefined) return null;
  const rate = perDay === null ? '' : ` Spurious elections on a usual day: ${predictedPerDay(perDay)}.`;
  const verdict = keepsLeader ? 'is predicted to keep a stable leader' : instabilityInWords([caveats]);
  return `With the stated stalls and write rate, ${rangeInWords(range)} ${verdict}.${rate}`;
}

/** Says which load a prediction simulates in place of a higher one or of closed-loop clients; null for any other. */
export function cappedLoadInWords(cluster: CommonSettings & Pick<WantedCluster, 'system'>): string | null {
  const { clientLoadPerSecond } = asSimulated(cluster);
  if (cluster.system !== undefined || clientLoadPerSecond === cluster.clientLoadPerSecond) return null;
  return `The prediction simulates ${clientLoadPerSecond} commands per second in place of ${loadInWords(cluster)}.`;
}

/** Formats the caveat on jitter for one line of the window. */
export function jitterInShort({ withJitter }: RateCaveats): string | null {
  return withJitter === undefined ? null : `With ${JITTER}: ${splitVotesInWords(withJitter)} (predicted).`;
}
