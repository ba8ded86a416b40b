import { TERMS } from '../ui/terms';
import { PAUSE_ABOUT } from './predictionRows';

/** Returns the id, heading and description of each column of figures in `RangeTable`. */
export function columnsOf(areRanges: boolean, hasPauses: boolean): string[][] {
  return [
    [
      'rate',
      'split votes',
      'The share of leader crashes with a split vote, and its 95% confidence interval.',
    ],
    ['median', 'median', 'The median downtime after a leader crash.'],
    [
      'p99',
      'p99',
      'The downtime that 99 of 100 leader crashes stay under. ≈ marks a figure that rests on so few slow trials that it may be off by more than 5%.',
    ],
    areRanges && ['bad', 'bad\u00a0day', `The predicted p99 downtime on a bad day. ${TERMS.badDay}`],
    hasPauses && ['pause', 'pause survived', PAUSE_ABOUT],
    ['trials', 'trials', 'The number of measured trials. Figures in italics are predicted.'],
  ].filter((column) => column !== false);
}
