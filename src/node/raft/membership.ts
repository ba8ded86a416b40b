import type { NodeId } from '../../shared/basics/ids';
import { isMember } from './configuration';
import { freshProgress, type Progress } from './progress';
import type { RaftState } from './state';

/** Rebuilds the leader's `Progress` list from its configurations. A removed server stays until its removal commits. */
export function followServers(state: RaftState): void {
  const { log, id, nowMs } = state;
  const progress: Progress[] = [];
  const add = (server: NodeId): void => {
    if (server !== id && progressOf(server, progress) === undefined) progress.push(follow(state, server));
  };
  for (const { configuration } of log.configurations.open(state.commitIndex)) {
    configuration.voters.forEach(add);
    configuration.learners.forEach(add);
  }
  state.progress = progress;
  if (state.progress.length === 0) state.heartbeatDeadlineMs = Infinity;
  else if (state.heartbeatDeadlineMs === Infinity)
    state.heartbeatDeadlineMs = nowMs + state.timing.heartbeatMs;
}

/** Returns the server's existing or new `Progress`, updated with its role in the latest configuration. */
function follow({ log, nowMs, configuration, progress }: RaftState, server: NodeId): Progress {
  const follower = progressOf(server, progress) ?? freshProgress(server, log.lastIndex, nowMs);
  follower.isVoter = configuration.voters.includes(server);
  if (configuration.learners.includes(server))
    follower.catchUp ??= { endIndex: log.lastIndex, sinceMs: nowMs };
  else follower.catchUp = null;
  return follower;
}

function progressOf(server: NodeId, progress: readonly Progress[]): Progress | undefined {
  return progress.find(({ id }) => id === server);
}

export function isRemoved({ id, configuration, isConfigurationCommitted }: RaftState): boolean {
  return isConfigurationCommitted && !isMember(configuration, id);
}
