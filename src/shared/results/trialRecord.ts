import { z } from 'zod';
import type { compactRecordSchema, trialRecordSchema } from './trialColumns';

/** This file defines the records of an experiment. docs/measuring.md explains the terminology. */

/** One row of trials.csv. */
export type TrialRecord = z.infer<typeof trialRecordSchema>;

/** A trial of a stored run. One that was imported from a compact CSV has null for `splitTerms` and all that it lacks. */
export type StoredTrial = TrialRecord | z.infer<typeof compactRecordSchema>;

export const failedTermClassSchema = z.enum(['split', 'preempted', 'refused', 'noQuorum', 'lost']);
export type FailedTermClass = z.infer<typeof failedTermClassSchema>;

export const SPURIOUS_CAUSES = [
  'lateHeartbeat',
  'lostDatagrams',
  'stall',
  'paused',
  'asymmetricLink',
] as const;
/**
 * Why a server campaigned although its leader was alive and connected to a majority: the heartbeat was late or lost,
 * the leader sent it late (`stall`: a late timer, a slow write or a stalled process, which the messages do not tell
 * apart), either node was paused, or only the link from the leader was cut. If the leader
 * had stepped down (CheckQuorum), the causes refer to a follower's replies instead.
 */
export type SpuriousCause = (typeof SPURIOUS_CAUSES)[number];

export type TrialPoint = Pick<TrialRecord, 'trial' | 'downtimeMs'>;

/** Display names of the causes of spurious elections. `unknown` means that no cause could be established. */
export const SPURIOUS_CAUSE_IN_WORDS: Readonly<Record<SpuriousCause | 'unknown', string>> = {
  lateHeartbeat: 'late heartbeat',
  lostDatagrams: 'lost messages',
  stall: 'sent late (timer, disk or CPU)',
  paused: 'paused process',
  asymmetricLink: 'one-way link',
  unknown: 'unknown',
};

export const SPURIOUS_COLUMN = {
  lateHeartbeat: 'spuriousLateHeartbeat',
  lostDatagrams: 'spuriousLostDatagrams',
  stall: 'spuriousStall',
  paused: 'spuriousPaused',
  asymmetricLink: 'spuriousAsymmetricLink',
} as const satisfies Record<SpuriousCause, keyof TrialRecord>;

/** One row of terms.csv: a term that had a candidate. */
export interface TermRecord {
  readonly runId: string;
  readonly trial: number;
  readonly term: number;
  readonly candidates: readonly number[];
  readonly votes: readonly { readonly voter: number; readonly candidate: number }[];
  readonly leader: number | null;
  /** `won` if the term elected a leader, otherwise the reason why it did not. */
  readonly outcome: 'won' | FailedTermClass;
  readonly startedMs: number;
  readonly endedMs: number | null;
}
