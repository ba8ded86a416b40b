import { expect, it } from 'vitest';
import {
  changesLinks,
  isCut,
  linksAfter,
  linkSnapshots,
  NO_FAULTS,
  withNewcomer,
} from '../../../src/lab/cluster/linkFaults';
import { actionsFor } from '../../../src/shared/experiment/conditionActions';

const NODES = [1, 2, 3, 4, 5];
const after = (actions) =>
  actions.filter(changesLinks).reduce((so, one) => linksAfter(so, one, NODES), NO_FAULTS);

it.each([
  ['an isolation', [{ type: 'isolate', node: 1 }]],
  ['a partition', [{ type: 'partition', groups: [[1, 2]] }]],
  ['a cut in one direction', [{ type: 'cut', from: 4, to: 2, both: false }]],
  [
    'all three',
    [
      { type: 'partition', groups: [[1, 2]] },
      { type: 'isolate', node: 5 },
      { type: 'cut', from: 3, to: 4, both: false },
    ],
  ],
])('a new cluster gets %s as the user made it', (_, actions) => {
  const links = linkSnapshots(after(actions), NODES);
  const restored = after(actionsFor({ slowDisks: [], links, down: [] }, NODES.length));
  expect(linkSnapshots(restored, NODES)).toEqual(links);

  const reachedByNewcomer = (faults) =>
    NODES.filter((node) => !isCut(withNewcomer(faults, 6, NODES), 6, node));
  expect(reachedByNewcomer(restored)).toHaveLength(reachedByNewcomer(after(actions)).length);
});
