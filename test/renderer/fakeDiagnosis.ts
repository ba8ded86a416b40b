import { buffer } from 'node:stream/consumers';
import { FileExchange } from '../../src/tools/diagnose/fileExchange';
import type { LabApi } from '../../src/shared/contract/calls';
import type { WatchEntry, WatchRequest, WatchSummary } from '../../src/shared/contract/watching';
import type { Diagnosis } from '../../src/shared/diagnosis/diagnosis';

export const WATCH_START_MS = Date.UTC(2026, 0, 5, 8);

/** The calls of the Diagnose screen. Tests decide what is found. */
export class FakeDiagnosis {
  /** Gets the text of each file, by its name. */
  answer: (files: Readonly<Record<string, string>>) => Diagnosis | Promise<Diagnosis> = () => {
    throw new Error('No file is a known log.');
  };
  readonly requests: unknown[] = [];
  readonly watchRequests: WatchRequest[] = [];
  readonly entries: WatchEntry[] = [];
  /** Calls about the watch fail with it. */
  watchProblem: string | null = null;
  #summary: WatchSummary | null = null;
  #exchange: FileExchange<Diagnosis> | null = null;

  readonly calls = {
    startDiagnosis: (request) => {
      this.requests.push(request);
      this.#exchange?.close();
      this.#exchange = new FileExchange(async (files) => {
        const texts: Record<string, string> = {};
        for (const { name, chunks } of files) texts[name] = (await buffer(chunks)).toString();
        return this.answer(texts);
      });
      return this.#exchange.calls.startReading(request);
    },
    sendChunk: (chunk) => this.#exchange!.calls.supplyChunk(chunk),
    closeDiagnosis: () => Promise.resolve(this.#exchange?.close()),
    startWatch: (request) => {
      this.watchRequests.push(request);
      this.#summary = null;
      return this.#unlessBroken(undefined);
    },
    watchProgress: (known) =>
      this.#unlessBroken({
        fromMs: WATCH_START_MS,
        toMs: WATCH_START_MS + 40_000,
        entries: this.entries.slice(known),
        endpoints: [{ url: 'http://127.0.0.1:1', isResponding: true }],
        notes: [],
        summary: this.#summary,
      }),
    stopWatch: () => {
      this.#summary = {
        rows: [['Watched', '1 member']],
        advise: { command: 'raft-lab advise --for etcd', notes: [] },
      };
      return this.#unlessBroken(undefined);
    },
  } satisfies Partial<LabApi>;

  #unlessBroken<T>(answer: T): Promise<T> {
    return this.watchProblem === null
      ? Promise.resolve(answer)
      : Promise.reject(new Error(this.watchProblem));
  }
}
