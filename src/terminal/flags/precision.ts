import { durationMs, shareIn } from '../../shared/basics/quantity';
import { LabError } from '../../shared/basics/errors';
import {
  precisionSchema,
  PRECISE_QUANTILES,
  DEFAULT_MIN_TRIALS,
  type Precision,
} from '../../shared/experiment/precision';
import { flag, type Flag } from '../commandLine/flag';

/** Defines a flag for a target CI half-width: `1%` for the split-vote rate, `p50:5` for a downtime quantile in ms. */
export function precision(about: string): Flag<Precision | undefined> {
  return flag('<p>', about, (text, name) => {
    const { downtime, halfWidth = '' } = /^(?:(?<downtime>p\d+):)?(?<halfWidth>.+)$/.exec(text)?.groups ?? {};
    const parsed = precisionSchema.safeParse(
      downtime === undefined
        ? { halfWidth: shareIn(halfWidth) }
        : { downtime, halfWidthMs: durationMs(halfWidth) },
    );
    if (parsed.success) return parsed.data;
    throw new LabError(
      'bad-argument',
      `${name} must be the CI half-width of the split-vote rate (0.0001 to 0.5), or of ${PRECISE_QUANTILES.join(' or ')} downtime in ms, such as p50:5; got "${text}".`,
    );
  });
}

/** Returns the precision with `minTrials` set to its default, capped at `mostTrials`. */
export function within(mostTrials: number, wanted: Precision): Precision {
  return { ...wanted, minTrials: Math.min(DEFAULT_MIN_TRIALS, mostTrials) };
}
