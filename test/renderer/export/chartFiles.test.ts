import { describe, expect, it } from 'vitest';
import { chartTable } from '../../../src/renderer/state/export/fileContent';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { parseDistribution } from '../../../src/shared/delays/distribution';
import { spreadOf } from '../../../src/shared/results/spread';
import { wilson } from '../../../src/shared/basics/proportion';
import { downtimeShares } from '../../../src/shared/figures/downtimeShares';
import { predictionBeside } from '../../../src/shared/settings/columns';
import { comparedFigure, splitRatesFigure } from '../../../src/shared/figures/comparedFigure';
import { SETTING_COLUMNS } from '../../../src/shared/settings/columns';
import { THESIS_WAN_SETTINGS } from '../../../src/shared/reference/reference';
import { thesisWanFigure } from '../../../src/shared/figures/thesisWanFigure';
import { downtimeFigure } from '../../../src/shared/figures/downtimeFigure';
import { captionOf } from '../../../src/shared/figures/caption';
import { figureSvg } from '../../../src/shared/figures/figureSvg';

const run = (cluster = {}, more = {}) => ({
  experiment: experimentSchema.parse({
    cluster: {
      ...DEFAULT_SETTINGS,
      nodes: 3,
      latency: parseDistribution('lognormal:0.6:0.5175'),
      ...cluster,
    },
    environment: { persist: parseDistribution('lognormal:4:0.866') },
    ...more,
  }),
});
const SIMULATED = { engine: 'simulation' };
const SPREAD = spreadOf([150, 200, 250], 3);
const DESIGNS = [3, 5].flatMap((nodes) => [false, true].map((preVote) => run({ nodes, preVote }, SIMULATED)));
const COMPARED = DESIGNS.map((design, at) => ({
  ...design,
  ...{ runId: `run-${at}`, name: `run ${at}`, label: `run ${at}`, trials: 500 },
  ...{ steps: SPREAD.steps, bandHalfWidth: 0.1, splitVoteRate: wilson(at, 500) },
}));
const ON_LIVE = downtimeShares({
  ...{ name: 'own', colour: 'accent', spread: SPREAD, tested: run({}, { fast: true }) },
  rivals: [
    {
      name: 'rival',
      colour: 'warm',
      spread: SPREAD,
      tested: run({ electionTimeoutMaxMs: 500 }, { fast: true }),
    },
  ],
  ...{ predictedMs: [180], prediction: predictionBeside(run()) },
  pinned: [
    { name: 'Before', label: 'Before, PreVote', spread: SPREAD, tested: run({ preVote: true }, SIMULATED) },
  ],
  ...{ manualMs: [300], manualRange: 'own', manual: run() },
}).chart;

/** Returns the distinct values of some columns in a chart's CSV, one string per kind of row. */
function kindsOfRows(chart, ...names) {
  const { columns, rows } = chartTable(chart);
  return [...new Set(rows.map((row) => names.map((name) => row[columns.indexOf(name)]).join(' ')))];
}

describe('the CSV of a chart', () => {
  it('keeps its released columns first, and then has every setting', () => {
    const { columns } = chartTable(splitRatesFigure(COMPARED));
    expect(columns.slice(0, 8).join()).toBe(
      'run,run_id,trials,split,split_vote_rate,low_95,high_95,raft_lab_version',
    );
    expect(columns.slice(8)).toEqual(SETTING_COLUMNS.map(({ name }) => name));
  });

  it.each([comparedFigure, splitRatesFigure])('gives each compared run its own settings (%#)', (figureOf) => {
    expect(kindsOfRows(figureOf(COMPARED), 'run', 'engine', 'nodes', 'pre_vote', 'persist')).toEqual([
      'run 0 simulation 3 false lognormal:4:0.866',
      'run 1 simulation 3 true lognormal:4:0.866',
      'run 2 simulation 5 false lognormal:4:0.866',
      'run 3 simulation 5 true lognormal:4:0.866',
    ]);
  });

  it('gives each curve on Live its own engine and settings', () => {
    expect(
      kindsOfRows(ON_LIVE, 'curve', 'engine', 'election_timeout_max_ms', 'pre_vote').slice(0, 5),
    ).toEqual([
      'measured processes 300 false',
      'rival processes 500 false',
      'predicted prediction 300 false',
      'manual processes 300 false',
      'Before simulation 300 true',
    ]);
  });

  it('has no settings for published figures', () => {
    const ours = { ...THESIS_WAN_SETTINGS[1], elections: 100, simulated: { mean: 470, low: 460, high: 480 } };
    expect(kindsOfRows(thesisWanFigure([null, ours]), 'source', 'engine', 'kind', 'down')).toEqual([
      'published   ',
      'ours simulation cold-start A',
    ]);
  });
});

describe('an exported picture', () => {
  const SHARED = 'disk 4 ms (p99 30), latency 0.6 ms (p99 2).';

  it.each([
    [
      `Leader crash, 3 nodes, 150–300 ms, ${SHARED} 3 trials on real nodes and a prediction.`,
      downtimeFigure({ name: 'measured', tested: run(), spread: SPREAD, predictedMs: [180] }),
    ],
    [
      `Leader crash, 3 nodes, ${SHARED} 150–300 ms: 3 trials on real nodes in fast mode; 150–500 ms: 3 trials on real nodes in fast mode; 150–300 ms, PreVote: 3 trials in simulation.`,
      ON_LIVE,
    ],
    [
      `With 95% CIs. Leader crash, 3 nodes, 150–300 ms, ${SHARED} No PreVote: 500 trials; PreVote: 500 trials. All in simulation.`,
      splitRatesFigure(COMPARED.slice(0, 2)),
    ],
    [
      `With 95% CIs. Leader crash, 150–300 ms, ${SHARED} Varied: nodes and PreVote. 4000 trials in simulation.`,
      splitRatesFigure([...COMPARED, ...COMPARED]),
    ],
  ])('has the caption "%s"', (caption, chart) => {
    expect(captionOf(chart)).toBe(caption);
  });

  it('cuts off neither its title, nor its caption, nor a label', () => {
    const label = Array.from({ length: 30 }, (_, at) => `word${at}`).join(' ');
    const chart = { ...splitRatesFigure([{ ...COMPARED[0], label }]), title: label };
    const lines = [...figureSvg(chart, chart).matchAll(/<text[^>]*>([^<]*)/g)].map(([, line]) => line);
    expect(lines.join(' ')).toContain(`${label} ${captionOf(chart)} ${label}`);
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThan(110);
  });
});
