import { messageOf } from '../../../shared/basics/errors';
import { savedFileSchema, type FileOffer } from '../../../shared/results/export';
import { plural } from '../../basics/format';
import type { Chart, Figure } from '../../../shared/figures/plot';
import { download, save } from './download';
import { useToastStore } from '../view/toastStore';
import type { CsvTable } from '../../../shared/basics/csv';
import { chartFile, csvBlob, fileNameFor, type ChartFormat } from './chartFile';

export function useSaving() {
  const toasts = useToastStore();

  /** Shows a "saved" toast in a browser. In Electron, `heard` reports the outcome of the save dialog instead. */
  function handedOver(fileName: string, rows: number | null): void {
    if (window.raftLab !== undefined) return;
    toasts.done(`${fileName} saved to your downloads${rows === null ? '' : ` — ${plural(rows, 'row')}`}`);
  }

  /** Saves a blob as a download and reports it. @param rows number of rows of a table, or null for other files */
  function saveFile(fileName: string, content: Blob, rows: number | null): void {
    save(fileName, content);
    handedOver(fileName, rows);
  }

  function saveTable(description: string, table: CsvTable): void {
    saveFile(fileNameFor(description, 'csv'), csvBlob(table), table.rows.length);
  }

  /** Downloads a file that the lab has offered. @throws Error with a message for the user if it cannot be fetched */
  async function saveOffer(offer: FileOffer): Promise<void> {
    await download(offer);
    handedOver(offer.fileName, offer.rows);
  }

  /** Shows a toast with the outcome of an Electron download. @param message an unvalidated `SavedFile` */
  function heard(message: unknown): void {
    const parsed = savedFileSchema.safeParse(message);
    if (!parsed.success) return;
    const file = parsed.data;
    switch (file.state) {
      case 'completed':
        toasts.done(`Saved as ${file.path}`, {
          label: 'Show in folder',
          run: () => window.raftLab?.showSaved(file.path),
        });
        break;
      case 'cancelled':
        break;
      case 'failed':
        toasts.problem(`${file.fileName} was not saved. ${file.problem}`);
        break;
    }
  }

  async function saveChart(chart: Chart<Figure>, name: string, format: ChartFormat): Promise<void> {
    try {
      const { fileName, content, rows } = await chartFile(chart, name, format);
      saveFile(fileName, content, rows);
    } catch (error) {
      toasts.problem(`The ${format.toUpperCase()} was not saved. ${messageOf(error)}`);
    }
  }

  return { saveFile, saveTable, saveOffer, saveChart, heard };
}
