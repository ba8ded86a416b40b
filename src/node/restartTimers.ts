import type { Timing } from '../shared/cluster/settings';
import type { Clock } from './clock';
import type { Driver } from './driver';
import type { RaftCore } from './raft/core';

interface FrozenNode {
  readonly core: Pick<RaftCore, 'role' | 'electionFromMs' | 'electionDeadlineMs'>;
  readonly driver: Pick<Driver, 'step'>;
}

/**
 * Restarts the timers that expired while a node was frozen, so that the freeze costs no leader. Call it before the clock is
 * released.
 */
export function restartTimers(
  { core, driver }: FrozenNode,
  clock: Clock,
  { timing, graceMs }: { readonly timing: Timing; readonly graceMs: number },
): void {
  if (core.role === 'leader') {
    // Switching CheckQuorum on gives the followers a whole election timeout to answer.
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
  // Heartbeats that were on a slow link are all delivered first, and would cancel the grace.
  clock.runAt(clock.nowMs(), postpone);
}
