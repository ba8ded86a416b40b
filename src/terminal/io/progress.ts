import { interval, percent, plural, timeLeft } from '../../shared/basics/format';
import type { MeasurementProgress } from '../../shared/contract/measurement';
import type { TrialStatistics } from '../../shared/results/runStatistics';
import { printable } from './output';

const BAR_WIDTH = 24;
/** In a pipe: how many lines the whole work has. */
const PIPE_LINES = 10;

/** Where progress goes: standard error, as standard output is for the result. */
export interface ProgressStream {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(text: string): unknown;
}

/** Shows how far a measurement is: one line that redraws itself on a terminal, a few plain lines in a pipe. */
export class ProgressDisplay {
  private linesPrinted = 0;

  constructor(private readonly stream: ProgressStream) {}

  show(progress: MeasurementProgress): void {
    this.showShare(progress, () => inWords(progress));
  }

  /** Progress of any work. `words` is called only when there is something to write. */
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

  /** Some terminals do not say how wide they are, or say 0. */
  private get columns(): number {
    const { columns = 0 } = this.stream;
    return columns > 0 ? columns : 80;
  }

  /** A line of its own, above the progress. */
  say(text: string): void {
    this.end();
    this.stream.write(`${printable(text)}\n`);
  }

  /** Leaves the terminal's line empty for what comes next. */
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
  const left = remainingMs === null ? '' : `${timeLeft(remainingMs)} left`;
  return [`${done}/${total}`, rate, left, rateInShort(summary)].filter((part) => part !== '').join(' · ');
}

/** The rate so far, in a few words. */
function rateInShort(summary: TrialStatistics): string {
  const { value } = summary.splitVoteRate;
  const { spurious, rejoin } = summary;
  if (spurious !== undefined) return plural(spurious.elections, 'spurious election');
  if (rejoin !== undefined) return `${plural(rejoin.leaderDeposed.successes, 'leader')} deposed`;
  return value === null
    ? 'split votes n/a'
    : `split votes ${percent(value)} (${interval(summary.splitVoteRate)})`;
}
