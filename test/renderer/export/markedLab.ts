import { FIRST_SETTINGS, type ClusterSettings } from '../../../src/shared/cluster/settings';
import { medianOf } from '../../../src/shared/delays/delayTail';
import { stabilityOf } from '../../../src/lab/predict/choice/stability';
import { describeCluster } from '../../../src/shared/predict/description';
import { fakeRecommendation } from '../fakeAdvice';
import { FakeComparison } from '../fakeComparison';
import { FakeLab, fakePrediction } from '../fakeLab';
import { storedRun } from '../subject/storedRun';

/** A number that only these settings have. Every median and pause of a `MarkedLab` is the mark of its settings. */
export const markOf = ({ nodes, latency, electionTimeoutMaxMs }: ClusterSettings) =>
  electionTimeoutMaxMs + medianOf(latency) + nodes / 10;

const STABLE = stabilityOf(describeCluster(FIRST_SETTINGS));

function predict(request) {
  const prediction = fakePrediction({ ...request, elections: Math.min(request.elections, 100) }, true);
  if (prediction.simulated !== null) prediction.simulated.summary.downtimeMs.p50 = markOf(request.settings);
  return prediction;
}

function recommend({ settings }) {
  const usual = fakeRecommendation({ settings });
  const p50DowntimeMs = markOf({ ...settings, electionTimeoutMaxMs: usual.recommended.maxMs });
  const outlook = { ...usual.recommended.outlook, p50DowntimeMs };
  return Promise.resolve({ ...usual, recommended: { ...usual.recommended, outlook } });
}

/** A lab without simulations, whose figures show which settings they belong to. Its measurements end when told to. */
export class MarkedLab extends FakeLab {
  /** Every run that was ever measured, by id. */
  readonly measured = new Map();

  constructor() {
    super({ settings: FIRST_SETTINGS, predict, recommend });
  }

  get isMeasuring(): boolean {
    return this.comparison?.state === 'running';
  }

  newRun(settings) {
    const maxMs = settings.electionTimeoutMaxMs;
    const run = storedRun(maxMs, maxMs === 500 ? 10 : 60, 1000, maxMs === 500 ? 460 : 600, {
      ...settings,
      seed: this.measured.size + 2,
    });
    run.summary.downtimeMs.p50 = markOf(settings);
    this.measured.set(run.runId, run);
    return run;
  }

  override stability = ({ cluster }) => Promise.resolve({ ...STABLE, survivesPauseMs: markOf(cluster) });

  override forecast = ({ settings }) => {
    if (this.isMeasuring) return Promise.reject(new Error('Nothing is simulated during a measurement.'));
    this.calls.push({ name: 'forecast', argument: settings });
    const usual = { splitVotes: 0.01, p50DowntimeMs: markOf(settings), p99DowntimeMs: markOf(settings) };
    return Promise.resolve({ usual, badDay: { ...usual, writeMs: 10, spuriousPerDay: 0 } });
  };

  override agreement = () => Promise.resolve(null);

  override loadPool = (parts) => {
    const { summary, spread } = this.measured.get(parts[0].runId);
    return Promise.resolve({ summary: { ...summary, trials: 1000 * parts.length }, spread });
  };

  override compareRanges = (request) => {
    if (this.isMeasuring) return Promise.reject(new Error('A measurement is running.'));
    this.comparison = new FakeComparison(request);
    this.comparison.runs = request.ranges
      .filter(({ isMeasured }) => !isMeasured)
      .map(({ settings }) => this.newRun(settings));
    return Promise.resolve();
  };

  override measure = () => this.compareRanges({ ranges: [{ settings: this.cluster!.settings }] });

  override frame() {
    const frame = super.frame();
    if (frame.measure?.comparison.designs.length === 1) delete frame.measure.comparison;
    return frame;
  }

  override stopMeasure = () => {
    this.end('stopped');
    return Promise.resolve();
  };

  /** Ends the measurement, if any. A comparison that is done applies its second range. */
  end(state: 'done' | 'stopped'): void {
    if (!this.isMeasuring) return;
    this.comparison!.state = state;
    this.runs.push(...this.comparison!.runs);
    const winner = this.comparison!.request.ranges[1];
    if (state === 'done' && winner)
      this.cluster!.retune({ electionTimeoutMaxMs: winner.settings.electionTimeoutMaxMs });
  }
}
