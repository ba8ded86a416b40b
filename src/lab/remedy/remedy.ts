import type { DiagnoseSettings, Remedy } from '../../shared/diagnosis/diagnosis';
import type { Findings, OtherFile } from '../../shared/diagnosis/findings';

export declare function remedyFor(
  findings: Findings,
  otherFiles: readonly OtherFile[],
  given?: DiagnoseSettings,
): Remedy;
