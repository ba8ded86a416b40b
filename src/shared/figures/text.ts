import { ink, type ColourName } from './look';
import { element, type SvgElement } from './svg';

export const TEXT_PX = 11;
/** The approximate width of a character, px. Text cannot be measured without a browser. */
export const CHARACTER_PX = 6;

interface TextLook {
  readonly anchor?: 'middle' | 'end';
  readonly colour?: ColourName;
  readonly weight?: number;
  readonly size?: number;
  /** Whether the text is rotated 90° to read from bottom to top. */
  readonly upright?: boolean;
}

export function text(characters: string, x: number, y: number, look: TextLook = {}): SvgElement {
  const { anchor, colour = 'soft', weight, size, upright = false } = look;
  const font = { 'text-anchor': anchor, 'font-weight': weight, 'font-size': size };
  const transform = upright ? `rotate(-90 ${x} ${y})` : undefined;
  return element('text', { x, y, fill: ink(colour), ...font, transform }, [characters]);
}
