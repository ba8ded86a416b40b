import type { Diagnosis } from '../../shared/diagnosis/diagnosis';

/** A self-contained HTML page for a postmortem. @param version of Raft Lab */
export declare function diagnosisReportPage(diagnosis: Diagnosis, version: string): string;
