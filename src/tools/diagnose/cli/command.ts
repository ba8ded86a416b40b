import { diagnose as diagnoseLogs } from '../remedy/diagnose';
import { diagnosisReportPage } from '../diagnosisReport';
import { pathArgument, shellLine } from '../../../lab/report/measureCommand';
import { targetOf, writeOutput } from '../../../lab/runs/outputFile';
import { LabError } from '../../../shared/basics/errors';
import { megabytes } from '../../../shared/basics/format';
import { MAX_NODES } from '../../../shared/basics/ids';
import { plainLine } from '../../../shared/basics/plainLine';
import { REPLAY_ENGINES, type Diagnosis } from '../../../shared/diagnosis/diagnosis';
import { electionsCsv } from '../../../shared/diagnosis/electionsCsv';
import { replayFile, whyNoReplay } from '../../../shared/diagnosis/replayFile';
import { checkOutput } from '../../../service/protectedFiles';
import { VERSION } from '../../../service/version';
import { command } from '../../../terminal/commandLine/command';
import { severalPaths } from '../../../terminal/commandLine/wildcards';
import {
  choice,
  describeDefault,
  grouped,
  integer,
  onOff,
  text,
  type Values,
} from '../../../terminal/commandLine/flag';
import { configurationIn } from '../../advisor/cli/configurationFlag';
import { findLogs, type FoundLogs } from './logSources';
import { json } from '../../../terminal/flags/output';
import { diagnosisAsText, ELECTIONS_SHOWN } from './printed';
import { diagnosisAsJson } from './diagnosisJson';
import { EXIT_FAILED, note, print } from '../../../terminal/io/output';
import { ProgressDisplay } from '../../../terminal/io/progress';

const REDRAW_MS = 200;

const FLAGS = {
  ...grouped('System', {
    present: describeDefault(
      'from the logs or a file among them, else the defaults',
      text('<config>', 'Current configuration, as text or a file'),
    ),
    nodes: describeDefault(
      'from the logs or the configuration',
      integer({ min: 1, max: MAX_NODES }, 'Voting members'),
    ),
  }),
  ...grouped('Output', {
    all: onOff(`Print every election, not only the last ${ELECTIONS_SHOWN}`),
    csv: text('<file>', 'Write the elections as CSV'),
    report: text('<file>', 'Write an HTML report for a postmortem'),
    replay: text('<file>', 'Write a sweep that replays the stalls with the current and the advised settings'),
    replayOn: describeDefault(
      'simulation',
      choice(REPLAY_ENGINES, 'Engine for the --replay sweep', '<engine>'),
    ),
    json,
  }),
};
type Given = Values<typeof FLAGS>;

export const diagnose = command({
  takes: severalPaths('logs'),
  flags: FLAGS,
  examples: [
    'diagnose m1.log m2.log m3.log.gz',
    'diagnose logs/ etcd.yaml metrics.txt --report postmortem.html',
    'diagnose bundle.tar.gz',
    'diagnose logs/ --replay replay.yaml --replay-on etcd',
    'diagnose - < etcd.log',
  ],
  async run(flags, paths) {
    if (paths.length === 0 && process.stdin.isTTY)
      throw new LabError(
        'bad-argument',
        'Specify log files or folders, or pipe in a log. See raft-lab help diagnose.',
      );
    const outputs = await outputsOf(flags);
    const present = presentOf(flags);
    const found = await findLogs(paths.length === 0 ? ['-'] : paths, outputs);
    for (const path of outputs) await checkOutput(path, [...found.inputs, flags.present ?? '']);
    for (const path of found.skipped) note(`${plainLine(path)} was skipped: it is not a regular file.`);
    const diagnosis = await withProgress(found, (onProgress) =>
      diagnoseLogs(found.sources, { present, nodes: flags.nodes, onProgress }),
    );
    const columns = process.stdout.isTTY ? process.stdout.columns : Infinity;
    const offersReplay = flags.replay === undefined;
    print(
      flags.json
        ? diagnosisAsJson(diagnosis)
        : diagnosisAsText(diagnosis, { all: flags.all, columns, offersReplay }),
    );
    return await writeFiles(diagnosis, flags);
  },
});

async function outputsOf({ csv, report, replay, replayOn }: Given): Promise<string[]> {
  if (replayOn !== undefined && replay === undefined)
    throw new LabError('bad-argument', '--replay-on needs --replay FILE.');
  const paths = [csv, report, replay].filter((path) => path !== undefined);
  if (paths.some((path) => path === '' || path === '-'))
    throw new LabError('bad-argument', '--csv, --report and --replay need a file name.');
  const targets = await Promise.all(paths.map(targetOf));
  if (new Set(targets).size < paths.length)
    throw new LabError('bad-argument', '--csv, --report and --replay need different files.');
  return paths;
}

function presentOf({ present }: Given): string | undefined {
  const configuration = present === undefined ? undefined : configurationIn(present);
  if (configuration?.trim() === '')
    throw new LabError('bad-argument', 'The configuration in --present is empty.');
  return configuration;
}

async function withProgress<Result>(
  { bytes }: FoundLogs,
  work: (onProgress: (bytesRead: number) => void) => Promise<Result>,
): Promise<Result> {
  const display = new ProgressDisplay(process.stderr);
  let drawnAtMs = performance.now();
  try {
    return await work((done) => {
      if (!process.stderr.isTTY || performance.now() - drawnAtMs < REDRAW_MS) return;
      drawnAtMs = performance.now();
      const words = () => `${megabytes(done)}${bytes === null ? ' read' : ` of ${megabytes(bytes)}`}`;
      // A log that is still being written can grow past its initial size.
      display.showShare({ done, total: Math.max(done, bytes ?? Infinity, 1) }, words);
    });
  } finally {
    display.end();
  }
}

/** Writes the requested CSV, report and replay files. Returns the exit code: 1 if a requested replay is impossible. */
async function writeFiles(
  diagnosis: Diagnosis,
  { csv, report, replay, replayOn = 'simulation' }: Given,
): Promise<number> {
  const write = async (path: string, content: string, next = ''): Promise<void> => {
    await writeOutput(path, content);
    note(`Wrote ${plainLine(path)}.${next}`);
  };
  if (csv !== undefined) await write(csv, electionsCsv(diagnosis, VERSION));
  if (report !== undefined) await write(report, diagnosisReportPage(diagnosis, VERSION));
  if (replay === undefined) return 0;
  const problem = whyNoReplay(diagnosis, replayOn);
  if (problem !== null) {
    note(problem);
    return EXIT_FAILED;
  }
  const next = shellLine(['raft-lab', 'sweep', plainLine(pathArgument(replay))]);
  await write(replay, replayFile(diagnosis, replayOn), ` Run it with: ${next}`);
  return 0;
}
