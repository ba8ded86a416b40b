import { asClause, capitalised, count, inSeries, plural, rate, UNKNOWN } from '../basics/format';
import { KIND_TRAITS, whyNoSplitRate } from '../experiment/experimentKinds';
import { countedElections } from '../results/metrics';
import {
  warningsOn,
  type ComparedMetric,
  type ComparedRun,
  type Comparison,
  type RunDifference,
} from '../results/runs/comparison';
import { cellWords } from '../results/metricWords';
import { nameBesideLabel } from '../results/runs/title';
import { winCell } from './winBlocks';
import { blocksOf, folded, lead, numbers, section, table, text, type Block, type Cell } from './blocks';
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

/** Builds a comparison's verdict, followed by `differenceDetails`. */
export function differenceBlocks(comparison: Comparison): Block[] {
  return [...comparisonVerdict(comparison), ...differenceDetails(comparison)];
}

export function comparisonVerdict(comparison: Comparison): Block[] {
  const { ranges } = comparison;
  return blocksOf(
    text(warningsOn(comparison), 'warn'),
    lead(
      ranges !== null && ranges.doubted.length > 0
        ? { text: ranges.headline, tone: 'warn' }
        : (ranges?.headline ?? differenceInBrief(comparison)),
    ),
    text(ranges?.why ?? directionsInWords(comparison)),
  );
}

/** Builds sections that describe in prose how each run differs from the baseline. */
export function differenceDetails(comparison: Comparison): Block[] {
  const { runs, baseline, differences } = comparison;
  const titleOf = (runId: string) => `${labelOf(runs, runId)} vs ${labelOf(runs, baseline)}`;
  return blocksOf(
    text(onChance(comparison), 'soft'),
    differences.map(({ runId, words, ksWords }) =>
      section(titleOf(runId), text(words.filter((sentence) => sentence !== ksWords))),
    ),
    folded(
      'Kolmogorov–Smirnov tests',
      text(differences.map(({ runId, ksWords }) => ksWords && `${titleOf(runId)}: ${asClause(ksWords)}.`)),
    ),
  );
}

/** Says how the intervals of the differences allow for chance. */
function onChance({ ranges, tests }: Comparison): string | null {
  if (ranges !== null)
    return 'Split votes and p99s have the 95% intervals that the verdict uses. The other intervals and limits are widened for the number of comparisons.';
  return tests > 1
    ? `Among ${tests} comparisons, one could differ by chance alone. The intervals and limits are widened to keep that risk under 5%.`
    : null;
}

function differenceInBrief({ runs, baseline, differences, differs, tests }: Comparison): string {
  if (tests === 0) return 'The runs have no result that can be compared.';
  if (!differs) return `The runs cannot be distinguished${runs.length > 2 ? ' from the baseline' : ''}.`;
  const differing = differences.filter(({ differsIn }) => differsIn.length > 0);
  const [first] = differing;
  if (first === undefined || differing.length > 1)
    return `${differing.length} of ${differences.length} runs differ from ${labelOf(runs, baseline)}.`;
  const metrics = inSeries(first.differsIn.map((metric) => METRIC_NAMES[metric]));
  return `${labelOf(runs, first.runId)} differs from ${labelOf(runs, baseline)} in ${metrics}.`;
}

const DIRECTIONS = [
  ['splitVoteRate', 0, 'Fewer split votes', 'More split votes'],
  ['spuriousRatio', 1, 'Fewer spurious elections', 'More spurious elections'],
  ['medianMs', 0, 'Shorter median downtime', 'Longer median downtime'],
  ['p99Ms', 0, 'Shorter p99 downtime', 'Longer p99 downtime'],
] as const;
/** With more runs than this on one side of the baseline, a sentence counts them. */
const MOST_NAMED = 3;

/** Says which runs lie significantly below and above the baseline: "Fewer split votes: PreVote; 5 nodes." */
function directionsInWords({ runs, differences }: Comparison): string {
  return DIRECTIONS.flatMap(([metric, equal, below, above]) =>
    [below, above].flatMap((side) => {
      const labels = differences
        .filter((one) => one.differsIn.includes(metric) && (one[metric].value ?? equal) !== equal)
        .filter((one) => (one[metric].value ?? equal) < equal === (side === below))
        .map(({ runId }) => labelOf(runs, runId));
      const which = labels.length > MOST_NAMED ? plural(labels.length, 'run') : labels.join('; ');
      return labels.length === 0 ? [] : `${side}: ${which}.`;
    }),
  ).join(' ');
}

function labelOf(runs: readonly ComparedRun[], id: string): string {
  return runs.find(({ runId }) => runId === id)?.label ?? id;
}

/** Builds a table of the main results, with one line per run. */
export function mainNumbers({ runs }: Comparison): Block {
  const elects = runs.some(({ kind }) => KIND_TRAITS[kind].elects);
  const hasSpurious = runs.some(({ spurious }) => spurious !== null);
  const rowOf = ({ trials, splitVoteRate, spurious, downtimeMs, ...run }: ComparedRun): Cell[] => [
    [nameBesideLabel(run), run.label].filter(Boolean).join(': '),
    count(trials),
    ...(elects ? [splitVoteRate.n === 0 ? NOT_KNOWN : rate(splitVoteRate)] : []),
    ...(hasSpurious
      ? [spurious === null ? NOT_KNOWN : cellWords({ unit: 'perHour' }, spurious.perHour)]
      : []),
    decimal(downtimeMs.p50.value),
    decimal(downtimeMs.p99.value),
  ];
  const rates = [...(elects ? ['Split votes (95% CI)'] : []), ...(hasSpurious ? ['Spurious elections'] : [])];
  return numbers(['', 'Trials', ...rates, 'Downtime p50, ms', 'p99, ms'], runs.map(rowOf));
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
    'Each run minus the baseline, with the intervals that Differences explains.',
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
