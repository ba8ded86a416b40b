import type { LogReader, LogWatch } from '../../lab/cluster/logReader';
import type { LogRange, LogsView } from '../../shared/cluster/logView';

/** The logs that one window looks at, whichever cluster runs. */
export class WatchedLogs {
  private range: LogRange | null = null;
  /** Null while the window does not look, or no cluster runs. */
  private current: { readonly reader: Pick<LogReader, 'watch'>; readonly watch: LogWatch } | null = null;

  /** @param range null: the window looks no more */
  show(range: LogRange | null): void {
    this.range = range;
    if (range === null) this.end();
    else this.current?.watch.show(range);
  }

  /** What has changed since the last call; null when nothing has. @param reader of the cluster that runs */
  take(reader: Pick<LogReader, 'watch'> | null): LogsView | null {
    if (this.current?.reader !== reader) this.end();
    if (this.range === null || reader === null) return null;
    this.current ??= { reader, watch: reader.watch(this.range) };
    return this.current.watch.take();
  }

  private end(): void {
    this.current?.watch.end();
    this.current = null;
  }
}
