import type { Cluster } from './cluster';

/** Waits until `holds` returns true, checking on every cluster state change, or until `withinMs` has elapsed. */
export async function until(cluster: Cluster, holds: () => boolean, withinMs: number): Promise<void> {
  if (holds()) return;
  await new Promise<void>((resolve) => {
    const end = (): void => {
      clearTimeout(timeout);
      unsubscribe();
      resolve();
    };
    const timeout = setTimeout(end, cluster.clock.realMs(withinMs));
    const unsubscribe = cluster.events.onChange(() => {
      if (holds()) end();
    });
  });
}
