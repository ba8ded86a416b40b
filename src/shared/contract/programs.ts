import { z } from 'zod';
import { LabError } from '../basics/errors';
import { measuredSystemSchema, type MeasuredSystem } from '../cluster/wantedCluster';

/** A path as a user types or pastes it. */
export const typedPathSchema = z.string().trim().min(1).max(4096);

export const programChoiceSchema = z.strictObject({
  system: measuredSystemSchema,
  /** Null: search the PATH. */
  path: typedPathSchema.nullable(),
});
export type ProgramChoice = z.infer<typeof programChoiceSchema>;

/** The program that the lab would start for a system. */
export type ProgramStatus = {
  readonly system: MeasuredSystem;
  /** Null: the PATH is searched. */
  readonly chosen: string | null;
} & ({ readonly path: string; readonly version: string } | { readonly problem: string });

/** A system's program cannot be used. The window offers to choose another. */
export class ProgramError extends LabError {
  constructor(
    readonly program: MeasuredSystem,
    message: string,
  ) {
    super('unsupported', message);
  }
}
