// @module-tag slow
import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { chooseRange } from '../../../src/lab/predict/recommendRange';
import { stabilityOf } from '../../../src/lab/predict/stability';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { mostJitterMs, withJitter } from '../../../src/shared/delays/jitter';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { REGIONS } from '../../../src/shared/delays/regions';
import { siteLosses } from '../../../src/shared/delays/siteLoss';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { withTimeouts } from '../../../src/shared/pools/setup';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';

const RUNS = Number(process.env['RAFT_LAB_SEEDS'] ?? 12);
const LAYOUTS = readFileSync('test/fixtures/sites/clusters.txt', 'utf8').trim().split('\n');

function clusterAt(sites, { jitterMs = 0, preVote = true, checkQuorum = true } = {}) {
  const places = parsePlaces(sites);
  const latency = { kind: 'fixed', ms: 0.3 };
  const constant = { ...DEFAULT_SETTINGS, nodes: places.sites.length, places, latency, preVote, checkQuorum };
  return withJitter(constant, Math.min(jitterMs, mostJitterMs(constant)));
}

const recommendedFor = (cluster) =>
  withTimeouts(cluster, chooseRange(clusterQuestion(cluster, null)).recommended);

/** Runs the Raft core without each site that leaves a majority, and returns the sites without which no leader lasts. */
function fatalSites(cluster, seed = 1) {
  const losses = siteLosses(cluster).filter(({ spareNodes }) => spareNodes >= 0);
  expect(losses).not.toEqual([]);
  return losses.flatMap(({ site, nodes: down }) => {
    const experiment = experimentSchema.parse({
      kind: 'steady',
      engine: 'simulation',
      trials: 10,
      seed,
      cluster,
      conditions: { down },
      environment: { persist: { kind: 'fixed', ms: 1 } },
    });
    try {
      const trials = Array.from(simulateTrials({ experiment }), ({ trial }) => trial);
      return trials.some(({ spuriousElections }) => spuriousElections !== 0) ? site : [];
    } catch (error) {
      return `${site}: ${error.message}`;
    }
  });
}

it('the usual minimum loses its leader without London, which the simulation and the rule both find', () => {
  const cluster = withTimeouts(clusterAt(LAYOUTS[0]), { minMs: 150, maxMs: 600, heartbeatMs: 75 });
  expect(fatalSites(cluster)).toContainEqual(expect.stringMatching(/^london/));
  expect(stabilityOf(cluster)).toMatchObject({ risk: 'unstable', hardship: { site: 'london' } });
});

it.each(LAYOUTS)('the recommended range for %s keeps a leader after the loss of any site', (sites) => {
  expect(fatalSites(recommendedFor(clusterAt(sites)))).toEqual([]);
});

const layouts = fc
  .uniqueArray(fc.constantFrom(...REGIONS.map(({ site }) => site)), { minLength: 3, maxLength: 5 })
  .chain((sites) =>
    fc.array(fc.constantFrom(...sites), { maxLength: 7 - sites.length }).map((more) => [...sites, ...more]),
  );
const options = fc.record({
  jitterMs: fc.constantFrom(0, 1, 5, 20),
  preVote: fc.boolean(),
  checkQuorum: fc.constantFrom(true, true, false),
});

it('for random sites, jitter and options, the recommended range is stable and keeps a leader without any site', () => {
  fc.assert(
    fc.property(layouts, options, fc.integer({ min: 1, max: 1000 }), (sites, given, seed) => {
      const cluster = recommendedFor(clusterAt(sites.join('+'), given));
      expect(stabilityOf(cluster).risk).toBeNull();
      expect(fatalSites(cluster, seed)).toEqual([]);
    }),
    { seed: 1, numRuns: RUNS, endOnFailure: true },
  );
});
