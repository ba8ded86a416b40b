import { badDayInWords } from '../../../shared/blocks/adviceBlocks';
import type { RangeRow } from '../../../shared/pools/rangeRows';
import { deposesLeaders, timeoutsOf } from '../../../shared/predict/advice';
import { failureCasesInWords } from '../../../shared/predict/failureCase';
import { duration } from '../../basics/format';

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
  fragile: 'Ends below twice its minimum, and splits too many votes on a bad day',
};
export const riskOf = ({ stability }: RangeRow): keyof typeof RISKS | null =>
  stability?.risk ?? (stability?.isFragile ? 'fragile' : null);

export function riskInWords(row: RangeRow): string {
  const hardship = row.stability?.hardship;
  return `${RISKS[riskOf(row) ?? 'fragile']}${hardship ? `, ${failureCasesInWords([hardship])}` : ''}.`;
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
