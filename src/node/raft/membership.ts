import type { NodeId } from '../../shared/basics/ids';
import { isMember } from './configuration';
import { freshProgress } from './progress';
import type { RaftState } from './state';

/** Leader: a `Progress` for each server that gets entries. One that is removed gets them until that is committed. */
export function followServers(state: RaftState): void {
  const { log, id, nowMs, configuration } = state;
  const servers: NodeId[] = [];
  for (const { configuration: open } of log.configurations.open(state.commitIndex))
    for (const server of [...open.voters, ...open.learners])
      if (server !== id && !servers.includes(server)) servers.push(server);
  state.progress = servers.map((server) => {
    const known = state.progress.find((follower) => follower.id === server);
    const follower = known ?? freshProgress(server, log.lastIndex, nowMs);
    follower.isVoter = configuration.voters.includes(server);
    if (configuration.learners.includes(server))
      follower.catchUp ??= { endIndex: log.lastIndex, sinceMs: nowMs };
    else follower.catchUp = null;
    return follower;
  });
  if (state.progress.length === 0) state.heartbeatDeadlineMs = Infinity;
  else if (state.heartbeatDeadlineMs === Infinity)
    state.heartbeatDeadlineMs = nowMs + state.timing.heartbeatMs;
}

/** Is this server's own removal committed? */
export function isRemoved({ id, configuration, isConfigurationCommitted }: RaftState): boolean {
  return isConfigurationCommitted && !isMember(configuration, id);
}
