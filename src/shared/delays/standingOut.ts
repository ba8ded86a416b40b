import { shareOf, type Frequency } from './pingRanking';

/** An upper bound on the chance that a given number of like samples stand out from the others. */
const BY_CHANCE = 0.005;

/**
 * Returns the samples in which an event is more frequent than chance explains, narrowed until none of them stands out
 * from the rest. Returns all samples if they are alike.
 *
 * The test is on the likelihood ratio, which bounds the tail even for few events (Chernoff). The bound is multiplied by
 * the number of ways to pick so many samples, since the worst of many like samples always looks bad.
 *
 * @param matters whether the difference between the samples that stand out and the others is large enough to count
 */
export function standingOut<Sample>(
  samples: readonly Sample[],
  frequencyIn: (sample: Sample) => Frequency,
  matters: (some: readonly Sample[], others: readonly Sample[]) => boolean,
): readonly Sample[] {
  const ranked = samples
    .map((sample) => ({ sample, ...frequencyIn(sample) }))
    .sort((a, b) => shareOf(b) - shareOf(a));
  const all = ranked.reduce(sum, { count: 0, of: 0 });
  let best = { size: 0, evidence: -Math.log(BY_CHANCE) };
  let top: Frequency = { count: 0, of: 0 };
  let logWays = 0;
  for (const [at, one] of ranked.slice(0, -1).entries()) {
    top = sum(top, one);
    logWays += Math.log((ranked.length - at) / (at + 1));
    const rest = { count: all.count - top.count, of: all.of - top.of };
    const evidence = logLikelihood(top) + logLikelihood(rest) - logLikelihood(all) - logWays;
    if (evidence > best.evidence) best = { size: at + 1, evidence };
  }
  const sorted = ranked.map(({ sample }) => sample);
  const some = sorted.slice(0, best.size);
  return best.size > 0 && matters(some, sorted.slice(best.size))
    ? standingOut(some, frequencyIn, matters)
    : samples;
}

function sum(a: Frequency, b: Frequency): Frequency {
  return { count: a.count + b.count, of: a.of + b.of };
}

function logLikelihood({ count, of }: Frequency): number {
  const term = (times: number): number => (times === 0 ? 0 : times * Math.log(times / of));
  return term(count) + term(of - count);
}
