import { expect, it } from 'vitest';
import { delayInShort, delayInWords } from '../../../src/shared/delays/delayWords';
import { parseDistribution } from '../../../src/shared/delays/distribution';
import { conditionsInWords } from '../../../src/shared/cluster/linkConditions';

it.each([
  ['15', '15 ms'],
  ['uniform:30:40', 'uniform 30–40 ms'],
  ['normal:5:1', 'normal 5 ± 1 ms'],
  ['lognormal:5:0.5', 'lognormal with median 5 ms and σ 0.5'],
  ['lognormal:1.1725:0.5175', 'lognormal with median 1.17 ms and σ 0.52'],
  ['uniform:0.12345:1234.4', 'uniform 0.123–1234 ms'],
  ['exponential:2.5', 'exponential with mean 2.5 ms'],
  ['empirical:0.25', '1 sample with median 0.25 ms'],
  ['empirical:3/1.2345/0.2/9', '4 samples with median 1.23 ms'],
  ['15+1%:uniform:100:200', '15 ms with 1% uniform 100–200 ms'],
])('the delay %s reads "%s"', (typed, words) => {
  expect(delayInWords(parseDistribution(typed))).toBe(words);
});

it.each([
  ['15', '15 ms'],
  ['uniform:30:40', '30–40 ms'],
  ['normal:5:1', 'mean 5 ms'],
  ['lognormal:5:0.5', 'median 5 ms'],
  ['lognormal:1.1725:0.5', 'median 1.17 ms'],
  ['empirical:3/1.2345/0.2/9', 'median 1.23 ms'],
  ['15+1%:uniform:100:200', '15 ms, spikes'],
])('the delay %s is "%s" in a narrow column', (typed, words) => {
  expect(delayInShort(parseDistribution(typed))).toBe(words);
});

it('a link’s description lists only the conditions set on that link', () => {
  expect(conditionsInWords({ loss: 0.125, delay: { kind: 'fixed', ms: 40 } })).toBe(
    'loss 12.5%, latency 40 ms',
  );
  expect(conditionsInWords({ duplicate: 0.05 })).toBe('duplicates 5%');
});
