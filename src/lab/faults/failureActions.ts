import { nodeLetter } from '../../shared/basics/ids';
import {
  FAILURES,
  type FailureName,
  type FailureRoles,
  type FailureStep,
} from '../../shared/cluster/failures';
import type { Cluster } from '../cluster/cluster';
import { perform, ruledCluster } from './actions';
import { changeLinksTogether } from './linkActions';
import { whyImpossible } from './rules';

/**
 * Applies one step of a named failure to real nodes, without the actions that are in effect already. The cluster's state
 * changes before this function returns, and its promise resolves once the nodes follow.
 *
 * @throws LabError `unsupported` if the cluster cannot take one of the actions
 */
export async function performFailureStep(
  cluster: Cluster,
  name: FailureName,
  step: FailureStep,
  roles: FailureRoles,
): Promise<void> {
  const ruled = ruledCluster(cluster);
  const actions = step.actions(roles).filter((action) => whyImpossible(action, ruled) === null);
  const cuts = actions.filter((action) => action.type === 'cut');
  if (cuts.length < 2) {
    await Promise.all(actions.map((action) => perform(cluster, action)));
    return;
  }
  const links = cuts.map(({ from, to, both }) => `${nodeLetter(from)}${both ? '–' : '→'}${nodeLetter(to)}`);
  const text = `${FAILURES[name].title}: ${links.join(', ')} are cut`;
  const others = actions.filter((action) => action.type !== 'cut');
  await Promise.all([
    changeLinksTogether(cluster, cuts, { text, marker: name }),
    ...others.map((action) => perform(cluster, action)),
  ]);
}
