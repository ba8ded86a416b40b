import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { computePrediction } from '../../../src/lab/predict/computePrediction';
import { SafetyOfRun } from '../../../src/lab/processes/runSafety';
import { html } from '../../../src/shared/report/markup';
import { runReportPage } from '../../../src/lab/report/runPage';
import { runReportOf, type RunReport } from '../../../src/lab/report/runReport';
import { agreementOfRun } from '../../../src/lab/predict/runAgreement';
import { experimentFileOf } from '../../../src/lab/runs/runFiles';
import { summarise } from '../../../src/lab/trial/summary';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { titleOfRun } from '../../../src/shared/results/runs/title';
import type { TrialRecord } from '../../../src/shared/results/trialRecord';
import { requireWellFormed } from '../../markup';
import { CAPPED, trialWith } from '../trial/trials';
import { SETTINGS_NOT_IN_RECORDS } from '../../../src/lab/runs/settingColumns';
import { usualSettings } from '../../../src/shared/systems/measured';
import { SYSTEMS } from '../../../src/shared/systems';

/** 200 trials of which ten split their votes, five are contaminated and one is capped. */
const TRIALS: readonly TrialRecord[] = Array.from({ length: 200 }, (_, trial) =>
  trialWith({
    trial,
    downtimeMs: 150 + trial,
    splitTerms: trial % 20 === 3 ? 1 : 0,
    firstTermSplit: trial % 20 === 3,
    termsUsed: trial % 20 === 3 ? 2 : 1,
    clean: trial % 40 !== 7,
    ...(trial === 100 ? CAPPED : {}),
  }),
);

async function reportOf(
  given: object = {},
  trials: readonly TrialRecord[] = TRIALS,
  imported: RunReport['imported'] = null,
): Promise<RunReport> {
  const experiment = experimentSchema.parse({
    trials: 200,
    cluster: { ...experimentSchema.parse({}).cluster, latency: { kind: 'fixed', ms: 15 } },
    ...given,
  });
  const file = experimentFileOf(
    '2026-11-21T07-56-12Z-run',
    new Date('2026-11-21T07:56:12Z'),
    experiment,
    '0.1.0',
  );
  const summary = summarise(trials, '/home/ada/runs/x');
  const few = (...[request, running]: Parameters<typeof computePrediction>) =>
    computePrediction({ ...request, elections: Math.min(request.elections, 200) }, running, Infinity);
  return runReportOf(
    { ...file, unknownSettings: imported === null ? [] : SETTINGS_NOT_IN_RECORDS },
    { name: titleOfRun(experiment), tags: [], note: '', damage: null, trials, summary, imported },
    {
      theory: { splitProbability: 0.052, assumptions: ['equal logs', 'no loss'] },
      agreement: await agreementOfRun({ experiment, trials, summary }, few),
    },
  );
}

const pageOf = async (...given: Parameters<typeof reportOf>) => runReportPage(await reportOf(...given));
const wordsOf = (page: string) =>
  page.replaceAll(/<style>[^<]*<\/style>|<[^>]*>/g, ' ').replaceAll(/\s+/g, ' ');

