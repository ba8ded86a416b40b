// @module-tag slow
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { AdviceRequest } from '../../../src/shared/predict/advice';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import {
  inputsOf,
  type EnvironmentForm,
  FIRST_ENVIRONMENT,
} from '../../../src/renderer/state/advisor/environment';
import { useAdvisorStore } from '../../../src/renderer/state/advisor/advisorStore';
import { medianOf } from '../../../src/shared/delays/delayTail';
import { checkedBy } from '../../../src/renderer/state/advisor/liveCheck';
import type { Measurement } from '../../../src/renderer/state/measurement/measurement';
import type { Environment } from '../../../src/shared/experiment/environment';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { isAssumedHeartbeat } from '../../../src/shared/predict/adviceFigures';
import { fakeAdvice } from '../fakeAdvice';
import { choose, click, oneWindow, settle, type, type OpenWindow } from '../support';

const { start } = oneWindow();
let open: OpenWindow;
beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  open = await start({ screen: 'runs', settings: { latency: { kind: 'fixed', ms: 15 } } });
  await open.pass(500);
  useAdvisorStore().system = 'own';
  useAdvisorStore().form = FIRST_ENVIRONMENT;
  useAdvisorStore().statedGoals = ['p99DowntimeMs', 'splitVotes'];
});
afterEach(() => {
  vi.useRealTimers();
});

const environmentOf = (form: EnvironmentForm) => inputsOf(form).environment;
const questions = (): AdviceRequest[] =>
  open.lab.calls.filter(({ name }) => name === 'advise').map(({ argument }) => argument as AdviceRequest);

async function openAdvisor(): Promise<void> {
  await click(open.button('Advisor'));
  await settle();
}

async function measure(): Promise<void> {
  await click(open.button('Test'));
  await click(open.button('Measure 100 crashes'));
}

/** Live asks for predictions in the background. */
const commands = ({ lab }: OpenWindow) => lab.calls.filter(({ name }) => !/^(predict|forecast)/.test(name));

describe('an action on outdated advice', () => {
  const disk = () => open.lab.cluster?.settings.persist;

  it.each([
    { action: 'Try it live', take: () => click(open.button('Try it live')) },
    { action: 'Measure', take: measure },
  ])('waits for the advice on the new inputs: $action', async ({ take }) => {
    await openAdvisor();
    await type(open.field('Durable write, median'), '9');
    await take();
    expect(questions().at(-1)?.environment.persist).toMatchObject(disk()!);
    expect(medianOf(disk()!)).toBe(9);
  });

  it('is not taken while a field is invalid', async () => {
    await openAdvisor();
    await type(open.field('Durable write, median'), 'slow');
    await click(open.button('Try it live'));
    expect(open.text()).toContain('“slow” is not valid for “Durable write, median”');
    expect(commands(open).filter(({ name }) => name === 'retune')).toEqual([]);
  });

  it('is dropped if the user stops the advice', async () => {
    await openAdvisor();
    open.lab.adviceWaits = true;
    await type(open.field('Durable write, median'), '9');
    await click(open.button('Try it live'));
    expect(open.text()).toContain('Waiting for the advice…');
    await click(open.button('Stop'));
    expect(open.text()).not.toContain('Waiting for the advice…');
    expect(disk()).toBeUndefined();
  });
});

