import { h, type FunctionalComponent, type VNode } from 'vue';
import { inBothThemes } from '../../../shared/figures/look';
import type { Drawing, SvgElement } from '../../../shared/figures/svg';

/** Renders a drawing as inline SVG in the colours of the current theme. */
export const SvgView: FunctionalComponent<{ drawing: Drawing }> = ({ drawing: { width, height, body } }) =>
  h('svg', { width, height }, body.map(nodeOf));
SvgView.props = ['drawing'];

function nodeOf(node: SvgElement | string): VNode | string {
  if (typeof node === 'string') return node;
  const { fill, stroke } = node.attributes;
  const themed = (paint: typeof fill) => (typeof paint === 'string' ? inBothThemes(paint) : paint);
  return h(
    node.name,
    { ...node.attributes, fill: themed(fill), stroke: themed(stroke) },
    node.children.map(nodeOf),
  );
}
