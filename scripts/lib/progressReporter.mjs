import { DefaultReporter } from 'vitest/node';

/** Vitest's report with one counted line per file. It never moves the cursor, because several runs share a terminal. */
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

  /** @override @param {import('vitest/node').TestModule} file */
  printTestModule(file) {
    this.#done += 1;
    const seconds = (file.diagnostic().duration / 1000).toFixed(1);
    const place = `[${file.project.name} ${this.#done}/${this.#total}]`;
    this.log(`${place} ${file.state()} ${file.relativeModuleId} ${seconds} s`);
    for (const test of file.children.allTests('failed')) this.log(`  failed: ${test.fullName}`);
  }
}
