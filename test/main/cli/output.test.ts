import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import { summarise } from '../../../src/lab/trial/summary';
import { computePrediction } from '../../../src/lab/predict/computePrediction';
import { agreementOfRun, type Predict } from '../../../src/lab/predict/runAgreement';
import { SafetyOfRun } from '../../../src/lab/processes/runSafety';
import { agreementAsJson } from '../../../src/main/cli/printed/agreement';
import { headLine } from '../../../src/main/cli/printed/library';
import { ProgressDisplay } from '../../../src/terminal/io/progress';
import { summaryAsJson, summaryAsText } from '../../../src/terminal/io/runSummary';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { trialRecord } from '../../service/trialRecord';

const EXPERIMENT = experimentSchema.parse({ trials: 10 });
const TRIALS = Array.from({ length: 10 }, (_, i) => ({
  ...trialRecord(i),
  downtimeMs: 200 + i,
  splitTerms: i === 0 ? 1 : 0,
  clean: i !== 1,
}));
const SUMMARY = summarise(TRIALS, '/runs/one');

describe('an untrusted name', () => {
  it('reaches the terminal without its escape sequences', () => {
    const line = headLine(
      { name: '\u001b[31mred\u001b]0;x\u0007', tags: ['\u001b[2J'], pinned: false, note: '' },
      [],
    );
    expect(stripVTControlCharacters(line)).toBe(line.replaceAll(/\u001b\[\d+m/g, ''));
    expect(line).toContain('[31mred ]0;x');
  });
});

describe('the summary', () => {
  it('as JSON also has no split-vote rate for trials that need no election', () => {
    const steady = TRIALS.map((trial) => ({ ...trial, kind: 'steady' as const }));
    expect(summaryAsJson(summarise(steady, null))).toMatchObject({
      trials: 10,
      splitVoteRate: { value: null, low: 0, high: 1 },
      firstTermSplitRate: { value: null, low: 0, high: 1 },
    });
  });

  it('as JSON has exactly the expected keys', () => {
    const json = summaryAsJson(SUMMARY);
    expect(json).toEqual({
      trials: 10,
      clean: 9,
      splitVoteRate: { value: 0.1, low: expect.any(Number) as number, high: expect.any(Number) as number },
      firstTermSplitRate: { value: 0, low: 0, high: expect.any(Number) as number },
      downtimeMs: {
        min: 200,
        p50: expect.any(Number) as number,
        p90: expect.any(Number) as number,
        // Of ten trials, these would be another name for the maximum.
        p95: null,
        p99: null,
        max: 209,
        mean: 204.5,
      },
      termsUsed: { mean: 1, max: 1 },
      failedTerms: { split: 1, preempted: 0, refused: 0, noQuorum: 0, lost: 0 },
      runFolder: '/runs/one',
    });
  });

  it('shows the offered load next to the achieved throughput', () => {
    const cluster = { ...EXPERIMENT.cluster, clientLoadPerSecond: 5000 };
    const clients = {
      downtimeMs: SUMMARY.downtimeMs,
      acknowledged: 31_204,
      commandsPerSecond: 3120.4,
      commitP50Ms: 1,
      commitP99Ms: 2,
    };
    const text = summaryAsText(
      { ...SUMMARY, clients },
      experimentSchema.parse({ kind: 'workload', cluster }),
    );
    expect(stripVTControlCharacters(text)).toMatch(
      /Throughput +3120 per second\n +offered +5000 per second\n +acknowledged +31.204\n/,
    );
  });

  it('lists the rejoin metrics under the names that sweeps use', () => {
    const rejoins = summarise([{ ...trialRecord(0), termInflation: 3, leaderDeposed: true }], null);
    const text = stripVTControlCharacters(
      summaryAsText(rejoins, experimentSchema.parse({ kind: 'rejoin-after-partition' })),
    );
    expect(text).toMatch(/Term inflation +3\.00\n +at most +3\n +with a higher term +100% \(/);
    expect(text).toMatch(/Leaders deposed +100% +95% CI 20\.7–100% · 1 of 1/);
    expect(text).not.toContain('commands per second');
  });

  it('reports how many attempts at trials were restarted, if any', () => {
    const of = (startedOver: number | null) =>
      summarise([{ ...trialRecord(0), startedOver }, trialRecord(1)], null);
    expect(stripVTControlCharacters(summaryAsText(of(3), EXPERIMENT))).toContain(
      '3 trial attempts were invalidated, for example by an early election or a suspended machine, and retried.',
    );
    expect(summaryAsJson(of(3))).toMatchObject({ startedOver: 3 });
    for (const none of [of(0), of(null)]) {
      expect(summaryAsText(none, EXPERIMENT)).not.toContain('retried');
      expect(summaryAsJson(none)).not.toHaveProperty('startedOver');
    }
  });

  it('as text never shows a rate without its interval and count', () => {
    const text = stripVTControlCharacters(summaryAsText(SUMMARY, EXPERIMENT));
    expect(text).toMatch(/Split-vote rate +10\.0% +95% CI 1\.8–40\.4% · 1 of 10/);
    expect(text).toMatch(/First-term split rate +0% +95% CI 0–27\.8% · 0 of 10/);
    expect(text).toContain('1 of 10 trials were contaminated by a late timer, write, message or fault.');
    expect(text).toContain('Saved to /runs/one');
  });

  it('opens with a safety violation, and with the heading if there was none', () => {
    const firstLine = (texts: string[]) => {
      const violations = texts.map((text) => ({ property: 'electionSafety', text, trace: '' }));
      const safety = { ...new SafetyOfRun().result, violations };
      return stripVTControlCharacters(summaryAsText({ ...SUMMARY, safety }, EXPERIMENT))
        .trim()
        .split('\n')[0];
    };
    expect(firstLine(['A and B both became leader of term 2', 'another'])).toBe(
      'Safety violated: A and B both became leader of term 2 (and 1 more violation).',
    );
    expect(firstLine([])).toMatch(/^10 leader crashes/);
  });

  it('names the servers and the load it was measured under', () => {
    const cluster = { ...EXPERIMENT.cluster, nodes: 1, clientLoadPerSecond: 50 };
    const steady = experimentSchema.parse({ kind: 'steady', observeMs: 1000, cluster });
    const text = stripVTControlCharacters(summaryAsText(SUMMARY, steady));
    expect(text).toMatch(/ 1 node · .* · load 50\/s · /);
  });

  it('has no split-vote rate for trials that need no election, and explains why', () => {
    for (const kind of ['steady', 'workload', 'rejoin-after-partition'] as const) {
      const cluster = { ...EXPERIMENT.cluster, clientLoadPerSecond: 50 };
      const text = stripVTControlCharacters(
        summaryAsText(SUMMARY, experimentSchema.parse({ kind, cluster })),
      );
      expect(text).toMatch(
        /Split-vote rate +n\/a +There is no split-vote rate: .* do not force an election\./,
      );
      expect(text).not.toContain('First-term split rate');
    }
  });

  it('shows n/a for unknown values, never 0', () => {
    const text = stripVTControlCharacters(summaryAsText(summarise([], null), EXPERIMENT));
    expect(text).toMatch(/Split-vote rate +n\/a/);
    expect(text).toMatch(/all 0 +n\/a/);
    expect(text).toContain('Terms used              mean n/a · max n/a');
  });
});

describe('the summary beside the prediction', () => {
  const withoutHurry: Predict = (request, running) =>
    computePrediction({ ...request, elections: 2000 }, running, Infinity);
  const run = { experiment: EXPERIMENT, trials: TRIALS, summary: SUMMARY };

  it('shows the predicted numbers under the measured ones, with the verdicts', async () => {
    const agreement = await agreementOfRun(run, withoutHurry);
    const text = stripVTControlCharacters(summaryAsText(SUMMARY, EXPERIMENT, agreement));
    expect(text).toMatch(/Split-vote rate +10\.0% +95% .* · 1 of 10 · predicted 0\.05%\n/);
    expect(text).toMatch(/ {2}predicted +1\d\d\.\d( +[12]\d\d\.\d){3} +1\d\d\.\d\n/);
    expect(text).toContain('Compared with the model  2000 simulated elections with the machine’s delays\n');
    expect(text).toMatch(/Downtime, clean 9 +differs, slower than the model: /);
    expect(text).toMatch(/Split votes, all 10 +too few trials to tell \(n = 10\)/);
    expect(text).toContain('For this machine, use the measured figures.');
    expect(text.indexOf('Saved to')).toBeGreaterThan(text.indexOf('Split votes, all'));
  });

  it('says if the prediction simulates less than the load', async () => {
    const agreement = await agreementOfRun(run, withoutHurry);
    const loaded = { ...EXPERIMENT, cluster: { ...EXPERIMENT.cluster, clientLoadPerSecond: 1500 } };
    expect(summaryAsText(SUMMARY, loaded, agreement)).toContain('200 commands per second in place of 1500/s');
    expect(summaryAsText(SUMMARY, EXPERIMENT, agreement)).not.toContain('in place of');
  });

  it('warns that clean trials are a biased sample only where they beat the model', async () => {
    const slower = (await agreementOfRun(run, withoutHurry))!;
    const faster = { ...slower, clean: { ...slower.clean, direction: 'faster' as const } };
    const warns = (agreement: typeof slower) =>
      summaryAsText(SUMMARY, EXPERIMENT, agreement).includes('contaminated more often');
    expect([slower, faster, { ...faster, all: faster.clean }].map(warns)).toEqual([false, true, false]);
  });

  it('as JSON has verdicts, distances and differences', async () => {
    const json = agreementAsJson((await agreementOfRun(run, withoutHurry))!, run.experiment);
    expect(json).toMatchObject({
      machine: { roundTripMs: null, persistMs: null },
      predicted: { elections: 2000, downtimeMs: { p50: expect.any(Number) as number } },
      clean: { trials: 9, downtime: { verdict: 'differs', ks: { limit: expect.any(Number) as number } } },
      all: { trials: 10, splitVotes: { verdict: 'too-few', difference: { tolerance: 0.01 } } },
      advice: expect.stringContaining('use the measured figures') as string,
    });
  });
});

describe('progress', () => {
  const at = (done: number) => ({
    runId: 'r',
    state: 'running' as const,
    experiment: EXPERIMENT,
    done,
    total: 100,
    elapsedMs: done * 250,
    remainingMs: (100 - done) * 250,
    summary: SUMMARY,
    newTrials: [],
    problem: null,
  });

  it('in a pipe is a few plain lines', () => {
    const lines: string[] = [];
    const display = new ProgressDisplay({ write: (text) => lines.push(text) });
    for (let done = 0; done <= 100; done += 1) display.show(at(done));
    display.end();
    expect(lines).toHaveLength(10);
    expect(lines[3]).toBe('40/100 · 4.0 trials/s · 15 s left · split votes 10.0% (1.8–40.4%)\n');
  });

  it('in a pipe continues when an estimated total rises after it was reached', () => {
    const lines: string[] = [];
    const display = new ProgressDisplay({ write: (text) => lines.push(text) });
    for (const [done, total] of [
      [100, 100],
      [101, 150],
      [150, 150],
    ] as const)
      display.show({ ...at(100), done, total });
    expect(lines.map((line) => line.split(' ')[0])).toEqual(['100/100', '150/150']);
  });

  it('on a terminal is one line that fits, and leaves nothing behind', () => {
    const written: string[] = [];
    const display = new ProgressDisplay({ isTTY: true, columns: 60, write: (text) => written.push(text) });
    display.show(at(50));
    display.end();
    expect(written[0]).toMatch(/^\r\S+2K ████████████░░░░░░░░░░░░ {2}50\/100/);
    expect(written[0]!.length).toBeLessThanOrEqual(60 + '\r\x1b[2K'.length);
    expect(written.join('')).not.toContain('\n');
    expect(written[1]).toBe('\r\x1b[2K');
  });
});
