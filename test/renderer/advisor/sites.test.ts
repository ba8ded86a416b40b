// @module-tag slow
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { useAdvisorStore } from '../../../src/renderer/state/advisor/advisorStore';
import { FIRST_ENVIRONMENT } from '../../../src/renderer/state/advisor/environment';
import { p99Of } from '../../../src/shared/delays/delayTail';
import { roundTripOf } from '../../../src/shared/delays/places';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { click, oneWindow, settle, type, type OpenWindow } from '../support';

const { start } = oneWindow();
let open: OpenWindow;
beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  open = await start({ screen: 'runs' });
  await open.pass(500);
  const advisor = useAdvisorStore();
  advisor.system = 'own';
  advisor.form = { ...FIRST_ENVIRONMENT, places: parsePlaces('a+b+c@107') };
  await click(open.button('Advisor'));
  await settle();
});
afterEach(() => {
  vi.useRealTimers();
});

const p99BetweenSites = (): number =>
  p99Of(roundTripOf(useAdvisorStore().request.environment.places!, 'a', 'b')!);

describe('the advisor screen with sites', () => {
  it('passes on an entered p99, but not that of a preset', async () => {
    expect(p99BetweenSites()).toBe(107);
    await type(open.field('Round trip, median'), '1');
    expect(p99BetweenSites()).toBe(107);
    await type(open.field('Round trip, p99'), '21');
    expect(p99BetweenSites()).toBeCloseTo(127, 1);
    await type(open.field('Round trip, median'), '11');
    expect(p99BetweenSites()).toBeCloseTo(117, 1);
  });

  it('gives the live cluster the links that the advice assumed', async () => {
    await type(open.field('Round trip, p99'), '21');
    vi.advanceTimersByTime(400);
    await settle();
    const { places } = useAdvisorStore().advice!.request.environment;
    await click(open.button('Try it live'));
    expect(p99Of(roundTripOf(places!, 'a', 'b')!)).toBeCloseTo(127, 1);
    expect(open.lab.calls.find(({ name }) => name === 'retune')?.argument).toMatchObject({ places });
  });

  it('says that a p99 below the median has no effect', async () => {
    expect(open.text()).not.toContain('has no effect');
    await type(open.field('Round trip, p99'), '5');
    await type(open.field('Round trip, median'), '140');
    expect(open.text()).toContain('The p99 round trip has no effect');
  });
});
