import type { Timing } from '../shared/cluster/settings';
import type { Clock } from './clock';
import type { Driver } from './driver';
import type { RaftCore } from './raft/core';

interface FrozenNode {
  readonly core: Pick<RaftCore, 'role' | 'electionFromMs' | 'electionDeadlineMs'>;
  readonly driver: Pick<Driver, 'step'>;
}

/**
 * Restarts a frozen node's timers, so that the freeze does not cause an election. Must be called before the clock is
 * released.
 */
export function restartTimers(
  { core, driver }: FrozenNode,
  clock: Clock,
  { timing, graceMs }: { readonly timing: Timing; readonly graceMs: number },
): void {
  if (core.role === 'leader') {
    // Toggling CheckQuorum restarts its deadline, which gives the followers a full election timeout to answer.
    driver.step({ type: 'retune', timing: { ...timing, checkQuorum: false } });
    driver.step({ type: 'retune', timing });
    driver.step({ type: 'heartbeat' });
    return;
  }
  const { electionFromMs, electionDeadlineMs } = core;
  if (electionFromMs === null || electionDeadlineMs === null) return;
  const deadlineMs = clock.nowMs() + graceMs + electionDeadlineMs - electionFromMs;
  const postpone = (): void => {
    driver.step({ type: 'setElectionDeadline', deadlineMs, restart: true });
  };
  postpone();
  // Postpone again after the heartbeats delayed on slow links are delivered, as they would cancel the grace period.
  clock.runAt(clock.nowMs(), postpone);
}
