import { MAX_TIMEOUT_MS, type ClusterSettings } from '../../../shared/cluster/settings';
import type { SettingId } from '../../../shared/settings/settings';
import { asSystemHasThem, systemSetting } from '../../../shared/systems/measured';
import { whyNotSet } from '../../../shared/systems/support';
import { sameSetup, type Setup } from '../cluster/setup';

/** The setting that the tuning curve varies. Its values are in ms. */
export interface CurveAxis {
  readonly parameter: Extract<SettingId, 'timeoutWidth' | 'electionTimeoutMin'>;
  readonly label: string;
  readonly plural: string;
  readonly of: (settings: ClusterSettings) => number;
  /** The same setup at another value; null if that is not allowed. */
  readonly at: (ms: number) => Setup | null;
  /** Where an axis ends that shows values up to `ms`. It changes in steps, so that it holds still under the slider. */
  readonly endFor: (ms: number) => number;
}

const exact = (ms: number): number => Number(ms.toPrecision(12));
/** The unit times 1, 2, 3, 4, 6, 8, 12 and so on. */
function stepUp(unitMs: number, ms: number): number {
  const endMs = unitMs * 2 ** Math.ceil(Math.log2(ms / unitMs));
  return endMs >= 4 * unitMs && ms <= 0.75 * endMs ? 0.75 * endMs : endMs;
}

/** The range's width; for a system that derives the range from one timeout, that timeout; null if it has neither. */
export function curveAxis(setup: Setup): CurveAxis | null {
  const { settings, system } = setup;
  const minMs = settings.electionTimeoutMinMs;
  if (system === undefined) {
    return {
      parameter: 'timeoutWidth',
      label: 'range width',
      plural: 'widths',
      of: (other) => exact(other.electionTimeoutMaxMs - other.electionTimeoutMinMs),
      at: (ms) =>
        minMs + ms > MAX_TIMEOUT_MS
          ? null
          : { ...setup, settings: { ...settings, electionTimeoutMaxMs: exact(minMs + ms) } },
      endFor: (ms) => stepUp(2 * minMs, Math.max(ms, 2 * minMs)),
    };
  }
  if (whyNotSet('electionTimeoutMinMs', system) !== null) return null;
  return {
    parameter: 'electionTimeoutMin',
    label: 'election timeout',
    plural: 'timeouts',
    of: (other) => other.electionTimeoutMinMs,
    at: (ms) => {
      const varied = asSystemHasThem(system, { ...settings, electionTimeoutMinMs: Math.round(ms) });
      const refused =
        'problem' in systemSetting(system, varied) || varied.electionTimeoutMaxMs > MAX_TIMEOUT_MS;
      return refused ? null : { ...setup, settings: varied };
    },
    endFor: (ms) => stepUp(1000, 1.5 * ms),
  };
}

/** Whether a setup differs from the axis' own in the varied setting at most. */
export function isOnAxis(axis: CurveAxis, other: Setup): boolean {
  const there = axis.at(axis.of(other.settings));
  return there !== null && sameSetup(there, other);
}

/** Fractions of the axis; closer together on the left, where the curve is steep. */
const SAMPLES = [0.03, 0.06, 0.1, 0.14, 0.19, 0.25, 0.32, 0.4, 0.5, 0.65, 0.8, 1];

/** The setups through which the predicted curve is drawn. */
export function samplesOf(axis: CurveAxis, endMs: number): Setup[] {
  return SAMPLES.flatMap((fraction) => axis.at(fraction * endMs) ?? []);
}
