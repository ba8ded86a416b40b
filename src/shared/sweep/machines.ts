import { z } from 'zod';
import { count, inSeries, percent, plural } from '../basics/format';
import { plainLine } from '../basics/plainLine';

/** A comparison of one machine's trials on real nodes with the trials of all machines in the same cells. */
const machineTrialsSchema = z.object({
  /** Median over the machine's trials of (downtime ÷ the median downtime of the trial's cell). */
  downtimeRatio: z.number(),
  /** The direction in which the machine's downtimes differ significantly from the others', or null if they do not. */
  differs: z.enum(['shorter', 'longer']).nullable(),
  /** The fraction of the machine's trials that are clean (not contaminated by late timers or I/O). */
  clean: z.number().min(0).max(1),
});

/** A machine that is working on a distributed sweep, or has contributed to it. */
export const sweepMachineSchema = z.object({
  name: z.string().transform(plainLine),
  /** Trials finished by the machine: since the last start or resume while the sweep runs, and in total afterwards. */
  trials: z.int().min(0),
  /** The cells that the machine is running now. A long list is truncated. */
  cells: z.array(z.int().min(0)).readonly(),
  /** The reason the machine is not working on the sweep, or null if there is no problem. */
  problem: z.string().nullable(),
  /** Comparison with the other machines. Null while the sweep runs, for simulations, and if no trial has a downtime. */
  compared: machineTrialsSchema.nullable(),
});
export type SweepMachine = z.infer<typeof sweepMachineSchema>;

/**
 * Describes each machine whose downtimes differ from the others', or states that the machines agree. Returns no
 * sentences if fewer than two machines were compared.
 */
export function machinesInWords(machines: readonly SweepMachine[]): string[] {
  const compared = machines.flatMap((machine) =>
    machine.compared === null ? [] : [{ ...machine, ...machine.compared }],
  );
  if (compared.length < 2) return [];
  const odd = compared.filter(({ differs }) => differs !== null);
  if (odd.length === 0) {
    const names = inSeries(compared.map(({ name, trials }) => `${name} (${plural(trials, 'trial')})`));
    return [`The machines agree: downtimes on ${names} differ by no more than chance.`];
  }
  return odd.map(({ name, trials, differs, downtimeRatio, clean }) => {
    const by = percent(Math.abs(downtimeRatio - 1));
    return `${name} differs: its downtimes are ${differs ?? ''} than the others’ in the same cells, typically ${by} from the cell’s median (${count(trials)} trials, ${percent(clean)} clean).`;
  });
}
