import { configuredTimeoutMs, SHORTEST_USUAL_TIMEOUT_MS, waitQuantile } from '../../shared/systems/elections';
import type { RaftSystem, SystemSetting, WantedTiming } from '../../shared/systems/system';
import { whyNotModelled, whyNotRunnable } from '../../shared/systems/timingLimits';
import { roundBetween } from '../../shared/basics/roundNumbers';

/** Factors that scale a system's default timing into candidate settings, about 10% apart. */
const FACTORS = roundBetween(
  0.002,
  60,
  [1, 1.1, 1.2, 1.3, 1.4, 1.5, 1.6, 1.8, 2, 2.2, 2.5, 2.8, 3, 3.2, 3.5, 4, 4.5, 5, 5.5, 6, 6.5, 7, 7.5, 8, 9],
);

/** Multipliers for a setting's heartbeat interval and timeout range width; 1 keeps the default proportion. */
interface Shape {
  readonly heartbeat: number;
  readonly width: number;
}
export const DEFAULT_SHAPE: Shape = { heartbeat: 1, width: 1 };
/** The shapes to try when the default one cannot meet the goals. The narrow one is last, as it may be fragile. */
export const OTHER_SHAPES: readonly Shape[] = [
  { heartbeat: 0.5, width: 1 },
  { heartbeat: 1, width: 2 },
  { heartbeat: 1, width: 4 },
  { heartbeat: 2.25, width: 1 },
  { heartbeat: 0.5, width: 0.5 },
];

export const timeoutOf = ({ elections }: SystemSetting): number => configuredTimeoutMs(elections);

/** Returns the time for which a leader waits for a majority before it steps down, or Infinity. */
export const leaseOf = ({ elections: { stepsDown } }: SystemSetting): number =>
  stepsDown === null ? Infinity : waitQuantile(stepsDown, 0);

/** Returns the settings that differ from this one only in a longer lease, ascending. The longest equals the timeout. */
export function longerLeases(system: RaftSystem, present: SystemSetting): readonly SystemSetting[] {
  const [leaseMs, timeoutMs] = [leaseOf(present), timeoutOf(present)];
  const roundMs = FACTORS.map((factor) => Math.round(factor * SHORTEST_USUAL_TIMEOUT_MS));
  return [...roundMs.filter((ms) => ms < timeoutMs), timeoutMs]
    .filter((ms) => ms > leaseMs)
    .flatMap((ms) => system.withLease(present, ms) ?? []);
}

export function wantedFor({
  elections: { follower, heartbeatMs, readLeaseMs },
}: SystemSetting): WantedTiming {
  const timeoutMs = waitQuantile(follower, 0);
  return { timeoutMs, widthMs: Math.max(1, waitQuantile(follower, 1) - timeoutMs), heartbeatMs, readLeaseMs };
}

/** Returns the setting nearest to `setting` with all its times multiplied by `factor`. */
export function scaledSetting(
  system: RaftSystem,
  setting: SystemSetting,
  factor: number,
  shape = DEFAULT_SHAPE,
): SystemSetting {
  const { timeoutMs, widthMs, heartbeatMs } = wantedFor(setting);
  // Remove floating-point error, which systems would round up: 1.1 × 900 is slightly more than 990.
  const times = (ms: number): number => Number((factor * ms).toPrecision(9));
  return system.nearest({
    timeoutMs: times(timeoutMs),
    widthMs: times(shape.width * widthMs),
    heartbeatMs: times(shape.heartbeat * heartbeatMs),
  });
}

/** Whether the advice considers a setting. One too long to test in the lab counts only if the present one is as well. */
export function isInReach(setting: SystemSetting, present: SystemSetting): boolean {
  return (
    whyNotModelled(setting.elections) === null &&
    (whyNotRunnable(setting.timing) === null || whyNotRunnable(present.timing) !== null)
  );
}

/** Returns settings that the system accepts, one per election timeout (including the current one), ascending. */
export function candidatesFor(
  system: RaftSystem,
  present: SystemSetting,
  shape: Shape,
): readonly SystemSetting[] {
  const scaled = (setting: SystemSetting, factor: number): SystemSetting =>
    scaledSetting(system, setting, factor, shape);
  const byTimeout = new Map<number, SystemSetting>();
  for (const setting of [scaled(present, 1), ...FACTORS.map((factor) => scaled(system.installed, factor))]) {
    if (byTimeout.has(timeoutOf(setting)) || !isInReach(setting, present)) continue;
    byTimeout.set(timeoutOf(setting), setting.text === present.text ? present : setting);
  }
  return [...byTimeout.values()].sort((a, b) => timeoutOf(a) - timeoutOf(b));
}
