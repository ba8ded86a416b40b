import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { DefaultReporter } from 'vitest/node';

/** @typedef {import('vitest/node').TestModule} TestModule */

/**
 * Prints one counted line per file, and saves the result for `runVitest` in Vitest's `--outputFile`. The reporter never
 * moves the cursor, because several runs share a terminal.
 */
export default class ProgressReporter extends DefaultReporter {
  #total = 0;
  #done = 0;

  constructor() {
    super({ isTTY: false });
  }

  /** @override @param {readonly import('vitest/node').TestSpecification[]} files */
  onTestRunStart(files) {
    this.#total = files.length;
    super.onTestRunStart(files);
  }

  /** @override @param {TestModule} file */
  printTestModule(file) {
    this.#done += 1;
    const { name, elapsedMs, processorMs } = timesOf(file);
    const seconds = (/** @type {number} */ ms) => `${(ms / 1000).toFixed(1)} s`;
    const place = `[${file.project.name} ${this.#done}/${this.#total}]`;
    this.log(`${place} ${file.state()} ${name} ${seconds(elapsedMs)}, processor ${seconds(processorMs)}`);
    for (const test of file.children.allTests('failed')) this.log(`  failed: ${test.fullName}`);
  }

  /** @override @param {Parameters<DefaultReporter['onTestRunEnd']>} ending */
  onTestRunEnd(...ending) {
    super.onTestRunEnd(...ending);
    const path = String(this.ctx.config.outputFile);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, JSON.stringify(resultOf(ending[0])));
  }
}

/** @param {readonly TestModule[]} files @returns {import('./vitest.mjs').Result} */
function resultOf(files) {
  const tests = (/** @type {import('vitest/node').TestState} */ state) =>
    files.flatMap((file) => [...file.children.allTests(state)]);
  return {
    passed: tests('passed').length,
    failures: files.flatMap(failuresIn),
    skips: tests('skipped').map((test) => /** @type {{ missing?: string }} */ (test.meta()).missing ?? null),
    files: files.map(timesOf),
  };
}

/** @param {TestModule} file */
function timesOf(file) {
  const { processorMs = 0 } = /** @type {{ processorMs?: number }} */ (file.meta());
  const { collectDuration, duration } = file.diagnostic();
  return { name: file.relativeModuleId, elapsedMs: collectDuration + duration, processorMs };
}

/** A file that fails in an import or a hook, or whose worker dies, counts as one failure. @param {TestModule} file */
function failuresIn(file) {
  const name = file.relativeModuleId;
  const failed = [...file.children.allTests('failed')];
  if (failed.length === 0 && !['passed', 'skipped'].includes(file.state()))
    return [`${name}: ${reasonOf(file.errors())}`];
  return failed.map((test) => `${name} > ${test.fullName}: ${reasonOf(test.result().errors)}`);
}

/** @param {readonly { message?: string }[]} [errors] */
function reasonOf(errors = []) {
  return errors[0]?.message?.trim().split('\n', 1)[0] ?? 'the output above says why';
}
