import { same } from '../basics/same';
import { FIRST_SETTINGS } from '../cluster/settings';
import type { WantedCluster } from '../cluster/wantedCluster';
import type { Preferences } from '../contract/preferences';
import { timeoutsOf } from '../predict/timeouts';
import { adviceEnvironmentOf } from '../predict/adviceEnvironment';
import { describeCluster } from '../predict/description';
import { USUAL_GOALS, type Goals } from '../predict/goals';
import { targetSchema } from '../results/target';

const NAME = 'My own implementation';

/** The cluster and the goals of "My own implementation" up to 0.10.0. Each is undefined if the Advisor stored none. */
interface OwnImplementation {
  readonly cluster?: WantedCluster | undefined;
  readonly goals?: Goals | undefined;
}

/** Moves "My own implementation" to a saved preset and to Live's goals, with a notice if that changes either. */
export function withOwnOnLive(stored: Preferences, { cluster, goals }: OwnImplementation): Preferences {
  const moves = [...(cluster ? asPreset(stored, cluster) : []), ...(goals ? asLiveGoals(stored, goals) : [])];
  if (moves.length === 0) return stored;
  const sentences = moves.map(({ says }) => says).join(' ');
  return moves.reduce<Preferences>((all, { sections }) => ({ ...all, ...sections }), {
    ...stored,
    notice: `“${NAME}” has moved from the Advisor to Live. ${sentences}`,
  });
}

interface Move {
  readonly sections: Preferences;
  readonly says: string;
}

function asPreset(
  { cluster: live = FIRST_SETTINGS, presets = [] }: Preferences,
  cluster: WantedCluster,
): Move[] {
  if (same(asAdvised(cluster), asAdvised(live))) return [];
  let name = NAME;
  for (let copy = 2; presets.some((preset) => preset.name === name); copy++) name = `${NAME} ${copy}`;
  const says = `Its settings are saved under Presets, as “${name}”.`;
  return [{ sections: { presets: [...presets, { name, cluster }] }, says }];
}

/** Returns the parts of a cluster that the Advisor's form could hold. */
function asAdvised(cluster: WantedCluster) {
  return [cluster.system, timeoutsOf(cluster), adviceEnvironmentOf(describeCluster(cluster))];
}

function asLiveGoals(stored: Preferences, { splitVotes, ...goals }: Goals): Move[] {
  const { target = null } = stored;
  const takesGoals = stored.goals === undefined && !same({ ...goals, splitVotes: null }, USUAL_GOALS);
  const takesTarget = target === null && targetSchema.safeParse(splitVotes).success;
  const sections = { ...(takesGoals && { goals }), ...(takesTarget && { target: splitVotes }) };
  const isLeft = splitVotes !== null && splitVotes !== target && !takesTarget;
  return [
    ...(takesGoals || takesTarget ? [{ sections, says: 'Its goals are now Live’s goals.' }] : []),
    ...(isLeft ? [{ sections: {}, says: 'Its limit on split votes stays in the Advisor.' }] : []),
  ];
}
