import { parentPort, workerData } from 'node:worker_threads';
import { createBirpc } from 'birpc';
import { setAudience } from '../shared/basics/audience';
import { cancellable } from '../lab/predict/cancellation';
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
  predict: (question, running, budgetEvents, flag) =>
    cancellable(flag, async () =>
      (await import('../lab/predict/computePrediction')).computePrediction(question, running, budgetEvents),
    ),
  recommend: (question, flag) =>
    cancellable(flag, async () =>
      (await import('../lab/predict/choice/recommendRange')).recommendRange(question),
    ),
  whatHelps: (question, flag) =>
    cancellable(flag, async () => (await import('../lab/predict/choice/improvements')).whatHelps(question)),
  prefer: ({ settings, nodes }, flag) =>
    cancellable(flag, async () =>
      (await import('../lab/predict/choice/preferLeaders')).settingsPreferring(settings, nodes),
    ),
  forecast: (cluster, flag) =>
    cancellable(flag, async () => (await import('../lab/predict/forecast')).forecastFor(cluster)),
  risks: (cluster, kind, flag) =>
    cancellable(flag, async () => (await import('../lab/predict/forecast')).risksFor(cluster, kind)),
  stability: async (cluster) => (await import('../lab/predict/choice/stability')).stabilityOf(cluster),
  cellPrediction: async (...args) => (await import('../lab/predict/forecast')).cellPrediction(...args),
  caveats: (experiment, flag) =>
    cancellable(flag, async () => (await import('../lab/predict/forecast')).runCaveatsIn(experiment)),
  curve: (request, flag) =>
    cancellable(flag, async () => (await import('../lab/predict/choice/predictCurve')).predictCurve(request)),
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
