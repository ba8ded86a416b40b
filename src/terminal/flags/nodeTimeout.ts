import { LabError } from '../../shared/basics/errors';
import { SETTINGS } from '../../shared/settings/settings';
import type { SettingFlag } from './settings';

const { accepts, canonical } = SETTINGS.nodeTimeouts;
/** Matches the comma in `A=100-120,B=150-300`, or the space that PowerShell makes of it. */
const BETWEEN_RANGES = /(?<==[^=,\s]+)[, ]+(?=\w\d?(?:[+, ]\w\d?)*=)/;

/** `--node-timeout`, which can be repeated. Its value is the text of the setting `nodeTimeouts`. */
export const NODE_TIMEOUT_FLAG: SettingFlag = {
  placeholder: '<node=min-max>',
  about:
    'Election timeout range of one node, such as A=150-300, or of several: A+B=150-300. The node with the shortest range usually leads, but with CheckQuorum all nodes need the same minimum. Can be repeated. The default heartbeat is then half of the lowest minimum',
  group: 'Cluster',
  absent: undefined,
  read(texts, name) {
    const ranges = texts
      .flatMap((text) => text.split(BETWEEN_RANGES))
      .flatMap((text) => {
        const [, nodes = '', range = ''] = /^([^=]+)=(.+)$/s.exec(text) ?? [];
        const each = nodes
          .trim()
          .split(/\s*[+,]\s*|\s+/)
          .map((node) => `${node}:${range}`);
        if (each.every((one) => accepts(one))) return each;
        throw new LabError(
          'bad-argument',
          `${name} must be a node’s letter and its range in ms, such as A=150-300; got "${text}".`,
        );
      });
    return canonical(ranges.join('+'));
  },
};
