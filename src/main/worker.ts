import { parentPort } from 'node:worker_threads';
import { createBirpc } from 'birpc';
import type { Diagnosis } from '../shared/diagnosis/diagnosis';
import type { AdviseCalls } from '../tools/advisor/advisor';
import type { PredictCalls } from '../lab/predict/predict';
import { simulatePacked, type SimulateCalls } from '../lab/simulation/simulatorPool';
import { FileExchange, type ExchangeCalls } from '../tools/diagnose/fileExchange';
import type { TraceCalls } from '../tools/check/viewTraceInThread';

/** Runs in a thread of its own and answers the calls of a `WorkerThread`. */
const port = parentPort;
if (port === null) throw new Error('worker.js is started by the lab, as a worker thread.');

type Calls = AdviseCalls & PredictCalls & SimulateCalls & TraceCalls & ExchangeCalls<Diagnosis>;
type Answers = {
  [Name in keyof Calls]: (
    ...args: Parameters<Calls[Name]>
  ) => Promise<Awaited<ReturnType<Calls[Name]>>> | ReturnType<Calls[Name]>;
};

// A simulation starts a thread on each processor, so the code of the other calls is loaded on demand.
createBirpc<object, Answers>(
  {
    advise: async (...args) => (await import('../tools/advisor/advise')).advise(...args),
    predict: async (...args) => (await import('../lab/predict/computePrediction')).computePrediction(...args),
    simulate: simulatePacked,
    viewTrace: async (files) => (await import('../tools/check/viewTraceInThread')).viewOrRefusal(files),
    ...new FileExchange(async (...args) =>
      (await import('../tools/diagnose/remedy/diagnose')).diagnose(...args),
    ).calls,
  },
  {
    post: (data) => {
      port.postMessage(data);
    },
    on: (listener) => port.on('message', listener),
  },
);
