import { z } from 'zod';
import { LabError } from '../basics/errors';
import { measuredSystemSchema, type MeasuredSystem } from '../cluster/wantedCluster';

export const typedPathSchema = z.string().trim().min(1).max(4096);

export const programChoiceSchema = z.strictObject({
  system: measuredSystemSchema,
  /** Path of the executable, or null to search the PATH. */
  path: typedPathSchema.nullable(),
});
export type ProgramChoice = z.infer<typeof programChoiceSchema>;

/** The executable that the lab would start for a system, or the reason why it cannot. */
export type ProgramStatus = {
  readonly system: MeasuredSystem;
  /** The path that the user chose, or null if the PATH is searched. */
  readonly chosen: string | null;
} & ({ readonly path: string; readonly version: string } | { readonly problem: string });

/** Thrown if a system's executable is unusable. The window then offers to choose another. */
export class ProgramError extends LabError {
  constructor(
    readonly program: MeasuredSystem,
    message: string,
  ) {
    super('unsupported', message);
  }
}
