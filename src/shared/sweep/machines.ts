import { z } from 'zod';
import { count, inSeries, percent, plural } from '../basics/format';
import { plainLine } from '../basics/plainLine';

/** How a machine's real trials compare with those of all machines in the same cells. */
const machineTrialsSchema = z.object({
  /** Its downtimes ÷ the median of their cell, the median of that. */
  downtimeRatio: z.number(),
  /** Whether they are shorter or longer than chance allows. */
  differs: z.enum(['shorter', 'longer']).nullable(),
  /** The share of its trials that are clean. */
  clean: z.number().min(0).max(1),
});

/** A machine that works on a sweep which is shared out, or has done so. */
export const sweepMachineSchema = z.object({
  name: z.string().transform(plainLine),
  /** So many trials it has done: since this start of the sweep, or where that is over, of all that there are. */
  trials: z.int().min(0),
  /** Cells that it works on now; of many some. */
  cells: z.array(z.int().min(0)).readonly(),
  /** Why it does nothing for the sweep, or null. */
  problem: z.string().nullable(),
  /** Null while the sweep goes on, in virtual time, and without trials that have a downtime. */
  compared: machineTrialsSchema.nullable(),
});
export type SweepMachine = z.infer<typeof sweepMachineSchema>;

/** Whether machines differ, in a sentence for each that does; empty where nothing was compared. */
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
    return `${name} differs: its downtimes are ${differs ?? ''} than the others’ in the same cells, by a median of ${by} (${count(trials)} trials, ${percent(clean)} clean).`;
  });
}
