import { onScopeDispose, shallowRef, watch, type ShallowRef } from 'vue';
import { inBothThemes, ink, type ColourName } from '../../../shared/figures/look';
import type { NodeId } from '../../../shared/basics/ids';
import { useViewStore } from '../../state/view/viewStore';

/** Number of distinct node colours. Colours repeat from the ninth node on, in charts with another dash pattern. */
const NODE_COLOURS = 8;
export const TERM_COLOURS = 6;

/** The theme's colours, resolved to `rgb(…)` strings for drawing on a canvas. */
export interface Colours {
  readonly isDark: boolean;
  readonly surface: string;
  readonly text: string;
  readonly soft: string;
  readonly faint: string;
  readonly line: string;
  readonly accent: string;
  readonly warn: string;
  readonly bad: string;
  readonly nodes: readonly string[];
  readonly terms: readonly string[];
  readonly font: string;
  readonly mono: string;
}

/** Resolves a named chart colour for the current theme, as a hex string with the given opacity. */
export function paint({ isDark }: Colours, name: ColourName, opacity = 1): string {
  const alpha = Math.round(opacity * 255)
    .toString(16)
    .padStart(2, '0');
  return `${ink(name, isDark)}${alpha}`;
}

/** Returns a named chart colour as a CSS value that follows the theme. */
export const colourStyle = (name: ColourName): string => inBothThemes(ink(name));

export function colourToken(id: NodeId): string {
  return `var(--node-${((id - 1) % NODE_COLOURS) + 1})`;
}

export function colourOf(colours: Colours, id: NodeId): string {
  return colours.nodes[(id - 1) % NODE_COLOURS] ?? colours.text;
}

function readColours(): Colours {
  const probe = document.createElement('span');
  probe.hidden = true;
  // Keep the theme's colours in forced-colours mode, because drawings rely on them to distinguish nodes.
  probe.style.setProperty('forced-color-adjust', 'none');
  document.body.append(probe);
  const resolve = (token: string): string => {
    probe.style.color = `var(${token})`;
    return getComputedStyle(probe).color;
  };
  const colours: Colours = {
    isDark: resolve('--scheme') === 'rgb(0, 0, 0)',
    surface: resolve('--surface'),
    text: resolve('--text'),
    soft: resolve('--text-soft'),
    faint: resolve('--text-faint'),
    line: resolve('--line'),
    accent: resolve('--accent'),
    warn: resolve('--warn'),
    bad: resolve('--bad'),
    nodes: Array.from({ length: NODE_COLOURS }, (_, i) => resolve(`--node-${i + 1}`)),
    terms: Array.from({ length: TERM_COLOURS }, (_, i) => resolve(`--term-${i + 1}`)),
    font: getComputedStyle(document.body).fontFamily,
    mono: getComputedStyle(document.documentElement).getPropertyValue('--mono'),
  };
  probe.remove();
  return colours;
}

/** The theme's colours, read again whenever the theme changes. */
export function useColours(): Readonly<ShallowRef<Colours>> {
  const view = useViewStore();
  const colours = shallowRef(readColours());
  const read = () => {
    colours.value = readColours();
  };
  for (const feature of ['(prefers-color-scheme: dark)', '(forced-colors: active)']) {
    const system = window.matchMedia(feature);
    system.addEventListener('change', read);
    onScopeDispose(() => {
      system.removeEventListener('change', read);
    });
  }
  watch(() => view.theme, read, { flush: 'post' });
  return colours;
}

/** Applies an opacity, 0 to 1, to a resolved colour such as `rgb(1, 2, 3)`. */
export function faded(colour: string, opacity: number): string {
  const channels = colour.match(/[\d.]+/g)?.slice(0, 3) ?? ['0', '0', '0'];
  return `rgb(${channels.join(' ')} / ${opacity})`;
}
