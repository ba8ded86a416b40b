import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, relative, sep } from 'node:path';
import { ROOT } from './project.mjs';
import { run } from './run.mjs';
import { COMPUTING_FLAGS } from './steps.mjs';

/**
 * @typedef {object} Tally
 * @property {number} passed
 * @property {readonly string[]} failures what failed and why, a line each
 */

/**
 * The part of vitest's JSON report that is read here.
 * @typedef {{ name: string, status: string, message: string, startTime: number, endTime: number,
 *   assertionResults: readonly TestResult[] }} FileResult
 * @typedef {{ status: string, ancestorTitles: readonly string[], title: string,
 *   failureMessages: readonly string[], meta: { missing?: string } }} TestResult
 */

const PROGRESS_REPORTER = './scripts/lib/progressReporter.mjs';

/** @param {readonly Tally[]} tallies @returns {Tally} */
export function sum(tallies) {
  return {
    passed: tallies.reduce((total, { passed }) => total + passed, 0),
    failures: tallies.flatMap(({ failures }) => failures),
  };
}

/** The end of every test command: each failure once more, and the tally as the last line. @param {Tally} tally */
export function tallyLines({ passed, failures }) {
  const again = failures.map((failure) => `failed: ${failure}\n`).join('');
  return `${again}${passed} passed, ${failures.length} failed\n`;
}

/**
 * Counts vitest's JSON report. A file that failed without a failing test (it could not be loaded, or prepared) counts
 * as one failure, and so does a run that failed without either (an unhandled error, nothing found to run) and one that
 * left no report.
 *
 * @param {string | null} report the JSON text, null when there is none
 * @param {number} exitCode
 * @returns {Tally}
 */
export function countReport(report, exitCode) {
  if (report === null) return { passed: 0, failures: [`vitest left no report (exit code ${exitCode})`] };
  /** @type {{ numPassedTests: number, testResults: readonly FileResult[] }} */
  const { numPassedTests, testResults } = JSON.parse(report);
  const failures = testResults.flatMap(failuresIn);
  if (failures.length === 0 && exitCode !== 0) {
    failures.push(`no test, but vitest ended with exit code ${exitCode}: its output above says why`);
  }
  return { passed: numPassedTests, failures };
}

/**
 * The reason for each skipped test: the requirement that `needs` of test/needs.ts found missing, or null.
 *
 * @param {string} report vitest's JSON text
 */
export function skipReasons(report) {
  return filesIn(report)
    .flatMap(({ assertionResults }) => assertionResults)
    .filter(({ status }) => status === 'skipped')
    .map(({ meta }) => meta.missing ?? null);
}

/** One phrase per reason, such as "3 tests that need etcd". @param {readonly (string | null)[]} reasons */
export function skipsInWords(reasons) {
  return [...new Set(reasons)].map((reason) => {
    const count = reasons.filter((one) => one === reason).length;
    const [tests, need] = count === 1 ? ['1 test', 'needs'] : [`${count} tests`, 'need'];
    return reason === null
      ? `${tests} left out by a filter, by \`skip\` or after a failure`
      : `${tests} that ${need} ${reason}`;
  });
}

/** @param {string} report vitest's JSON text */
export function fileTimes(report) {
  return filesIn(report).map(({ name, startTime, endTime }) => ({
    name: shortName(name),
    ms: endTime - startTime,
  }));
}

/** @param {string} report @returns {readonly FileResult[]} */
function filesIn(report) {
  return JSON.parse(report).testResults;
}

/** @param {string} path */
function shortName(path) {
  return relative(ROOT, path).replaceAll(sep, '/');
}

/** @param {FileResult} result */
function failuresIn({ name, status, message, assertionResults }) {
  const file = shortName(name);
  const failed = assertionResults.filter((test) => test.status === 'failed');
  if (failed.length === 0 && status === 'failed') {
    return [`${file}: ${firstLine(message) || 'before or after its tests; the output above says why'}`];
  }
  return failed.map(
    ({ ancestorTitles, title, failureMessages }) =>
      `${[file, ...ancestorTitles, title].join(' > ')}: ${firstLine(failureMessages[0] ?? '')}`,
  );
}

/** @param {string} text */
function firstLine(text) {
  return text.trim().split('\n', 1)[0] ?? '';
}

/**
 * Runs Vitest with its output shown. Resolves to the tally, the duration of each file and the reasons for skips.
 *
 * @param {readonly string[]} args
 * @param {{ env?: NodeJS.ProcessEnv, lowPriority?: boolean }} [options] `env` adds variables; `lowPriority` is as for
 *   `run`
 */
export async function runVitest(args, { env = {}, lowPriority = false } = {}) {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-tests-'));
  const reportPath = join(folder, 'report.json');
  try {
    const code = await run(
      process.execPath,
      [
        ...COMPUTING_FLAGS,
        'node_modules/vitest/vitest.mjs',
        'run',
        ...args,
        `--reporter=${PROGRESS_REPORTER}`,
        '--reporter=json',
        `--outputFile.json=${reportPath}`,
      ],
      { env: { ...process.env, ...env }, lowPriority },
    );
    const report = await readFile(reportPath, 'utf8').catch(() => null);
    const details = report === null ? {} : { files: fileTimes(report), skips: skipReasons(report) };
    return { ...countReport(report, code), ...details };
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
