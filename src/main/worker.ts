import { parentPort } from 'node:worker_threads';
import { createBirpc } from 'birpc';
import type { PredictCalls } from '../lab/predict/predict';
import { simulatePacked, type SimulateCalls } from '../lab/simulation/simulatorPool';
import type { ThreadAnswers } from '../lab/threads/workerThread';
import { TOOLS } from './toolList';

/** Port on which this worker thread answers the calls of a `WorkerThread`. */
const port = parentPort;
if (port === null) throw new Error('worker.js is started by the lab, as a worker thread.');

// Prediction code is imported on demand, because a simulation starts one worker thread per processor.
const answers: ThreadAnswers<PredictCalls & SimulateCalls> = {
  predict: async (...args) => (await import('../lab/predict/computePrediction')).computePrediction(...args),
  recommend: async (question) => (await import('../lab/predict/recommendRange')).recommendRange(question),
  prefer: async (...args) => (await import('../lab/predict/preferLeaders')).preferLeaders(...args),
  forecast: async (experiment) => (await import('../lab/predict/forecast')).forecastOf(experiment),
  caveats: async (experiment) => (await import('../lab/predict/forecast')).rateCaveatsIn(experiment),
  curve: async (request) => (await import('../lab/predict/predictCurve')).predictCurve(request),
  simulate: simulatePacked,
};
for (const { threadCalls } of TOOLS) Object.assign(answers, threadCalls);

createBirpc(answers, {
  post: (data) => {
    port.postMessage(data);
  },
  on: (listener) => port.on('message', listener),
});
