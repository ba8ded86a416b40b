import type { LogReader, LogWatch } from '../../lab/cluster/logReader';
import type { LogRange, LogsView } from '../../shared/cluster/logView';

/** One window's subscription to a range of the nodes' logs. It carries over when the cluster is replaced. */
export class WatchedLogs {
  private range: LogRange | null = null;
  /** The active log watch and its reader, or null if the window shows no logs or no cluster is running. */
  private current: { readonly reader: Pick<LogReader, 'watch'>; readonly watch: LogWatch } | null = null;

  /** Sets the range of log entries to watch, or stops watching if `range` is null. */
  show(range: LogRange | null): void {
    this.range = range;
    if (range === null) this.end();
    else this.current?.watch.show(range);
  }

  /** Returns the watched logs if changed since the last call, else null. `reader` is null if no cluster runs. */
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