describe('the advisor screen', () => {
  it('shows a recommendation immediately, with each goal’s limit and verdict', async () => {
    await openAdvisor();
    expect(questions()).toHaveLength(1);
    expect(open.text()).toMatch(/Recommended 200–400 ms, heartbeat 50 ms/);
    expect(open.text()).toMatch(
      /Downtime p99 ?340 ms met limit 500 ms · 95% CI 300–320 ms · all inputs assumed/,
    );
    expect(open.text()).toMatch(/Split votes ?0.18% met limit 1.0% · 95% CI [\d.–]+% · all inputs assumed/);
    expect(open.text()).not.toContain('Checked');
    expect(open.text()).toMatch(/Spurious elections[^·]* met limit 1 per day/);
  });

  it('sets no goal for downtime or split votes, and compares with the range that is entered', async () => {
    const advisor = useAdvisorStore();
    advisor.reset();
    advisor.inputs = { ...advisor.inputs, system: 'own' };
    await openAdvisor();
    expect([open.field('Downtime, p99').value, open.field('Split votes').value]).toEqual(['', '']);
    expect(open.text()).not.toMatch(/limit (500 ms|1\.0%)/);
    await type(open.field('Current minimum timeout'), '400');
    vi.advanceTimersByTime(400);
    await settle();
    expect(questions().at(-1)).toMatchObject({
      statedGoals: [],
      current: { minMs: 400, maxMs: 800, heartbeatMs: 75 },
    });
  });

  it('marks the heartbeat as assumed until it is entered', async () => {
    const advisor = useAdvisorStore();
    advisor.reset();
    advisor.inputs = { ...advisor.inputs, system: 'own', followsLive: false };
    await openAdvisor();
    const enter = async (field, text) => {
      await type(open.field(field), text);
      vi.advanceTimersByTime(400);
      await settle();
    };
    const isAssumed = () => isAssumedHeartbeat(questions().at(-1)!, 75);
    await enter('Current maximum timeout', '400');
    expect(isAssumed()).toBe(true);
    await enter('Current heartbeat', '50');
    await enter('Current heartbeat', '75');
    expect(isAssumed()).toBe(false);
  });

  it('waits for a running measurement to end, unless the user asks for advice now', async () => {
    await open.press('m');
    await open.pass(300);
    await openAdvisor();
    expect(questions()).toHaveLength(0);
    expect(open.text()).toContain('simulating would disturb it');
    await click(open.button('Stop'));
    await open.pass(500);
    expect(questions()).toHaveLength(1);
  });

  it('requests new advice shortly after the form changes, using the latest values', async () => {
    await openAdvisor();
    await type(open.field('Downtime, p99'), '250');
    await type(open.field('Split votes'), '5');
    expect(questions()).toHaveLength(1);
    vi.advanceTimersByTime(400);
    await settle();
    expect(questions()).toHaveLength(2);
    expect(questions()[1]?.goal).toMatchObject({ p99DowntimeMs: 250, splitVotes: 0.05 });
  });

  it('states the range before its check is done, and can be stopped', async () => {
    open.lab.adviceWaits = true;
    await openAdvisor();
    expect(open.text()).toMatch(/Half the split votes\. Checking…/);
    await click(open.button('Stop'));
    expect(open.text()).toMatch(/no advice for these inputs yet/);
    open.lab.adviceWaits = false;
    await click(open.button('Recalculate'));
    expect(open.text()).toMatch(/Recommended/);
  });

  it('reports when no setting meets all goals', async () => {
    await openAdvisor();
    await type(open.field('Downtime, p99'), '20');
    vi.advanceTimersByTime(400);
    await settle();
    expect(open.text()).toMatch(/No setting meets all goals here\. ?Nearest 50–70 ms/);
    expect(open.text()).toMatch(/missed/);
  });

  it('retunes the live cluster to the recommendation, with the environment’s delay and loss, and shows it', async () => {
    await openAdvisor();
    await click(open.button('Three zones'));
    vi.advanceTimersByTime(400);
    await settle();
    await click(open.button('Try it live'));
    const change = open.lab.calls.find(({ name }) => name === 'retune')?.argument;
    expect(change).toMatchObject({
      electionTimeoutMinMs: 200,
      electionTimeoutMaxMs: 400,
      heartbeatMs: 50,
      latency: { kind: 'lognormal', medianMs: 0.75 },
      loss: 0.0001,
    });
    expect(open.button('Live').getAttribute('aria-current')).toBe('page');
  });

  it('starts a cluster of the right size if the live one differs, and measures 100 crashes', async () => {
    await openAdvisor();
    await type(open.field('Nodes'), '3');
    vi.advanceTimersByTime(400);
    await settle();
    await measure();
    const names = commands(open).map(({ name }) => name);
    expect(names.slice(-2)).toEqual(['startCluster', 'measure']);
    expect(commands(open).at(-1)?.argument).toMatchObject({ trials: 100 });
  });

  it('refuses to measure while a node is down, and explains why', async () => {
    await openAdvisor();
    open.lab.cluster!.crash(5);
    await open.pass(99);
    await measure();
    expect(open.lab.calls.map(({ name }) => name)).not.toContain('measure');
    expect(useAdvisorStore().uncheckable).toBe(
      'The check needs all nodes running and configured identically. Currently: E down.',
    );
  });

  it('measures crashes as the advice assumes them: with the environment’s durable writes and without clients', async () => {
    open.lab.cluster!.retune({ clientLoadPerSecond: 50 });
    await open.pass(99);
    await openAdvisor();
    await measure();
    expect(open.lab.cluster!.settings.clientLoadPerSecond).toBe(0);
    const { persist } = questions()[0]!.environment;
    expect(persist).toMatchObject({ kind: 'lognormal', medianMs: 1 });
    expect(open.lab.cluster!.settings.persist).toEqual(persist);
    expect(commands(open).at(-1)?.argument).toMatchObject({ trials: 100 });
  });

  it('does not use crashes with other write times or with clients for its check', () => {
    const { timing, request } = fakeAdvice({
      goal: { p99DowntimeMs: 500, spuriousPerDay: 1, splitVotes: 0.01, heartbeatsPerSecond: null },
      environment: environmentOf(FIRST_ENVIRONMENT),
      seed: 1,
    });
    const { nodes, latency, loss, persist } = request.environment;
    const run = (cluster: Partial<ClusterSettings>, environment: Partial<Environment>) =>
      ({
        experiment: experimentSchema.parse({
          cluster: { ...DEFAULT_SETTINGS, ...timing, nodes, latency, loss, ...cluster },
          environment,
        }),
      }) as Measurement;
    const same = run({}, { persist });
    expect(checkedBy({ timing, request }, [same])).toBe(same);
    const others = [
      run({}, {}),
      run({ clientLoadPerSecond: 20 }, { persist }),
      run({ loss: 0.5 }, { persist }),
    ];
    expect(checkedBy({ timing, request }, others)).toBeNull();
  });

  it('compares real crashes with the goals, during and after the measurement', async () => {
    await openAdvisor();
    expect(open.text()).not.toContain('real crashes');
    await measure();
    await open.pass(9000);
    await openAdvisor();
    expect(open.text()).toMatch(/\d+ of 100 real crashes so far ?Downtime p99 ?n\/a ?unclear/);
    await click(open.button('Stop'));
    await open.pass(99);
    expect(open.text()).toMatch(/\d+ real crashes ?Downtime p99/);
    await type(open.field('Nodes'), '3');
    vi.advanceTimersByTime(400);
    await settle();
    expect(open.text()).not.toContain('real crashes');
  });

  it('neither measures nor navigates away if the cluster rejects the recommendation', async () => {
    await openAdvisor();
    vi.spyOn(open.lab, 'retune').mockRejectedValue(new Error('A link refuses.'));
    await measure();
    expect(open.text()).toContain('A link refuses.');
    expect(open.lab.calls.some(({ name }) => name === 'measure')).toBe(false);
    expect(open.button('Advisor').getAttribute('aria-current')).toBe('page');
  });

  it('leaves the Measure options unchanged', async () => {
    await click(open.button('Live'));
    await click(open.button('Measurement options'));
    await choose('Until', 'number of trials');
    await type(open.field('Trials'), '7');
    await open.press('Escape');
    await openAdvisor();
    await measure();
    await open.pass(99);
    await click(open.button('Stop'));
    await open.pass(99);
    await open.press('m');
    const measured = open.lab.calls.filter(({ name }) => name === 'measure').map(({ argument }) => argument);
    expect(measured).toMatchObject([{ trials: 100 }, { trials: 7 }]);
  });

  it('cancels an unfinished chart before it measures, and draws it afterwards', async () => {
    vi.spyOn(open.lab, 'adviseTradeOff').mockReturnValueOnce(new Promise(() => undefined));
    const stopped = vi.spyOn(open.lab, 'stopAdvising');
    await openAdvisor();
    await measure();
    expect(stopped).toHaveBeenCalledTimes(1);
    await open.pass(99);
    await click(open.button('Stop'));
    await open.pass(99);
    await openAdvisor();
    expect(open.text()).toContain('recommended, 200–400 ms');
  });

  it('shows the verdict before its chart, and keeps the verdict if the chart is stopped or fails', async () => {
    const chart = () =>
      document.querySelector('[aria-label="Trade-off"] [role="img"]')?.getAttribute('aria-label');
    const traded = vi.spyOn(open.lab, 'adviseTradeOff').mockReturnValueOnce(new Promise(() => undefined));
    await openAdvisor();
    expect(open.text()).toMatch(/Recommended 200–400 ms.*Simulating other timeouts…/);
    await click(open.button('Stop'));
    traded.mockRejectedValueOnce(new Error('The worker died.'));
    await click(open.button('Recalculate'));
    expect(open.text()).toMatch(/Recommended 200–400 ms.*The worker died/);
    await click(open.button('Recalculate'));
    expect(chart()).toMatch(/Current: 150–300 ms.*Recommended: 200–400 ms, .* p99 downtime: 340 ms/);
    expect(open.text()).not.toContain('Recalculate');
  });
});

describe('the environment form', () => {
  it('halves round trips, and describes delays by their median and p99', () => {
    const environment = environmentOf({
      ...FIRST_ENVIRONMENT,
      roundTripMs: 2,
      roundTripP99Ms: 8,
      lossPercent: 1,
    });
    expect(environment.latency).toEqual({ kind: 'lognormal', medianMs: 1, sigma: 0.5959 });
    expect(environment.loss).toBe(0.01);
    expect(environmentOf({ ...FIRST_ENVIRONMENT, roundTripP99Ms: 1 }).latency).toEqual({
      kind: 'fixed',
      ms: 0.5,
    });
  });
});
