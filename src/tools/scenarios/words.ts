import { inSeries } from '../../shared/basics/format';
import { nodeLetter, serverIds } from '../../shared/basics/ids';
import { partitionInWords, withRest } from '../../shared/cluster/partition';
import type { FaultTarget } from '../../shared/experiment/faultSchedule';
import type { WrittenEntry } from '../../shared/scenario/expectation';
import type { ScenarioAction } from '../../shared/scenario/scenario';

/** Returns a short description of a scenario action, or null for `await`. */
export function actionInWords(action: ScenarioAction, nodes: number): string | null {
  switch (action.type) {
    case 'await':
      return null;
    case 'heal':
      return 'heal all links';
    case 'partition':
      return partitionInWords(withRest(action.groups, serverIds(nodes))) || 'no partition';
    case 'cut':
    case 'mend':
      return `${action.type === 'cut' ? 'cut' : 'restore'} ${who(action.from)} ${action.both ? '–' : '→'} ${who(action.to)}`;
    case 'transfer':
      return `transfer leadership to ${who(action.to)}`;
    case 'set':
      return `set ${action.key} to ${action.value} via ${who(action.through)}`;
    case 'get':
    case 'delete':
      return `${action.type} ${action.key} via ${who(action.through)}`;
    case 'campaign':
      return `${who(action.node)} starts an election`;
    case 'timeout':
      return `${inSeries(action.nodes.map(nodeLetter))} ${action.nodes.length === 1 ? 'times' : 'time'} out`;
    case 'startTimers':
      return 'start the election timers';
    case 'heartbeat':
      return `${who(action.node)} sends a heartbeat`;
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'isolate':
    case 'rejoin':
      return `${action.type} ${who(action.node)}`;
  }
}

function who(target: FaultTarget): string {
  return typeof target === 'number' ? nodeLetter(target) : 'the leader';
}

/** Formats a log as each entry's term and the value it sets, such as `1 1 2:x←5`. */
export function logInWords(log: readonly WrittenEntry[]): string {
  if (log.length === 0) return 'empty';
  return log
    .map(({ term, set }) => (set === null ? String(term) : `${term}:${set.key}←${set.value}`))
    .join(' ');
}
