import { parentPort, workerData } from 'node:worker_threads';
import { createBirpc } from 'birpc';
import { setAudience } from '../shared/basics/audience';
import type { PredictCalls } from '../lab/predict/predict';
import type { ReplayCalls } from '../lab/replay/replayInThread';
import { simulatePacked, type SimulateCalls } from '../lab/simulation/simulatorPool';
import type { ThreadAnswers } from '../lab/threads/workerThread';
import { TOOLS } from './toolList';

/** Port on which this worker thread answers the calls of a `WorkerThread`. */
const port = parentPort;
if (port === null) throw new Error('worker.js is started by the lab, as a worker thread.');
if (workerData === 'window') setAudience('window');

// Prediction code is imported on demand, because a simulation starts one worker thread per processor.
const answers: ThreadAnswers<PredictCalls & ReplayCalls & SimulateCalls> = {
  calculate: async (...args) => (await import('../lab/predict/calculations')).calculateHere(...args),
  replay: async (...args) => (await import('../lab/replay/replayStored')).replayStored(...args),
  simulate: simulatePacked,
};
for (const { threadCalls } of TOOLS) Object.assign(answers, threadCalls);

createBirpc(answers, {
  post: (data) => {
    port.postMessage(data);
  },
  on: (listener) => port.on('message', listener),
});
