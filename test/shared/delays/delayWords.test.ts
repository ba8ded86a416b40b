import { expect, it } from 'vitest';
import { delayInDetail, delayInShort, delayInWords } from '../../../src/shared/delays/delayWords';
import { parseDistribution } from '../../../src/shared/delays/distribution';
import { conditionsInWords } from '../../../src/shared/cluster/linkConditions';

it.each([
  ['15', '15 ms'],
  ['uniform:30:40', 'uniform 30–40 ms'],
  ['normal:5:1', 'normal 5 ± 1 ms'],
  ['lognormal:5:0.5', '5 ms (p99 16)'],
  ['lognormal:1.1725:0.5175', '1.17 ms (p99 3.91)'],
  ['uniform:0.12345:1234.4', 'uniform 0.123–1234 ms'],
  ['exponential:2.5', 'exponential with mean 2.5 ms'],
  ['empirical:0.25', '1 sample with median 0.25 ms (p99 0.25)'],
  ['empirical:3/1.2345/0.2/9', '4 samples with median 1.23 ms (p99 9)'],
  ['15+1%:uniform:100:200', '15 ms with 1% uniform 100–200 ms'],
])('the delay %s reads "%s"', (typed, words) => {
  expect(delayInWords(parseDistribution(typed))).toBe(words);
});

it.each([
  ['15', '15 ms'],
  ['uniform:30:40', '30–40 ms'],
  ['normal:5:1', '5 ms (p99 7.33)'],
  ['lognormal:5:0.5', '5 ms (p99 16)'],
  ['lognormal:1.1725:0.5', '1.17 ms (p99 3.75)'],
  ['empirical:3/1.2345/0.2/9', '1.23 ms (p99 9)'],
  ['15+1%:uniform:100:200', '15 ms with 1% of 100–200 ms'],
])('the delay %s is "%s" in a name', (typed, words) => {
  expect(delayInShort(parseDistribution(typed))).toBe(words);
});

it('only the details of a delay give its σ', () => {
  expect(delayInDetail(parseDistribution('lognormal:4:0.866'))).toBe('4 ms (p99 30), lognormal with σ 0.87');
});

it('a link’s description lists only the conditions set on that link', () => {
  expect(conditionsInWords({ loss: 0.125, delay: { kind: 'fixed', ms: 40 } })).toBe(
    'loss 12.5%, latency 40 ms',
  );
  expect(conditionsInWords({ duplicate: 0.05 })).toBe('duplicates 5%');
});
