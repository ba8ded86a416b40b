import { charactersOf, wrap } from '../basics/characters';
import { ink, type ColourName } from './look';
import { element, type SvgElement } from './svg';

export const TEXT_PX = 11;
export const LINE_HEIGHT_PX = 13;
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

/** Breaks text into lines of at most `room` characters, at spaces where it has any. */
export function linesOf(characters: string, room: number): string[] {
  const most = Math.max(1, Math.floor(room));
  return wrap(characters, most).flatMap((line) => {
    if (line.length <= most) return line;
    const all = charactersOf(line);
    return Array.from({ length: Math.ceil(all.length / most) }, (_, at) =>
      all.slice(at * most, (at + 1) * most).join(''),
    );
  });
}

const TICK_CHARACTERS = 34;

/** Breaks the label of a tick on a vertical axis into lines. */
export const tickLines = (label: string): string[] => linesOf(label, TICK_CHARACTERS);
