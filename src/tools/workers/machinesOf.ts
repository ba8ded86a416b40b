import type { SweepMachine } from '../../shared/sweep/machines';
import type { WorkerState } from './messages';

/**
 * Lists a distributed sweep's machines: the connected workers, then those that contributed trials and left.
 * @param run id of the current execution of the sweep
 * @param problems for each worker, the reason it cannot work on the sweep, or null
 * @param done number of finished trials by machine name
 */
export function machinesOf(
  run: string,
  workers: readonly WorkerState[],
  problems: readonly (string | null)[],
  done: ReadonlyMap<string, number>,
): SweepMachine[] {
  const machines = workers.map((worker, i) => {
    const cells = worker.work.filter((work) => work.run === run).map(({ cell }) => cell);
    const { name } = worker;
    const trials = done.get(name) ?? 0;
    return { name, trials, cells: [...new Set(cells)], problem: problems[i] ?? null, compared: null };
  });
  const gone = [...done].filter(([name]) => !workers.some((worker) => worker.name === name));
  return [
    ...machines,
    ...gone.map(([name, trials]) => ({
      name,
      trials,
      cells: [],
      problem: 'It has left, or cannot be reached.',
      compared: null,
    })),
  ];
}
