import { badDayInWords } from '../../../shared/blocks/adviceBlocks';
import type { RangeRow } from '../../../shared/pools/rangeRows';
import { deposesLeaders } from '../../../shared/predict/advice';
import { timeoutsOf } from '../../../shared/predict/timeouts';
import { failureCasesInWords } from '../../../shared/predict/failureCase';
import { duration } from '../../basics/format';
import { TERMS } from '../ui/terms';

export const inMs = (ms: number | null): string => duration(ms).replace(/ ms$/, '');

export function bounds({
  downtimeMs,
  downtimeIntervals,
}: NonNullable<RangeRow['measured']>['summary']): string {
  const { low, high } = downtimeIntervals.p99;
  if (low === null || downtimeMs.p99 === null) return '';
  return high === null ? `≥${inMs(low)}` : `${inMs(low)}–${inMs(high)}`;
}

const RISKS = {
  unstable: 'Predicted to depose healthy leaders, or to time out before votes return',
  unproven: 'Under a second, which leader crashes cannot show to be stable',
};
export const riskOf = ({ stability }: RangeRow): keyof typeof RISKS | 'fragile' | null =>
  stability?.risk ?? (stability?.isFragile ? 'fragile' : null);

/** Explains the tag of a range's risk, or returns '' if it has none. */
export function riskInWords({ stability }: RangeRow): string {
  if (!stability?.risk) return stability?.isFragile ? TERMS.fragile : '';
  const { risk, hardship } = stability;
  return `${RISKS[risk]}${hardship ? `, ${failureCasesInWords([hardship])}` : ''}.`;
}

export function badDayOf({ settings, forecast }: RangeRow): {
  text: string;
  tip: string;
  isUnstable: boolean;
} {
  const { badDay } = forecast ?? {};
  if (!badDay || settings === undefined) return { text: '', tip: '', isUnstable: false };
  return {
    text: badDay.p99DowntimeMs === null ? 'fails' : inMs(badDay.p99DowntimeMs),
    tip: badDayInWords(timeoutsOf(settings), badDay),
    isUnstable: deposesLeaders(badDay),
  };
}
