import { importRun } from '../../../src/lab/runs/importRun';

/** Imports a trials CSV that must hold exactly one run, and returns that run's id. */
export async function importOne(...given: Parameters<typeof importRun>): Promise<string> {
  const runIds = await importRun(...given);
  if (runIds.length !== 1) throw new Error(`The file was imported as ${runIds.length} runs.`);
  return runIds[0];
}
