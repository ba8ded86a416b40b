import type { SystemId } from '../../../src/shared/systems';
import { timeoutOf } from '../../../src/tools/advisor/candidates';
import { readConfiguration } from '../../../src/tools/advisor/configuration/readKeys';

/** Returns each server's timeout, the one timeout that all have, that of the least stable reading, or the refusal. */
export function timeoutsIn(id: SystemId, text: string) {
  const read = readConfiguration(id, text);
  if ('problem' in read) return read.problem;
  if (read.unused?.includes('least stable reading')) return { least: timeoutOf(read.setting) };
  return read.mixed?.servers.map(({ setting }) => timeoutOf(setting)) ?? timeoutOf(read.setting);
}
