import type { DiagnoseSettings, Diagnosis } from '../../../shared/diagnosis/diagnosis';
import { readFindings } from '../diagnosis/readFindings';
import { remedyFor } from './remedy';

type ReadArguments = Parameters<typeof readFindings>;

export type LogSources = ReadArguments[0];
export type DiagnoseOptions = DiagnoseSettings & NonNullable<ReadArguments[1]>;

/**
 * Reads logs, finds their elections and recommends a remedy.
 *
 * @throws LabError `bad-file` for unusable logs; `bad-argument` if the `present` configuration cannot be parsed
 */
export async function diagnose(sources: LogSources, options: DiagnoseOptions = {}): Promise<Diagnosis> {
  const { findings, otherFiles } = await readFindings(sources, options);
  return { ...findings, remedy: remedyFor(findings, otherFiles, options) };
}
