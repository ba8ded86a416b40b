import { ink } from '../../../shared/figures/look';
import type { SvgElement } from '../../../shared/figures/svg';

/** Outlines a text in the background colour, so that it stays legible where a line crosses it. */
export function haloed(text: SvgElement): SvgElement {
  const halo = {
    stroke: ink('paper'),
    'stroke-width': 3,
    'stroke-linejoin': 'round',
    'paint-order': 'stroke',
  };
  return { ...text, attributes: { ...text.attributes, ...halo } };
}
