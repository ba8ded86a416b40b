// @module-tag slow
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { useAdvisorStore } from '../../src/renderer/state/advisor/advisorStore';
import { useDraftStore } from '../../src/renderer/state/experiments/draftStore';
import { useMeasurementStore } from '../../src/renderer/state/measurement/measurementStore';
import { useTuningStore } from '../../src/renderer/state/tuning/tuningStore';
import { useApplying } from '../../src/renderer/state/tuning/useApplying';
import { FIRST_SETTINGS } from '../../src/shared/cluster/settings';
import { windowPreferencesSchema } from '../../src/shared/contract/preferences';
import { delayWithTail } from '../../src/shared/delays/delayTail';
import { withFast, withFlush } from '../../src/shared/experiment/chargedWrites';
import { experimentSchema } from '../../src/shared/experiment/experiment';
import { systemAdvice } from '../../src/tools/advisor/systemAdvice';
import { diagnosisOf, findingsOf as findingsWith, stalled } from '../tools/diagnose/findings';
import { findingsOf } from '../tools/diagnose/incidents';
import { useSmallSamples } from '../tools/advisor/smallSamples';
import { click, oneWindow, settle } from './support';

/** This file checks what the routes between screens say and keep. `everyEntryPoint.mocks.test.ts` compares their figures. */

const { start, opened } = oneWindow();
const fixed = (ms) => ({ kind: 'fixed', ms });
const SLOW = delayWithTail(12, 77);
const STALLS = { perDay: 24, duration: fixed(400) };
const running = () => opened().lab.cluster!.settings;

async function live(change = {}) {
  const open = await start({ settings: { ...FIRST_SETTINGS, ...change } });
  await open.pass(300);
  return open;
}

async function tryLive(environment = {}) {
  useSmallSamples();
  const advisor = useAdvisorStore();
  advisor.system = 'etcd';
  advisor.environment = environment;
  await click(opened().button('Advisor'));
  await opened().pass(500);
  await advisor.tryLive(advisor.advice!.present.setting);
  await opened().pass(300);
}

describe('Try it live', () => {
  it('gives Live the Advisor’s disk, stalls and write rate', async () => {
    await live();
    const stated = { persist: SLOW, stalls: STALLS, writesPerSecond: 900 };
    await tryLive(stated);
    expect(running()).toMatchObject(stated);
  });

  it('names what it assumes and every setting that it replaces, which Undo restores', async () => {
    const own = {
      transport: 'tcp',
      leaseReads: true,
      nodeTimeouts: [{ node: 1, range: { minMs: 100, maxMs: 140 } }],
      persist: fixed(7),
      stalls: STALLS,
      writesPerSecond: 70,
    };
    const { text, button, pass } = await live(own);
    await tryLive();
    const [, replaced] =
      /They replace (.*)\. The disk write of 1 ms \(p99 5\.1\) is the Advisor’s assumption/.exec(text())!;
    for (const words of [/150–300/, /15 ms/, /TCP/, /lease/, /100–140/, /7 ms/, /400 ms/, /70/, /2\/s/])
      expect(replaced).toMatch(words);
    await click(button('Undo'));
    await pass(300);
    expect(running()).toMatchObject({ ...FIRST_SETTINGS, ...own });
  });
});

describe('the Advisor that follows Live', () => {
  it('takes the stated disk, stalls and write rate, and can store them', async () => {
    const stated = {
      persist: { kind: 'uniform', minMs: 2, maxMs: 9 },
      stalls: STALLS,
      writesPerSecond: 70,
    };
    await live(stated);
    const advisor = useAdvisorStore();
    advisor.system = 'etcd';
    advisor.followsLive = false;
    advisor.inputs = windowPreferencesSchema.parse(
      JSON.parse(JSON.stringify({ advisor: advisor.inputs })),
    ).advisor!;
    expect(advisor.request.environment).toMatchObject(stated);
    expect(advisor.request.evidence!.sources).toMatchObject({
      persist: 'entered',
      writeRate: 'entered',
      stalls: 'entered',
      stallRate: 'assumed',
    });
  });
});

it('the Advisor and a new sweep say that they leave out a slow disk on one node', async () => {
  const { lab, pass } = await live();
  await lab.act({ type: 'slowDisk', node: 2, delay: fixed(80) });
  await pass(300);
  for (const { liveRemarks } of [useAdvisorStore(), useDraftStore()])
    expect(liveRemarks).toEqual([expect.stringMatching(/^Live’s faults are left out: .*B.*80 ms/)]);
});

it.each([
  [
    'flushed',
    (run) => withFlush(withFast(run, true), true),
    { fast: true, flush: true },
    'Flush to disk is now on.',
  ],
  ['a process per node', (run) => run, { fast: false, flush: false }, 'Fast mode is now off.'],
])(
  'Apply to the live cluster takes the disk and the method of a run: %s',
  async (_, measured, options, says) => {
    const { text, pass } = await live({ stalls: STALLS });
    const run = experimentSchema.parse({ cluster: FIRST_SETTINGS, environment: { persist: SLOW } });
    await useApplying().applyExperiment(measured(run), 'this run');
    await pass(300);
    expect(running()).toMatchObject({ persist: SLOW, durability: 'fsync', stalls: STALLS });
    expect(useMeasurementStore().options).toMatchObject(options);
    expect(text()).toContain(`the settings of this run. ${says}`);
    await useTuningStore().undo();
    expect(useMeasurementStore().options).toMatchObject({ fast: true, flush: false });
  },
);

it('Open in Advisor asks the diagnosis’s question, with the period of its observation until a rate is typed', async () => {
  await live();
  const read = (name) => readFileSync(`test/fixtures/diagnose/bundles/one-hour/${name}`, 'utf8');
  const logs = Object.fromEntries(['m1.log', 'm2.log', 'm3.log'].map((name) => [name, read(name)]));
  const diagnosis = diagnosisOf(await findingsOf(logs), [{ name: 'ping.txt', text: read('ping.txt') }]);
  const { environment, evidence, pauseMs } = diagnosis.remedy.advice!.request;
  const advisor = useAdvisorStore();
  advisor.adopt(diagnosis);
  await settle();
  expect(evidence!.observed!.forMs).toBeGreaterThan(0);
  expect(advisor.request.environment).toEqual(environment);
  expect(advisor.request.pauseMs).toBe(pauseMs);
  expect(advisor.request.evidence).toEqual({
    ...evidence,
    sources: { ...evidence!.sources, nodes: 'entered' },
  });
  advisor.observe('etcd', 3);
  expect(advisor.request.evidence!.observed).toEqual({ perDay: 3 });
});

it('Open in Advisor keeps the condition, the cause and the count of a single stall, until a stall is typed', async () => {
  await live();
  const advisor = useAdvisorStore();
  advisor.adopt(diagnosisOf(findingsWith([stalled(3000)])));
  await settle();
  expect(windowPreferencesSchema.parse({ advisor: advisor.inputs }).advisor).toEqual(advisor.inputs);
  const { headline, why } = systemAdvice(advisor.request);
  expect(headline).toMatch(/^Fix the disk first, and raise the timeouts only if stalls recur: .* 5000 ms/);
  expect(why.join(' ')).toMatch(/The logs show 1 slow disk sync .*, and 1 election after a stall/);
  advisor.statePause('etcd', 3000);
  expect(systemAdvice(advisor.request).headline).toMatch(/^Raise the timeouts/);
});
