import { ink } from '../../../shared/figures/look';
import { element, type SvgElement } from '../../../shared/figures/svg';
import { text } from '../../../shared/figures/text';
import { haloed } from './halo';
import { textWidth } from './labels';

const GAP_PX = 8;
const SAMPLE_PX = 13;

interface NamedLine {
  readonly name: string;
  readonly look: { readonly dash?: readonly number[] };
}

/** Draws a sample and the name of each line in a row of text, and returns where that row ends. */
export function keySvg(
  lines: readonly NamedLine[],
  left: number,
  baseline: number,
): { readonly body: readonly SvgElement[]; readonly right: number } {
  let right = left;
  const body = lines.flatMap(({ name, look }) => {
    const sampleLeft = right + GAP_PX;
    const nameLeft = sampleLeft + SAMPLE_PX + GAP_PX / 2;
    right = nameLeft + textWidth(name);
    return [
      element('path', {
        d: `M${sampleLeft.toFixed(1)} ${baseline - 3.5}h${SAMPLE_PX}`,
        stroke: ink('accent'),
        'stroke-width': 1.5,
        'stroke-dasharray': look.dash?.join(' '),
      }),
      haloed(text(name, nameLeft, baseline)),
    ];
  });
  return { body, right };
}
