import { diagnose } from './remedy/diagnose';
import { diagnosisReportPage } from './diagnosisReport';
import { textFile } from '../../lab/runs/outgoingFile';
import { FileExchange, type ExchangeCalls } from './fileExchange';
import { builtWorkerEntry, WorkerThread } from '../../lab/threads/workerThread';
import { LabError } from '../../shared/basics/errors';
import type { LabApi } from '../../shared/contract/calls';
import type { ReadingStep } from '../../shared/contract/diagnosing';
import type { Diagnosis } from '../../shared/diagnosis/diagnosis';
import { VERSION } from '../../service/version';
import type { FileOffers } from '../../service/windows/fileOffers';

type Step = ReadingStep<Diagnosis>;

interface Reader {
  ask(question: (calls: ExchangeCalls<Diagnosis>) => Promise<Step>): Promise<Step>;
  close(): Promise<void>;
}

/** Diagnoses the log files of one app window. Each diagnosis runs in its own thread, and the files are not stored. */
export class LogReading {
  #reader: Reader | null = null;
  #diagnosis: Diagnosis | null = null;

  readonly calls = {
    startDiagnosis: (request) => {
      void this.close();
      this.#reader = newReader();
      return this.#step((calls) => calls.startReading(request));
    },
    sendChunk: (chunk) => this.#step((calls) => calls.supplyChunk(chunk)),
    closeDiagnosis: () => this.close(),
    exportDiagnosis: async () => {
      if (this.#diagnosis === null)
        throw new LabError('not-running', 'There is no diagnosis to export: add logs first.');
      const page = diagnosisReportPage(this.#diagnosis, VERSION);
      return Promise.resolve(this.files.offer(textFile('diagnosis.html', 'text/html', page)));
    },
  } satisfies Partial<LabApi>;

  constructor(private readonly files: FileOffers) {}

  async close(): Promise<void> {
    const reader = this.#reader;
    this.#reader = this.#diagnosis = null;
    await reader?.close();
  }

  async #step(question: Parameters<Reader['ask']>[0]): Promise<Step> {
    const reader = this.#reader;
    if (reader === null) throw cancelled();
    let step: Step;
    try {
      step = await reader.ask(question);
    } catch (error) {
      if (this.#reader !== reader) throw cancelled();
      await this.close();
      throw error;
    }
    if (this.#reader !== reader) throw cancelled();
    if (step.type === 'done') {
      void this.close();
      this.#diagnosis = step.result;
    }
    return step;
  }
}

function newReader(): Reader {
  const entry = builtWorkerEntry();
  if (entry !== null) return new WorkerThread<ExchangeCalls<Diagnosis>>(entry);
  const exchange = new FileExchange(diagnose);
  return {
    ask: (question) => question(exchange.calls),
    close: () => {
      exchange.close();
      return Promise.resolve();
    },
  };
}

function cancelled(): LabError {
  return new LabError('busy', 'The diagnosis was cancelled.');
}
