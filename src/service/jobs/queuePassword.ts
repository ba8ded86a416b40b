import { parseQueueAddress, type QueueAddress } from '../../shared/sweep/queueAddress';

/** Environment variable for the queue's password, which keeps the password out of process listings. */
export const PASSWORD_VARIABLE = 'RAFT_LAB_QUEUE_PASSWORD';

/** Parses a queue's address, with the password from the environment. @throws LabError `bad-argument` if invalid */
export function queueAddressOf(text: string): QueueAddress {
  return parseQueueAddress(text, process.env[PASSWORD_VARIABLE] ?? null);
}
