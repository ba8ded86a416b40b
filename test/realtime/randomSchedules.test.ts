import { expect, it } from 'vitest';
import { seededRandom } from '../../src/node/random';
import { serverIds } from '../../src/shared/basics/ids';
import type { FaultSchedule } from '../../src/shared/experiment/faultSchedule';
import { drawFault } from '../processes/randomFaults';
import { seeds } from '../seeds';
import { at, CHANGE_MS, onBothEngines } from './bothEngines';

/** Bursts of faults a few ms apart, with a membership change between them. A keeps running, and so keeps leading. */
function drawSchedule(seed: number, nodes: number): FaultSchedule {
  const random = seededRandom(seed);
  const types = [
    'crash',
    'restart',
    'restart',
    'pause',
    'resume',
    'isolate',
    'rejoin',
    'mend',
    'slowDisk',
  ] as const;
  const followers = serverIds(nodes).slice(1);
  const burst = (fromMs: number, count: number): FaultSchedule =>
    Array.from({ length: count }, (_, nth) =>
      at(fromMs + 5 * nth, drawFault(random, nth === 3 ? ['cut', 'partition', 'heal'] : types, followers)),
    );
  return [
    ...burst(0, 4),
    at(CHANGE_MS, drawFault(random, ['remove'], followers)),
    ...burst(2 * CHANGE_MS, 8),
  ];
}

it.each(seeds(3))('the random schedule of seed %i has the same outcome on both engines', async (seed) => {
  const nodes = 3 + (seed % 3);
  const timeline = drawSchedule(seed, nodes);
  const { real, simulated } = await onBothEngines({ nodes, timeline });
  const lasting = ({ skipped, endsServing, endsLed }: (typeof real)[number]) => ({
    skipped,
    endsServing,
    endsLed,
  });
  expect(real).toHaveLength(1);
  expect(real.map(lasting), JSON.stringify(timeline)).toEqual(simulated.map(lasting));
});
