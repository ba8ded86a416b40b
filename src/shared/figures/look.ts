import { MAP_COLOURS, type ColourPair, type MapColour } from './mapColours';

/** Figure colours as [light theme, dark theme] pairs. The series colours are based on the Okabe–Ito palette. */
const COLOURS = {
  paper: ['#ffffff', '#14171c'],
  ink: ['#161920', '#eceef2'],
  soft: ['#525b6b', '#a9b1be'],
  line: ['#dfe3e9', '#2b313b'],
  inset: ['#f1f3f6', '#1f242c'],
  axis: ['#8b93a3', '#69727f'],
  accent: ['#3450d2', '#8fa2ff'],
  warm: ['#c65300', '#f0803c'],
  good: ['#2f8f5b', '#4fbd86'],
  bad: ['#b42a1f', '#ff8f80'],
  grey: ['#79828f', '#8a93a2'],
  node1: ['#0072b2', '#4ba8e6'],
  node2: ['#b97700', '#e9a51f'],
  node3: ['#00875f', '#2fbf92'],
  node4: ['#b8558c', '#d98ab8'],
  node5: ['#cf5a00', '#f0803c'],
  node6: ['#2b86b8', '#8fd3f8'],
  node7: ['#857a00', '#e2d848'],
  node8: ['#4d5666', '#b4bcc9'],
  // Text colours for heat map cells. The dark theme looks colours up by their light value, so these values must differ
  // slightly from `paper` and from each other.
  onLow: ['#000001', '#ffffff'],
  onMiddle: ['#000000', '#000000'],
  onHigh: ['#fffffe', '#000000'],
} as const satisfies Record<string, ColourPair>;
export type ColourName = keyof typeof COLOURS | MapColour;

const PAIRS: ReadonlyMap<string, ColourPair> = new Map([...Object.entries(COLOURS), ...MAP_COLOURS]);

/** Returns a named colour as `#rrggbb`. */
export function ink(name: ColourName, isDark = false): string {
  const pair = PAIRS.get(name);
  if (pair === undefined) throw new RangeError(`there is no colour ${name}`);
  return pair[isDark ? 1 : 0];
}

const NODE_COLOURS = ['node1', 'node2', 'node3', 'node4', 'node5', 'node6', 'node7', 'node8'] as const;

/** Returns the colour of the i-th series (0-based). Colours repeat after eight series. */
export function seriesColour(i: number): ColourName {
  return NODE_COLOURS[i % NODE_COLOURS.length] ?? 'ink';
}

const DASHES: readonly (readonly number[])[] = [
  [],
  [8, 3],
  [2, 2],
  [9, 3, 2, 3],
  [5, 2.5],
  [14, 3],
  [1, 3],
  [6, 2, 1, 2, 1, 2],
];

/** Returns the colour and dash pattern of the i-th series (0-based). The first 64 combinations are distinct. */
export function seriesLook(i: number): { readonly colour: ColourName; readonly dash: readonly number[] } {
  const turn = Math.floor(i / NODE_COLOURS.length);
  return { colour: seriesColour(i), dash: DASHES[(i + turn * 3) % DASHES.length] ?? [] };
}

/** Green marks the recommended range, and no other range or run. */
export const RECOMMENDED_COLOUR = 'node3';

/** The colours of all other ranges and runs. */
export const RANGE_COLOURS: readonly ColourName[] = ['accent', 'warm', 'node4', 'node6', 'node8', 'node2'];

/** Returns the colour and dash pattern of the i-th compared run (0-based). The first 48 combinations are distinct. */
export function runLook(i: number): ReturnType<typeof seriesLook> {
  const [turn, at] = [Math.floor(i / RANGE_COLOURS.length), i % RANGE_COLOURS.length];
  return { colour: RANGE_COLOURS[at] ?? 'ink', dash: DASHES[(at + turn * 3) % DASHES.length] ?? [] };
}

export const FONT = "Inter, 'Helvetica Neue', Helvetica, Arial, sans-serif";

const DARK: ReadonlyMap<string, string> = new Map(PAIRS.values());

/** Converts a light-theme colour to a CSS colour that follows the page's `color-scheme`. */
export function inBothThemes(light: string): string {
  const dark = DARK.get(light);
  return dark === undefined ? light : `light-dark(${light}, ${dark})`;
}

/** Returns CSS rules that switch the figures under the selector `within` to dark-theme colours. */
export function darkRules(within: string): string {
  return [...PAIRS.values()]
    .flatMap(([light, dark]) =>
      ['fill', 'stroke'].map((paint) => `${within} [${paint}="${light}"]{${paint}:${dark}}`),
    )
    .join('\n');
}
