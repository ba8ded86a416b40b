import { join } from 'node:path';
import { duration, rangeInWords } from '../../../shared/basics/format';
import { childSpawner } from '../../../lab/spawn/childSpawner';
import { reproduceFigure16 } from '../runFigure16';
import { reproduceThesisWan } from '../thesisWan';
import { makeRunFolder } from '../../../lab/runs/folder';
import { writeOutput } from '../../../lab/runs/outputFile';
import { versionedCsv } from '../../../shared/basics/csv';
import { LabError } from '../../../shared/basics/errors';
import { FIGURE_16_LINES, type Figure16Line } from '../../../shared/reference/figure16';
import {
  FIGURE_16_RANDOMISED,
  FIGURE_16_TRIALS,
  THESIS_WAN_SETTINGS,
  THESIS_WAN_TRIALS,
  type Figure16Progress,
} from '../../../shared/reference/reference';
import { overallVerdict } from '../../../shared/reference/verdict';
import type { Experiment } from '../../../shared/experiment/experiment';
import { engineSchema, MAX_TRIALS, type Engine } from '../../../shared/experiment/fields';
import { defaultSeed } from '../../../shared/experiment/seed';
import { oneOf } from '../../../shared/basics/issues';
import { defaultRunsFolder, writableFolder } from '../../../service/folders';
import { VERSION } from '../../../service/version';
import { command, one } from '../../../terminal/commandLine/command';
import {
  choice,
  flag,
  integer,
  describeDefault,
  withDefault,
  itemsIn,
  type Values,
} from '../../../terminal/commandLine/flag';
import { concurrency, seed } from '../../../terminal/flags/experiment';
import { json, out } from '../../../terminal/flags/output';
import { note, print, type CliContext } from '../../../terminal/io/output';
import { EXIT_INTERRUPTED, onInterrupt } from '../../../terminal/io/interrupt';
import { ProgressDisplay } from '../../../terminal/io/progress';
import { figure16Csv, thesisWanCsv } from '../../../shared/reference/referenceRows';
import {
  figure16AsJson,
  figure16AsText,
  thesisWanAsJson,
  thesisWanAsText,
  type Reproduction,
} from './printed';

const EXIT_OTHERWISE = 1;

const EXPERIMENTS = ['fig16', 'thesis-wan'];

const FLAGS = {
  trials: describeDefault(
    `${FIGURE_16_TRIALS} per fig16 line, ${THESIS_WAN_TRIALS} per thesis-wan setting`,
    integer({ min: 2, max: MAX_TRIALS }, 'Number of trials or elections'),
  ),
  seed,
  engine: withDefault(
    choice(engineSchema.options, 'simulation, or processes for fig16 on real nodes'),
    'simulation',
  ),
  lines: describeDefault(
    'all; on real nodes, the nine randomised ones',
    flag('<ranges>', 'Only these lines of fig16, such as 150-155,12-24', readLines),
  ),
  concurrency,
  out: out(),
  json,
};

/** The `reproduce` command. Exits with code 0 only if the results match the published ones. */
export const reproduce = command({
  takes: one('what', EXPERIMENTS),
  flags: FLAGS,
  examples: ['reproduce fig16', 'reproduce fig16 --engine processes --lines 150-155,12-24 --trials 100'],
  run: reproduceAndPrint,
});

async function reproduceAndPrint(
  flags: Values<typeof FLAGS>,
  what: string,
  context: CliContext,
): Promise<number> {
  if (!EXPERIMENTS.includes(what)) {
    throw new LabError('bad-argument', `reproduce expects ${oneOf(EXPERIMENTS)}; got "${what}".`);
  }
  const { engine, concurrency, trials, seed = defaultSeed(engine), json: asJson } = flags;
  if (what === 'thesis-wan') requireNoneOf(flags);
  // By default, real nodes skip Figure 16's line with a fixed timeout, which would take an hour.
  const lines = flags.lines ?? (engine === 'processes' ? FIGURE_16_RANDOMISED : FIGURE_16_LINES);
  const runsFolder = await writableFolder(flags.out ?? defaultRunsFolder());

  const stop = new AbortController();
  const takeOff = onInterrupt(() => {
    stop.abort();
  });
  try {
    const { folder } = await makeRunFolder(runsFolder, new Date(), `reproduce-${what}`);
    const job = { seed, signal: stop.signal, folder, asJson };
    const verdict =
      what === 'fig16'
        ? await figure16({ ...job, context, engine, lines, concurrency, trials: trials ?? FIGURE_16_TRIALS })
        : await thesisWan({ ...job, trials: trials ?? THESIS_WAN_TRIALS });
    if (!stop.signal.aborted) return verdict === 'reproduced' ? 0 : EXIT_OTHERWISE;
    note('Stopped: only completed results are compared.');
    return EXIT_INTERRUPTED;
  } finally {
    takeOff();
  }
}

