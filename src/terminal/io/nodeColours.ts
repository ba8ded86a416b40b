import type { NodeId } from '../../shared/basics/ids';
import { colors } from './colours';

type Paint = (text: string) => string;

const NODE_COLOURS: readonly Paint[] = [
  colors.cyan,
  colors.yellow,
  colors.green,
  colors.magenta,
  colors.blue,
  colors.red,
  colors.cyanBright,
  colors.yellowBright,
  colors.greenBright,
  colors.magentaBright,
  colors.blueBright,
  colors.redBright,
];

/** Applies a node's colour to the text. Colours repeat from the 13th node on. */
export function inNodeColour(node: NodeId, text: string): string {
  const paint = NODE_COLOURS[(node - 1) % NODE_COLOURS.length];
  return paint ? paint(text) : text;
}
