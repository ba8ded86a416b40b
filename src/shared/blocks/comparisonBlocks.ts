import { asClause, capitalised, count, inSeries, UNKNOWN } from '../basics/format';
import { whyNoSplitRate } from '../experiment/experimentKinds';
import { countedElections } from '../results/metrics';
import {
  warningsOn,
  type ComparedMetric,
  type ComparedRun,
  type Comparison,
  type RunDifference,
} from '../results/runs/comparison';
import { unknownOutcomesInWords } from '../results/unknownOutcomes';
import { winCell } from './winBlocks';
import { blocksOf, folded, lead, section, table, text, type Block, type Cell } from './blocks';
import { decimal, estimateCell, NOT_KNOWN, rateCell, readingCell, signed } from './cells';

/** Maximum number of runs per comparison table. Further runs continue in another table. */
const RUNS_PER_TABLE = 6;
const QUANTILES = ['p50', 'p90', 'p95', 'p99'] as const;

const METRIC_NAMES: Readonly<Record<ComparedMetric, string>> = {
  medianMs: 'median downtime',
  p99Ms: 'p99 downtime',
  splitVoteRate: 'split-vote rate',
  spuriousRatio: 'spurious elections',
  ks: 'downtime distribution',
};

/** Builds a comparison's verdict, and sections that describe in prose how each run differs from the baseline. */
export function differenceBlocks(comparison: Comparison): Block[] {
  const { runs, baseline, ranges, differences, tests } = comparison;
  const titleOf = (runId: string) => `${labelOf(runs, runId)} vs ${labelOf(runs, baseline)}`;
  return blocksOf(
    text(warningsOn(comparison), 'warn'),
    lead(ranges?.headline ?? verdictInWords(comparison)),
    text(ranges?.why ?? null),
    tests > 1 &&
      text(
        `The intervals and limits below are widened so that all ${tests} hold together with 95% confidence.`,
        'soft',
      ),
    differences.map(({ runId, words, ksWords }) =>
      section(titleOf(runId), text(words.filter((sentence) => sentence !== ksWords))),
    ),
    folded(
      'Kolmogorov–Smirnov tests',
      text(differences.map(({ runId, ksWords }) => ksWords && `${titleOf(runId)}: ${asClause(ksWords)}.`)),
    ),
  );
}

function verdictInWords({ runs, baseline, differences, differs, tests }: Comparison): string {
  if (tests === 0) return 'The runs have no result that can be compared.';
  if (!differs) return `The runs cannot be distinguished${runs.length > 2 ? ' from the baseline' : ''}.`;
  const differing = differences.filter(({ differsIn }) => differsIn.length > 0);
  const [first] = differing;
  if (first === undefined || differing.length > 1)
    return `${differing.length} of ${differences.length} runs differ from ${labelOf(runs, baseline)}.`;
  const metrics = inSeries(first.differsIn.map((metric) => METRIC_NAMES[metric]));
  return `${labelOf(runs, first.runId)} differs from ${labelOf(runs, baseline)} in ${metrics}.`;
}

function labelOf(runs: readonly ComparedRun[], id: string): string {
  return runs.find(({ runId }) => runId === id)?.label ?? id;
}

/** Builds tables with one column per run, listing the results and then the settings that differ. */
export function comparedNumbers({ runs, settings }: Comparison): Block[] {
  const row = (name: string, cellOf: (run: ComparedRun) => Cell) => [name, ...runs.map(cellOf)];
  const rows = [
    ['', ...runs.map(({ label }) => label)],
    row(
      'Trials',
      ({ trials, capped }) => `${count(trials)}${capped === 0 ? '' : `, ${count(capped)} capped`}`,
    ),
    row('Split-vote rate', (run) => rateCell(run.splitVoteRate)),
    row('First-term split rate', (run) => rateCell(run.firstTermSplitRate)),
    ...(runs.some(({ whoWins }) => whoWins !== null) ? [row('Who wins', winnersCell)] : []),
    ...(runs.some(({ spurious }) => spurious !== null) ? [row('Spurious elections', spuriousCell)] : []),
    ...QUANTILES.map((name) => row(`Downtime ${name}, ms`, (run) => estimateCell(run.downtimeMs[name]))),
    ...settings.map(({ name, values }) => [capitalised(name), ...values.map((value) => value ?? UNKNOWN)]),
  ];
  const tables = Array.from({ length: Math.ceil(runs.length / RUNS_PER_TABLE) }, (_, nth) => {
    const first = 1 + nth * RUNS_PER_TABLE;
    const [head = [], ...body] = rows.map((cells) => [
      ...cells.slice(0, 1),
      ...cells.slice(first, first + RUNS_PER_TABLE),
    ]);
    return table(head, body);
  });
  return blocksOf(
    tables,
    settings.length === 0 && text('All runs have the same settings, as far as they are known.', 'soft'),
    runs.flatMap(({ label, splitVoteRate }) => {
      const unknown = unknownOutcomesInWords(splitVoteRate);
      return text(unknown && `${label}: ${unknown}`, 'warn');
    }),
    text([...new Set(runs.map(({ kind }) => whyNoSplitRate(kind)))], 'soft'),
  );
}

/** Builds a table of each run's differences from the baseline: downtime, split votes and KS distance. */
export function differenceTable({ runs, differences }: Comparison): Block {
  const rowOf = ({ runId, medianMs, p99Ms, splitVoteRate, ks }: RunDifference) => [
    labelOf(runs, runId),
    estimateCell(medianMs, signed),
    estimateCell(p99Ms, signed),
    estimateCell(splitVoteRate, (share) => signed(100 * share, 2)),
    ks === null ? NOT_KNOWN : { text: decimal(ks.distance, 3), detail: `5% limit ${decimal(ks.limit, 3)}` },
  ];
  const head = ['', 'Median, ms', 'p99, ms', 'Split votes, points', 'KS distance'];
  return table(
    head,
    differences.map(rowOf),
    'Each run minus the baseline. All intervals and limits hold together.',
  );
}

function winnersCell({ whoWins }: ComparedRun): Cell {
  return whoWins === null ? { text: 'all nodes alike', tone: 'soft' } : winCell(whoWins);
}

function spuriousCell({ spurious }: ComparedRun): Cell {
  if (spurious === null) return NOT_KNOWN;
  const rate = readingCell({ unit: 'perHour' }, spurious.perHour);
  return { ...rate, detail: [rate.detail, countedElections(spurious)].filter(Boolean).join(' · ') };
}