/** Rejects the flags that apply only to `reproduce fig16`. */
function requireNoneOf(flags: Values<typeof FLAGS>): void {
  if (flags.engine === 'processes') {
    throw new LabError(
      'bad-argument',
      'reproduce thesis-wan needs --engine simulation: instead of a crash, all timers start at the same instant, which real nodes cannot do.',
    );
  }
  for (const name of ['lines', 'concurrency'] as const) {
    if (flags[name] === undefined) continue;
    throw new LabError('bad-argument', `--${name} applies only to reproduce fig16, not to thesis-wan.`);
  }
}

/** Parses `--lines` into lines of Figure 16, in the figure's order. */
function readLines(text: string): readonly Figure16Line[] {
  const wanted = itemsIn(text).map((name) => name.replace('–', '-'));
  const nameOf = ({ minMs, maxMs }: Figure16Line): string => `${minMs}-${maxMs}`;
  const names = FIGURE_16_LINES.map(nameOf);
  const stranger = wanted.find((name) => !names.includes(name));
  if (stranger !== undefined) {
    throw new LabError('bad-argument', `--lines must be a subset of ${names.join(',')}; got "${stranger}".`);
  }
  return FIGURE_16_LINES.filter((line) => wanted.includes(nameOf(line)));
}

interface Job {
  readonly trials: number;
  readonly seed: number;
  readonly signal: AbortSignal;
  readonly folder: string;
  readonly asJson: boolean;
}

interface Figure16Job extends Job {
  readonly context: CliContext;
  readonly engine: Engine;
  readonly lines: readonly Figure16Line[];
  readonly concurrency: Experiment['concurrency'] | undefined;
}

async function figure16(job: Figure16Job): Promise<Reproduction['verdict']> {
  const { engine, lines, concurrency, trials, seed, signal, folder, asJson, context } = job;
  const display = new ProgressDisplay(process.stderr);
  const problems: string[] = [];
  const comparisons = await reproduceFigure16({
    lines,
    engine,
    ...(concurrency !== undefined && { concurrency }),
    spawner: childSpawner(context.nodeEntry),
    trials,
    seed,
    signal,
    folder,
    version: VERSION,
    onProgress: (progress) => {
      const { finished, done, total } = progress;
      display.showShare({ done: finished * total + done, total: lines.length * total }, () =>
        progressInWords(progress, engine),
      );
    },
    onProblem: (problem) => {
      problems.push(problem);
      display.say(problem);
    },
    onEvent: ({ text }) => {
      display.say(text);
    },
  }).finally(() => {
    display.end();
  });
  const { columns, rows } = figure16Csv(comparisons);
  await writeOutput(join(folder, 'figure-16.csv'), versionedCsv([columns, ...rows], VERSION));
  const isWhole = comparisons.length === lines.length && problems.length === 0 && !signal.aborted;
  const reproduction = {
    engine,
    verdict: isWhole ? overallVerdict(comparisons.map(({ verdict }) => verdict)) : null,
    trials,
    seed,
    folder,
  };
  print(asJson ? figure16AsJson(comparisons, reproduction) : figure16AsText(comparisons, reproduction));
  return reproduction.verdict;
}

function progressInWords(progress: Figure16Progress, engine: Engine): string {
  const { line, finished, lines, done, total, contaminated, remainingMs } = progress;
  return [
    `${rangeInWords(line)} (${finished + 1} of ${lines})`,
    `${done}/${total}`,
    ...(engine === 'processes' ? [`${contaminated} contaminated`] : []),
    ...(remainingMs === null ? [] : [`${duration(remainingMs, 'coarse')} left`]),
  ].join(' · ');
}

async function thesisWan({ trials, seed, signal, folder, asJson }: Job): Promise<Reproduction['verdict']> {
  const comparisons = await reproduceThesisWan({ trials, seed, signal });
  const { columns, rows } = thesisWanCsv(comparisons);
  await writeOutput(join(folder, 'thesis-wan.csv'), versionedCsv([columns, ...rows], VERSION));
  const isWhole = comparisons.length === THESIS_WAN_SETTINGS.length;
  const reproduction: Reproduction = {
    verdict: isWhole ? overallVerdict(comparisons.map(({ verdict }) => verdict)) : null,
    trials,
    seed,
    folder,
  };
  print(asJson ? thesisWanAsJson(comparisons, reproduction) : thesisWanAsText(comparisons, reproduction));
  return reproduction.verdict;
}
