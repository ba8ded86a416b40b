import { parseQueueAddress, type QueueAddress } from '../../shared/sweep/queueAddress';

/** A password that stands beside a queue's address is in nobody's list of processes. */
export const PASSWORD_VARIABLE = 'RAFT_LAB_QUEUE_PASSWORD';

/** @throws LabError `bad-argument` */
export function queueAddressOf(text: string, env: NodeJS.ProcessEnv = process.env): QueueAddress {
  return parseQueueAddress(text, env[PASSWORD_VARIABLE] ?? null);
}
