import { parentPort } from 'node:worker_threads';
import { createBirpc } from 'birpc';
import type { Diagnosis } from '../shared/diagnosis/diagnosis';
import { advise } from './advice/advise';
import type { AdviseCalls } from './advice/advisor';
import type { PredictCalls } from './predict/predict';
import { computePrediction } from './predict/computePrediction';
import { diagnose } from './remedy/diagnose';
import { simulatePacked, type SimulateCalls } from './simulation/simulatorPool';
import { FileExchange, type ExchangeCalls } from './threads/fileExchange';
import { viewOrRefusal, type TraceCalls } from './traces/viewTraceInThread';

/** Runs in a thread of its own and answers the calls of a `WorkerThread`, one after another. */
const port = parentPort;
if (port === null) throw new Error('worker.js is started by the lab, as a worker thread.');

createBirpc<object, AdviseCalls & PredictCalls & SimulateCalls & TraceCalls & ExchangeCalls<Diagnosis>>(
  {
    advise,
    predict: computePrediction,
    simulate: simulatePacked,
    viewTrace: viewOrRefusal,
    ...new FileExchange(diagnose).calls,
  },
  {
    post: (data) => {
      port.postMessage(data);
    },
    on: (listener) => port.on('message', listener),
  },
);