describe('the report of a run', () => {
  it('states a safety violation before any figure', async () => {
    const report = await reportOf();
    const violations = [{ property: 'oneVote', text: 'B voted for A and for C in term 4', trace: '' }];
    const summary = { ...report.summary, safety: { ...new SafetyOfRun().result, violations } };
    const [, body] = runReportPage({ ...report, summary }).split('</header>');
    expect(wordsOf(body).trim()).toMatch(/^Safety violated: B voted for A and for C in term 4\./);
  });

  it('lists per-node and per-link conditions, and notes that predictions ignore them', async () => {
    const conditions = {
      nodeTimeouts: [{ node: 3, range: { minMs: 50, maxMs: 60 } }],
      links: [{ from: 2, to: 3, cut: true }],
      down: [5],
    };
    const words = wordsOf(await pageOf({ conditions }));
    expect(words).toContain(
      'Not compared with a prediction, because the model does not cover these conditions: B→C cut.',
    );
    for (const row of ['Per-node timeouts C 50–60 ms', 'Per-link conditions B→C cut', 'Down E down'])
      expect(words).toContain(row);
  });

  it('shows the run’s name, tags and note, and titles an unnamed run by its settings', async () => {
    const report = await reportOf();
    const note = 'Before <the> upgrade.\nRepeated on Monday.';
    const page = runReportPage({ ...report, name: 'Three zones', tags: ['wan', 'prod'], note });
    expect(page).toContain('<title>Three zones · Raft Lab</title>');
    expect(wordsOf(page)).toContain('wan · prod');
    expect(page).toContain('Before &lt;the&gt; upgrade.\nRepeated on Monday.');
    expect(wordsOf(runReportPage(report))).toContain('Leader crash, 5 nodes, 150–300 ms, latency 15 ms');
  });

  it('says how its predicted split-vote rates differ', async () => {
    const report = await reportOf();
    const { agreement } = report;
    const withRates = (alone, withMachine) => ({
      ...agreement,
      predicted: { ...agreement.predicted, splitVoteRate: alone },
      all: { ...agreement.all, splitVoteRate: { ...agreement.all.splitVoteRate, predicted: withMachine } },
    });
    const words = wordsOf(runReportPage({ ...report, agreement: withRates(0.059, 0.064) }));
    expect(words).toContain('The predicted 5.9% is for the settings alone. The model’s 6.4% here');
    expect(words).toMatch(/per term, 5\.2%\..* from a formula .* The predicted 5\.9% comes from simulating/);
    expect(runReportPage({ ...report, agreement: withRates(0.059, 0.059) })).not.toContain('settings alone');
  });

  it('names the network in its first lines, also if it has a name', async () => {
    const [header] = runReportPage({ ...(await reportOf()), name: 'Rack 4' }).split('</header>');
    expect(wordsOf(header)).toContain('5 nodes, 150–300 ms, latency 15 ms, write with fsync, PreVote off');
  });

  it('states how many trial attempts were retried', async () => {
    const trials = TRIALS.map((trial) => ({ ...trial, startedOver: trial.trial === 3 ? 2 : 0 }));
    expect(wordsOf(await pageOf({}, trials))).toContain('2 trial attempts were invalidated');
    expect(wordsOf(await pageOf())).not.toContain('invalidated');
  });

  it('leads with the rate, its n and interval, and the downtime, beside the predictions', async () => {
    const words = wordsOf(await pageOf());
    expect(words).toMatch(/Split-vote rate 5\.0% 95% CI 2\.7–9\.6% · 10 of 200, 1 unknown · predicted \d/);
    expect(words).toMatch(/Median downtime 250 ms 95% CI 235–265 ms · predicted \d/);
    expect(words).toContain(
      'A split vote occurred in 10 of 200 leader crashes, and the outcome of 1 is unknown.',
    );
    expect(words.indexOf('Split-vote rate')).toBeLessThan(words.indexOf('Settings'));
  });

  it('is well-formed, loads no resources and runs no scripts', async () => {
    const page = await pageOf();
    requireWellFormed(page);
    expect(page).not.toMatch(/<script|<img|<link|<iframe|\son\w+=|\sstyle=|javascript:|url\(|@import/i);
    expect(page.match(/https?:\/\/[^"]+/g)?.every((url) => url === 'http://www.w3.org/2000/svg')).toBe(true);
  });

  it('has a content security policy that allows only its own style', async () => {
    const page = await pageOf();
    const style = /<style>([^]*?)<\/style>/.exec(page)![1]!;
    const digest = createHash('sha256').update(style).digest('base64');
    expect(page).toContain(
      `content="default-src &#39;none&#39;; style-src &#39;sha256-${digest}&#39;; base-uri &#39;none&#39;; form-action &#39;none&#39;"`,
    );
  });

  it('shows figures and tables with captions', async () => {
    const page = await pageOf();
    expect(page.match(/<figcaption>/g)).toHaveLength(4);
    expect(page.match(/<svg xmlns/g)).toHaveLength(4);
    expect(page.match(/<caption>/g)).toHaveLength(2);
  });

  it('lists all requested settings, including a simulation’s clocks and network', async () => {
    const environment = {
      timerQuantumMs: 4,
      timerPhase: 'own',
      clockDriftPpm: 20_000,
      lossBursts: { meanGapMs: 1000, meanLengthMs: 20, loss: 0.5 },
      extraEntries: [3, 1],
    };
    const words = wordsOf(await pageOf({ engine: 'simulation', environment }));
    for (const row of [
      'Timer tick 4 ms Interval between ticks. Timers fire only on a tick',
      'Timer phase own',
      'Clock drift 20000 ppm',
      'Loss bursts 20 ms long, 1000 ms apart, 50% lost',
      'Unequal logs 3, 1',
    ])
      expect(words).toContain(row);
  });

  it('defines clean trials, counts them and gives their results', async () => {
    const words = wordsOf(await pageOf());
    expect(words).toContain('late by more than 7.5 ms');
    expect(words).toContain('195 of 200 trials are clean. Nothing was dropped.');
    expect(words).toContain('All trials and clean trials only all 200 clean 195');
  });

  it('notes a capped trial and omits the mean', async () => {
    const words = wordsOf(await pageOf());
    expect(words).toContain('1 of 200 trials reached the time cap');
    expect(words).toMatch(/max mean all 200( [\d.]+){5} n\/a n\/a/);
  });

  it('includes everything needed to repeat it: experiment, command, seed and machine', async () => {
    const page = await pageOf({ seed: 77 });
    const words = wordsOf(page);
    expect(words).toContain('raft-lab run 2026-11-21T07-56-12Z-run-experiment.json');
    expect(words).toMatch(/raft-lab measure --nodes 5 --election-timeout 150-300 .*--seed 77/);
    const json = /<pre>(\{[^]*?)<\/pre>/.exec(page)![1]!.replaceAll('&quot;', '"');
    expect(experimentSchema.parse(JSON.parse(json))).toEqual((await reportOf({ seed: 77 })).file.experiment);
    expect(words).toContain(`Raft Lab, Node.js 0.1.0, ${process.versions.node}`);
  });

  it('names the version that reproduces a simulation’s trials', async () => {
    const words = wordsOf(await pageOf({ engine: 'simulation' }));
    expect(words).toContain('and run it: with Raft Lab 0.1.0, the trials will be byte-for-byte identical.');
  });

  it('claims no setting, machine or repeat command that an imported CSV lacks', async () => {
    const imported = { fileName: 'wide area', runId: '2026-01-02T03-04-05Z-there' };
    for (const engine of ['processes', 'simulation']) {
      const page = await pageOf({ engine, kind: 'leader-partition' }, TRIALS, imported);
      requireWellFormed(page);
      const words = wordsOf(page);
      expect(words).toContain('· 2 January 2026');
      expect(words).toMatch(/Client load n\/a .* Outage n\/a .* Time cap n\/a/);
      expect(words).toContain('does not have all settings');
      expect(words).toContain('Origin Run 2026-01-02T03-04-05Z-there File wide area');
      expect(words).not.toMatch(/byte-for-byte identical|Crashes occur at the same times|CPU/);
    }
  });

  it.each([
    '<script>alert(1)</script>',
    '"><img src=x onerror=alert(1)>',
    "</title></style>' & <b>",
    '${x}&lt;',
  ])('shows the name %j literally, without interpreting it', async (name) => {
    const page = await pageOf({ name });
    requireWellFormed(page);
    expect(page).not.toContain(name);
    expect(page).not.toMatch(/<script|<img|<b>\s*<\/h1>/);
    const heading = /<h1>([^]*?)<\/h1>/.exec(page)![1]!;
    const read = heading
      .replaceAll('&lt;', '<')
      .replaceAll('&gt;', '>')
      .replaceAll('&quot;', '"')
      .replaceAll('&#39;', "'")
      .replaceAll('&amp;', '&');
    expect(read).toBe(name);
  });

  it('states that there are no results if the run has no trials', async () => {
    const page = await pageOf({}, []);
    requireWellFormed(page);
    expect(wordsOf(page)).toContain('This run has no completed trials');
    expect(page).not.toMatch(/NaN|Infinity|undefined/);
  });

  it('gives an upper bound instead of a bare 0% if no vote was split', async () => {
    const trials = TRIALS.map(({ trial }) => trialWith({ trial, splitTerms: 0, firstTermSplit: false }));
    expect(wordsOf(await pageOf({}, trials))).toContain('there was no split vote: the rate is at most 1.9%');
  });

  it('covers spurious elections instead of downtime for a steady run', async () => {
    const trials = TRIALS.map((trial) => ({
      ...trial,
      ...CAPPED,
      outcome: 'observed' as const,
      kind: 'steady' as const,
      observedMs: 10_000,
      spuriousElections: trial.trial % 100 === 0 ? 1 : 0,
      spuriousLateHeartbeat: trial.trial % 100 === 0 ? 1 : 0,
    }));
    const page = await pageOf({ kind: 'steady' }, trials);
    requireWellFormed(page);
    const words = wordsOf(page);
    expect(words).toContain('Spurious-election rate 3.6 per hour');
    expect(words).toContain('The run has 200 steady-state observations.');
    expect(words).toContain('cause: late heartbeat 2');
    expect(page).not.toContain('<h2>Downtime</h2>');
  });

  it('plots a sample of a few hundred trials for a long run, and says so', async () => {
    const many = Array.from({ length: 5000 }, (_, trial) => ({ ...TRIALS[trial % 99]!, trial }));
    const page = await pageOf({ engine: 'simulation', trials: 5000 }, many);
    expect(wordsOf(page)).toContain('1500 of 5000 trials, evenly sampled');
    expect(page.length).toBeLessThan(400_000);
  });
});

it('html escapes interpolated values, including arrays, and omits null', () => {
  const inner = html`<i>${'<'}</i>`;
  expect(html`<p>${['a & b', inner, null, 3]}</p>`.text).toBe('<p>a &amp; b<i>&lt;</i>3</p>');
});

it.each(['etcd', 'nats', 'ovsdb'] as const)(
  'the report of %s makes no claim that holds only for built-in nodes',
  async (system) => {
    const clean = TRIALS.map((trial) => ({ ...trial, clean: true }));
    const page = await pageOf({ system, cluster: usualSettings(system) }, clean);
    expect(page).toContain(`processes of ${SYSTEMS[system].name}`);
    expect(
      /.{20}(\bUDP\b|same (Raft )?core|datagram|No relevant timer|Infinity).{20}/s.exec(page)?.[0],
    ).toBeUndefined();
  },
);

it('the report of an imported run without a system column names no system', async () => {
  const page = await pageOf({}, TRIALS, { fileName: 'old', runId: 'old' });
  expect(page).toContain('(not in the CSV): system, durability');
  expect(page).not.toMatch(/\bUDP\b|same core/);
});
