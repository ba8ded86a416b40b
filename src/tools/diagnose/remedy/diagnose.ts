import type { DiagnoseSettings, Diagnosis } from '../../../shared/diagnosis/diagnosis';
import { readFindings, type LogSources, type ReadOptions } from '../diagnosis/readFindings';
import { remedyFor } from './remedy';

type DiagnoseOptions = DiagnoseSettings & ReadOptions;

/**
 * Reads logs, finds their elections and recommends a remedy.
 *
 * @throws LabError `bad-file` for unusable logs; `bad-argument` if the `present` configuration cannot be parsed
 */
export async function diagnose(sources: LogSources, options: DiagnoseOptions = {}): Promise<Diagnosis> {
  const { findings, otherFiles } = await readFindings(sources, options);
  return { ...findings, remedy: remedyFor(findings, otherFiles, options) };
}
