import { expect, it } from 'vitest';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { withSiteLinks } from '../../../src/shared/predict/adviceLinks';
import { STABILITY_INPUTS } from '../../../src/shared/predict/evidence';
import { basisOf, nodesInWords } from '../../../src/shared/predict/inputSources';
import { delay, requestFor } from '../../tools/advisor/requests';

it.each([
  ['a+b+c@empirical:20/21', 'measured latency'],
  ['a+b+c@20', 'entered latency'],
  ['us-east+london+india', 'all inputs assumed'],
  ['a+a+b@empirical:20/21', 'measured latency between sites; assumed latency within a site'],
  [
    'us-east+london+india@london:india=99',
    'entered latency between some sites; assumed latency between some sites',
  ],
])('the basis of the latency in %s is "%s"', (places, basis) => {
  const { environment, evidence } = requestFor('etcd');
  const linked = withSiteLinks({
    environment: { ...environment, places: parsePlaces(places) },
    evidence: evidence!,
  });
  expect(basisOf(linked, ['latency'])).toBe(basis);
});

it('a figure that ignores a measured disk does not call all inputs assumed', () => {
  expect(basisOf(requestFor('consul', { persist: delay('empirical:1/2') }), STABILITY_INPUTS)).toBe(
    'assumed latency, loss, stall length and stall rate',
  );
});

it('a node count is marked as assumed unless it was given', () => {
  expect(nodesInWords(requestFor('etcd'))).toBe('3 nodes (assumed)');
  expect(nodesInWords(requestFor('etcd', { hasNodeCount: true }))).toBe('3 nodes');
});
