import type { Value } from '../../../shared/blocks/blocks';
import { availabilityCell } from '../../../shared/blocks/failureBlocks';
import type { RunSummary } from '../../../shared/results/runStatistics';
import { asSentence } from '../../../shared/basics/format';

/** Shortens an outcome to a time or a word, with an asterisk if some trials were worse. Its tip has the rest. */
export function briefOutcome(summary: RunSummary): Value {
  const whole = availabilityCell(summary);
  if (whole === null) return { text: 'no outcome', tone: 'soft', tip: 'No trial has an outcome.' };
  const { text, tone, detail, tip } = whole;
  const outcome = asSentence(text.replace(/%$/, '% of the time'));
  return {
    text: text.replace(/^recovers in |, out .*/, ''),
    detail: detail ? '*' : '',
    tone,
    tip: [outcome, tip, detail && `Some trials were worse: ${detail}.`].filter(Boolean).join(' '),
  };
}
