import { duration, interval, percent, plural } from '../../shared/basics/format';
import type { MeasurementProgress } from '../../shared/contract/measurement';
import type { TrialStatistics } from '../../shared/results/runStatistics';
import { printable } from './output';

const BAR_WIDTH = 24;
/** Number of progress lines printed over the whole job when the stream is not a terminal. */
const PIPE_LINES = 10;

/** The stream for progress output. Normally standard error, because standard output carries the result. */
interface ProgressStream {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(text: string): unknown;
}

/** Displays progress: a single updating line on a terminal, or a few plain lines in a pipe. */
export class ProgressDisplay {
  private linesPrinted = 0;

  constructor(private readonly stream: ProgressStream) {}

  show(progress: MeasurementProgress): void {
    this.showShare(progress, () => inWords(progress));
  }

  /** Displays the progress of any task. `words` builds the status text and is called only when a line is written. */
  showShare({ done, total }: { readonly done: number; readonly total: number }, words: () => string): void {
    // An estimated total can rise again after it was reached.
    if (done < total) this.linesPrinted = Math.min(this.linesPrinted, PIPE_LINES - 1);
    if (this.stream.isTTY === true) {
      const line = ` ${bar(done / total)}  ${printable(words())}`;
      this.stream.write(`\r\x1b[2K${line.slice(0, this.columns - 1)}`);
    } else if (done >= ((this.linesPrinted + 1) * total) / PIPE_LINES) {
      this.linesPrinted = Math.floor((done * PIPE_LINES) / total);
      this.stream.write(`${printable(words())}\n`);
    }
  }

  /** Terminal width in characters. Defaults to 80, because some terminals report no width or 0. */
  private get columns(): number {
    const { columns = 0 } = this.stream;
    return columns > 0 ? columns : 80;
  }

  /** Prints a message on its own line, above the progress bar. */
  say(text: string): void {
    this.end();
    this.stream.write(`${printable(text)}\n`);
  }

  /** Erases the progress line on a terminal. */
  end(): void {
    if (this.stream.isTTY === true) this.stream.write('\r\x1b[2K');
  }
}

function bar(fraction: number): string {
  const full = Math.round(fraction * BAR_WIDTH);
  return '█'.repeat(full) + '░'.repeat(BAR_WIDTH - full);
}

function inWords({ done, total, elapsedMs, remainingMs, summary }: MeasurementProgress): string {
  const rate = elapsedMs > 0 && done > 0 ? `${((done / elapsedMs) * 1000).toFixed(1)} trials/s` : '';
  const left = remainingMs === null ? '' : `${duration(remainingMs, 'coarse')} left`;
  return [`${done}/${total}`, rate, left, rateInShort(summary)].filter((part) => part !== '').join(' · ');
}

/** Formats the headline result so far: spurious elections, deposed leaders or the split-vote rate. */
function rateInShort(summary: TrialStatistics): string {
  const { value } = summary.splitVoteRate;
  const { spurious, rejoin } = summary;
  if (spurious !== undefined) return plural(spurious.elections, 'spurious election');
  if (rejoin !== undefined) return `${plural(rejoin.leaderDeposed.successes, 'leader')} deposed`;
  return value === null
    ? 'split votes n/a'
    : `split votes ${percent(value)} (${interval(summary.splitVoteRate)})`;
}
