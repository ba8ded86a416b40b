import { defineStore } from 'pinia';
import { ref, shallowReactive } from 'vue';
import type { CsvTable } from '../../../shared/basics/csv';
import { messageOf } from '../../../shared/basics/errors';
import type { LabApi } from '../../../shared/contract/calls';
import type { Chart, Figure } from '../../../shared/figures/plot';
import type { ExportOutcome, FileOffer, WindowContent } from '../../../shared/results/export';
import { plural } from '../../basics/format';
import { useLabStore } from '../cluster/labStore';
import { useToastStore } from '../view/toastStore';
import { download, downloadOffline } from './download';
import {
  chartTable,
  fileNameFor,
  pictureContent,
  tableContent,
  textContent,
  type ChartFormat,
} from './fileContent';

/** An export shows its progress after this long, ms. Time in the save dialog does not count. */
const SLOW_MS = 1000;

export interface SlowExport {
  readonly fileName: string;
  /** The fraction that is written, or null if that is unknown. */
  readonly share: number | null;
}

/**
 * Store for the one path of all exports: the lab offers the file, the host asks for its place, and the lab writes it.
 * Callers take the name and everything that the content depends on from the screen before their first `await`.
 */
export const useSaving = defineStore('saving', () => {
  const lab = useLabStore();
  const toasts = useToastStore();
  /** The exports that show their progress, by the path of their offer. */
  const slow = shallowReactive(new Map<string, SlowExport>());
  /** Number of exports whose content this page still has to send, and which closing the page would lose. */
  const unsent = ref(0);

  function tell(fileName: string, outcome: ExportOutcome): void {
    // The message stays, because it may name the only whole copy of the file.
    if (outcome.state === 'failed') toasts.failure(`${fileName} was not saved. ${outcome.problem}`);
    if (outcome.state !== 'completed') return;
    const { savedAs, rows, warnings = [] } = outcome;
    if (warnings.length > 0) toasts.problem(warnings.join(' '));
    const size = rows === null ? '' : ` — ${plural(rows, 'row')}`;
    if (savedAs === null) toasts.done(`${fileName} saved to your downloads${size}`);
    else
      toasts.done(`Saved as ${savedAs}${size}`, {
        label: 'Show in folder',
        run: () => window.raftLab?.showSaved(savedAs),
      });
  }

  async function outcomeOf({ fileName, path }: FileOffer): Promise<ExportOutcome> {
    let sinceMs = performance.now();
    for (;;) {
      const status = await lab.lab().followExport(path).catch(failure);
      if (status.state === 'choosing') sinceMs = performance.now();
      else if (status.state !== 'saving') return status;
      else if (performance.now() - sinceMs >= SLOW_MS) slow.set(path, { fileName, share: status.share });
    }
  }

  async function save(offer: FileOffer): Promise<void> {
    download(offer);
    tell(offer.fileName, await outcomeOf(offer));
    slow.delete(offer.path);
  }

  const cancel = (path: string): Promise<boolean> => lab.attempt((api) => api.cancelExport(path));

  /** Saves a file that the lab makes. */
  async function saveOffer(ask: (api: LabApi) => Promise<FileOffer>): Promise<void> {
    await lab.attempt(async (api) => save(await ask(api)));
  }

  /** Saves a file that the window makes. The save dialog does not wait for the content. */
  async function saveContent(fileName: string, pending: Promise<WindowContent>): Promise<void> {
    // A failure may come before the offer, and is reported below.
    pending.catch(() => undefined);
    unsent.value += 1;
    // A browser's page outlives its lab, and may hold the only copy of a watch or a chart.
    const isAlone = window.raftLab === undefined && lab.connection.kind !== 'connected';
    try {
      await (isAlone ? saveOffline(fileName, pending) : sendToLab(fileName, pending));
    } catch (error) {
      tell(fileName, failure(error));
    }
    unsent.value -= 1;
  }

  async function sendToLab(fileName: string, pending: Promise<WindowContent>): Promise<void> {
    const offer = await lab.lab().exportFromWindow(fileName);
    void save(offer);
    try {
      await lab.lab().supplyExport({ path: offer.path, content: await pending });
    } catch (error) {
      await cancel(offer.path);
      throw error;
    }
  }

  async function saveOffline(fileName: string, pending: Promise<WindowContent>): Promise<void> {
    const content = await pending;
    downloadOffline(fileName, content);
    tell(fileName, { state: 'completed', savedAs: null, rows: content.rows });
  }

  function saveText(fileName: string, text: string | Promise<string>): void {
    void saveContent(fileName, Promise.resolve(text).then(textContent));
  }

  function saveTable(description: string, table: CsvTable | Promise<CsvTable>): void {
    const content = Promise.resolve(table).then((whole) => tableContent(whole, lab.hello?.version ?? ''));
    void saveContent(fileNameFor(description, 'csv'), content);
  }

  function saveChart(chart: Chart<Figure>, name: string, format: ChartFormat): void {
    const fileName = fileNameFor(name, format);
    try {
      if (format === 'csv') saveTable(name, chartTable(chart));
      else void saveContent(fileName, pictureContent(chart, format));
    } catch (error) {
      tell(fileName, failure(error));
    }
  }

  return { slow, unsent, cancel, saveOffer, saveText, saveTable, saveChart };
});

const failure = (error: unknown): ExportOutcome => ({ state: 'failed', problem: messageOf(error) });
