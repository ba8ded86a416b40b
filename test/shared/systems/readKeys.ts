import type { SystemId } from '../../../src/shared/systems';
import type { Problem, SystemSetting } from '../../../src/shared/systems/system';
import { readConfiguration } from '../../../src/tools/advisor/configuration/readKeys';

export function readKeys(id: SystemId, pasted: string): SystemSetting | Problem {
  const read = readConfiguration(id, pasted);
  return 'problem' in read ? read : read.setting;
}
