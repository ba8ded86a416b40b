import { afterAll, TestRunner } from 'vitest';
import { processorTimeMs } from '../scripts/lib/timing.mjs';

// Vitest runs a setup file before each test file's imports, and the first `afterAll` last.
const startMs = processorTimeMs();
const { file } = TestRunner.getCurrentSuite();
afterAll(() => {
  Object.assign(file.meta, { processorMs: processorTimeMs() - startMs });
});
