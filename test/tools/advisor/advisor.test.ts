import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { Advisor } from '../../../src/tools/advisor/advisor';
import type { AdviceRequest } from '../../../src/shared/predict/adviceRequest';
import { NO_DELAY } from '../../../src/shared/delays/distribution';
import { folderForTest } from '../../folders';

let folder: string;
let advisor: Advisor;
beforeEach(async () => {
  folder = folderForTest();
  const mute = join(folder, 'worker.mjs');
  await writeFile(
    mute,
    "import { parentPort } from 'node:worker_threads';\nparentPort.on('message', () => {});\n",
  );
  advisor = new Advisor(mute);
});
afterEach(async () => {
  await advisor.stop();
});

const REQUEST: AdviceRequest = {
  goal: { p99DowntimeMs: 1000, spuriousPerDay: 1, splitVotes: 0.1, heartbeatsPerSecond: null },
  environment: {
    nodes: 5,
    latency: { kind: 'fixed', ms: 1 },
    persist: NO_DELAY,
    loss: 0,
    stalls: { perDay: 0, duration: NO_DELAY },
    preVote: true,
    checkQuorum: true,
  },
  seed: 1,
};

const ask = (): Promise<string> =>
  advisor.advise(REQUEST).then(
    () => 'answered',
    (error: unknown) => String(error),
  );

it('the advisor cancels all but the newest request, even those sent during a cancellation', async () => {
  const first = ask();
  const second = ask();
  const third = ask();
  expect(await first).toContain('cancelled');
  expect(await second).toContain('cancelled');
  await advisor.stop();
  expect(await third).toContain('cancelled');
});
