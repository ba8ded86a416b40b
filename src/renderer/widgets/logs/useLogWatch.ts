import { onBeforeUnmount, watch } from 'vue';
import type { LogRange } from '../../../shared/cluster/logView';
import { useLabStore } from '../../state/cluster/labStore';
import { same } from '../../basics/same';
import { useLogsStore } from '../../state/logs/logsStore';
import { rangeFor } from '../../state/logs/logWindow';

/** Has the lab send the entries that are in view, for as long as the component is there. */
export function useLogWatch(): void {
  const lab = useLabStore();
  const logs = useLogsStore();
  let asked: LogRange | null = null;
  let asking = false;
  let wanted: LogRange | null = null;

  /** One question at a time: while somebody scrolls, only the last range counts. */
  async function ask(): Promise<void> {
    if (asking) return;
    asking = true;
    while (!same(asked, wanted)) {
      asked = wanted;
      await lab.attempt((api) => api.watchLogs(asked));
    }
    asking = false;
  }

  watch(
    () =>
      lab.connection.kind === 'connected' && logs.columns > 0
        ? rangeFor(logs.watchedFrom, logs.columns, lab.running?.nodes.length ?? 0)
        : null,
    (range) => {
      // A lab that was gone has forgotten what it was asked for.
      if (range === null) asked = null;
      wanted = range;
      lab.keepLogs(range !== null);
      if (range !== null) void ask();
    },
    { immediate: true },
  );

  onBeforeUnmount(() => {
    wanted = null;
    lab.keepLogs(false);
    if (lab.connection.kind === 'connected') void ask();
  });
}
