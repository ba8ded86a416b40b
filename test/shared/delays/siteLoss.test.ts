import { expect, test } from 'vitest';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { safestSites, siteLosses, siteLossWarning } from '../../../src/shared/delays/siteLoss';

const cluster = (sites: string, nodes = sites.split('+').length) => ({
  nodes,
  places: parsePlaces(`${sites}@10`),
});

test('each site has its nodes and the number of nodes that may fail after it', () => {
  expect(siteLosses(cluster('a+b+c', 5))).toEqual([
    { site: 'a', nodes: [1, 4], spareNodes: 0 },
    { site: 'b', nodes: [2, 5], spareNodes: 0 },
    { site: 'c', nodes: [3], spareNodes: 1 },
  ]);
});

test('a cluster without sites, or one that survives the loss of each, gets no warning', () => {
  expect(siteLossWarning({ nodes: 5 })).toBeNull();
  expect(siteLossWarning(cluster('a+a+b+b+c'))).toBeNull();
});

test.each([
  ['a+a+b', /site a loses the majority: 1 of 3 nodes would remain, and 2 .* 3 sites, with at most 1 node /],
  [
    'a+a+b+b',
    /site a or b loses the majority: 2 of 4 nodes would remain, and 3 .* 5 nodes in at least 3 sites/,
  ],
  ['a+b+b+b+c', /site b loses the majority: 2 of 5 .* 3 sites, with at most 2 nodes /],
  ['a+b', /site a or b loses the majority: 1 of 2 .* 3 nodes in at least 3 sites/],
])('the warning for %s names the sites that hold too many nodes', (sites, warning) => {
  expect(siteLossWarning(cluster(sites))).toMatch(warning);
});

test.each([
  ['us-east+us-east+london+frankfurt', 1, ['london']],
  ['us-east+us-east+singapore+london', 1, ['london']],
  ['us-east+london+frankfurt', 2, ['london', 'frankfurt']],
  ['us-east+us-east+london', 2, ['london', 'us-east']],
])('%s gets %i more in %j: the smallest site, and then the nearest', (text, added, sites) => {
  expect(safestSites(parsePlaces(text), text.split('+').length, added)).toEqual(sites);
});
