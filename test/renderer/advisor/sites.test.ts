// @module-tag slow
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { useAdvisorStore } from '../../../src/renderer/state/advisor/advisorStore';
import { useSmallSamples } from '../../tools/advisor/smallSamples';
import { p99Of } from '../../../src/shared/delays/delayTail';
import { roundTripOf } from '../../../src/shared/delays/places';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { click, oneWindow, settle, type, type OpenWindow } from '../support';

const { start } = oneWindow();
let open: OpenWindow;
beforeEach(async () => {
  useSmallSamples();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  open = await start({ screen: 'runs' });
  await open.pass(500);
  const advisor = useAdvisorStore();
  advisor.system = 'etcd';
  advisor.environment = { places: parsePlaces('a+b+c@107') };
  await click(open.button('Advisor'));
  await settle();
});
afterEach(() => {
  vi.useRealTimers();
});

/** A round trip of 1 ms, with a p99 of 21 ms. */
const WITH_TAIL = 'lognormal:0.5:1.3087';

const p99BetweenSites = (): number =>
  p99Of(roundTripOf(useAdvisorStore().request.environment.places!, 'a', 'b')!);

describe('the advisor screen with sites', () => {
  it('passes on the spread of an entered latency, but not that of an assumed one', async () => {
    expect(p99BetweenSites()).toBe(107);
    await click(open.button(/^Sites: /));
    await click(open.button('Apply'));
    expect(p99BetweenSites()).toBe(107);
    await type(open.field('Latency within a site'), WITH_TAIL);
    expect(p99BetweenSites()).toBeCloseTo(127, 1);
  });

  it('gives the live cluster the links that the advice assumed', async () => {
    await type(open.field('Latency within a site'), WITH_TAIL);
    vi.advanceTimersByTime(400);
    await settle();
    const { places } = useAdvisorStore().advice!.request.environment;
    await click(open.button('Try it live'));
    expect(p99Of(roundTripOf(places!, 'a', 'b')!)).toBeCloseTo(127, 1);
    expect(open.lab.calls.find(({ name }) => name === 'retune')?.argument).toMatchObject({ places });
  });
});
