import type { Diagnosis } from '../../../shared/diagnosis/diagnosis';
import { readFindings, type LogSources, type ReadOptions } from '../diagnosis/readFindings';
import { remedyFor } from './remedy';

/**
 * Reads logs, finds their elections and recommends a remedy.
 *
 * @throws LabError `bad-file` for unusable logs; `bad-argument` if the `present` configuration cannot be parsed
 */
export async function diagnose(sources: LogSources, options: ReadOptions = {}): Promise<Diagnosis> {
  const { findings, otherFiles } = await readFindings(sources, options);
  return { ...findings, remedy: remedyFor(findings, otherFiles, options) };
}
