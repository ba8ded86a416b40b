/** A node of an SVG tree. Exports and reports serialize the tree, and the UI renders it with Vue. */
export interface SvgElement {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string | number | undefined>>;
  /** Child elements and text nodes. Text is stored unescaped. */
  readonly children: readonly (SvgElement | string)[];
}

/** SVG elements with their size, px. */
export interface Drawing {
  readonly width: number;
  readonly height: number;
  readonly body: readonly SvgElement[];
}

export function element(
  name: string,
  attributes: SvgElement['attributes'],
  children: SvgElement['children'] = [],
): SvgElement {
  return { name, attributes, children };
}

export function shifted(x: number, y: number, children: readonly SvgElement[]): SvgElement {
  return element('g', { transform: `translate(${inShort(x)} ${inShort(y)})` }, children);
}

export function svgText(node: SvgElement | string): string {
  if (typeof node === 'string') return escaped(node);
  const { name, attributes, children } = node;
  const written = Object.entries(attributes)
    .flatMap(([key, value]) => (value === undefined ? [] : [` ${key}="${escaped(inShort(value))}"`]))
    .join('');
  const content = children.map(svgText).join('');
  return content === '' ? `<${name}${written}/>` : `<${name}${written}>${content}</${name}>`;
}

export function escaped(characters: string): string {
  return characters
    // Replace characters that XML forbids even when escaped.
    .replaceAll(/[^\t\n\r\u0020-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu, '\uFFFD')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replaceAll("'", '&#39;');
}

/** Formats an attribute value, rounding numbers to two decimals to keep files small. */
function inShort(value: string | number): string {
  return typeof value === 'number' ? String(Math.round(value * 100) / 100) : value;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** Builds SVG path data through the points, as straight segments or as steps. A `y` of NaN leaves a gap. */
export function pathThrough(points: readonly Point[], stepped = false): string {
  const at = ({ x, y }: Point) => `${inShort(x)} ${inShort(y)}`;
  return points
    .map((point, i) => {
      const lifted = Number.isNaN(points[i - 1]?.y ?? NaN);
      if (Number.isNaN(point.y)) return stepped && !lifted ? `H${inShort(point.x)}` : '';
      if (lifted) return `M${at(point)}`;
      return stepped ? `H${inShort(point.x)}V${inShort(point.y)}` : `L${at(point)}`;
    })
    .join('');
}
