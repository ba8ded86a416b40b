/** This file migrates a run's experiment.json. */

interface RunFile {
  readonly runId: string;
  readonly startedAt: string;
  readonly sweepId?: string | undefined;
  readonly unknownSettings?: readonly string[] | undefined;
}

/** Up to 0.6.0, a cell did not record its sweep. @param ofFolder the sweep in whose folder the run lies, if any */
export function withSweepId<File extends RunFile>(stored: File, ofFolder: string | undefined): File {
  return ofFolder === undefined ? stored : { sweepId: ofFolder, ...stored };
}

/** Returns the sweep that measured a cell. A cell that `withSweepId` named shows only by its start that it is a copy. */
export function originalSweepId({ runId, startedAt, sweepId }: RunFile, all: readonly RunFile[]) {
  return all.find((other) => other.startedAt === startedAt && other.runId === runId)?.sweepId ?? sweepId;
}

/** An import of 0.1.0 does not list its unknown settings. @param lacking those that a CSV of that time lacked */
export async function withUnknownSettings<File extends RunFile>(
  stored: File,
  lacking: readonly string[],
  isImported: () => Promise<boolean>,
): Promise<File> {
  return stored.unknownSettings === undefined && (await isImported())
    ? { ...stored, unknownSettings: lacking }
    : stored;
}
