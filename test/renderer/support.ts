import { createPinia, disposePinia } from 'pinia';
import { createApp, nextTick } from 'vue';
import { afterEach, beforeEach, vi } from 'vitest';
import App from '../../src/renderer/App.vue';
import { useLabStore } from '../../src/renderer/state/cluster/labStore';
import { typingFields } from '../../src/renderer/state/view/typedText';
import { useViewStore, type Screen } from '../../src/renderer/state/view/viewStore';
import { labThrough } from '../../src/shared/contract/calls';
import { FakeLab, type FakeOptions } from './fakeLab';

/**
 * Supplies what happy-dom lacks: a size for every element and a canvas to draw on. Also resets the address, the
 * storage and the list of fields, which an earlier test may have changed.
 */
export function stubBrowser(): void {
  // A spy records the elements that called it, and each element keeps its whole window in memory.
  vi.clearAllMocks();
  history.replaceState(null, '', '/');
  localStorage.clear();
  sessionStorage.clear();
  typingFields.clear();
  vi.stubGlobal(
    'ResizeObserver',
    class {
      constructor(private readonly callback: ResizeObserverCallback) {}
      observe(target: Element): void {
        const contentRect = { width: 864, height: 420 } as DOMRectReadOnly;
        const borderBoxSize = [{ inlineSize: contentRect.width, blockSize: contentRect.height }];
        this.callback([{ target, contentRect, borderBoxSize } as unknown as ResizeObserverEntry], this);
      }
      unobserve(): void {
        // Nothing is watched.
      }
      disconnect(): void {
        // Nothing is watched.
      }
    },
  );
  // happy-dom would fetch an export from its default address, localhost:3000.
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(function (this: HTMLAnchorElement) {
    if (this.download === '')
      this.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }));
  });
  // The list of runs draws only as many rows as fit its height.
  vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockImplementation(function (this: HTMLElement) {
    return this.matches('.runs .scroller') ? 420 : 0;
  });
  // No style sheet is loaded here, but happy-dom searches the document for one at every call.
  vi.stubGlobal('getComputedStyle', (element: HTMLElement) => element.style);
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockImplementation(function (this: HTMLCanvasElement) {
    return context(this) as never;
  });
}

/** A 2D context that takes every call and draws nothing. */
function context(canvas: HTMLCanvasElement): object {
  const values: Record<string | symbol, unknown> = { canvas };
  return new Proxy(values, {
    get: (_, name) =>
      name in values ? values[name] : name === 'measureText' ? () => ({ width: 10 }) : () => undefined,
    set: (_, name, value) => {
      values[name] = value;
      return true;
    },
  });
}

interface WindowOptions extends FakeOptions {
  /** The first screen. The default, Live, takes the longest to mount. */
  readonly screen?: Screen;
  /** The lab of an earlier window, as after a reload. */
  readonly lab?: FakeLab;
}

export interface OpenWindow {
  readonly lab: FakeLab;
  readonly window: { readonly unmount: () => void };
  /** Lets the lab's time pass and tells the window of it, frame by frame. */
  readonly pass: (ms: number) => Promise<void>;
  readonly press: (key: string, more?: KeyboardEventInit) => Promise<void>;
  /** All that is written in the document, menus and dialogs included. */
  readonly text: () => string;
  /** The button, menu item or tab with this name, anywhere in the document. */
  readonly button: (name: string | RegExp) => HTMLElement;
  readonly field: (label: string) => HTMLInputElement;
}

const FRAME_MS = 33;
/** Over a longer time the window gets fewer frames, each with all the events since the last. */
const LONG_MS = 1000;
const SELDOM_MS = 99;
const MOST_FRAMES = 4;

/** Test Utils' `mount` would inspect every virtual node for stubs, and these tests use none. */
function mountApp(lab: FakeLab): OpenWindow['window'] {
  const pinia = createPinia();
  let isClosed = false;
  // A closed window gets no reply. Its stores would act on it, and so make their Pinia the active one in a later test.
  const unlessClosed = () => (isClosed ? new Promise(() => undefined) : undefined);
  useLabStore(pinia).connect((listener) => {
    const api = lab.connect(listener);
    return labThrough((name, given) => api[name](...given).finally(unlessClosed));
  });
  const root = document.body.appendChild(document.createElement('div'));
  const app = createApp(App).use(pinia);
  app.mount(root);
  return {
    unmount() {
      if (root.isConnected) app.unmount();
      root.remove();
      isClosed = true;
      disposePinia(pinia);
    },
  };
}

/** The whole window on a fake lab. */
export async function openWindow({
  screen,
  lab: earlier,
  ...options
}: WindowOptions = {}): Promise<OpenWindow> {
  if (screen !== undefined) history.replaceState(null, '', `#/${screen}`);
  const lab = earlier ?? new FakeLab(options);
  const window = mountApp(lab);
  const pass = async (ms: number) => {
    const stepMs = ms >= LONG_MS ? SELDOM_MS : FRAME_MS;
    const steps = Math.ceil(ms / stepMs);
    const stepsPerFrame = Math.ceil(steps / MOST_FRAMES);
    for (let left = steps - 1; left >= 0; left -= 1) {
      lab.advance(stepMs);
      if (left % stepsPerFrame === 0) await lab.tell();
    }
    await settle();
  };
  await settle();
  return {
    lab,
    window,
    pass,
    async press(key, more = {}) {
      document.body.dispatchEvent(
        new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true, ...more }),
      );
      await settle();
    },
    text: () => document.body.textContent.replace(/\s+/g, ' '),
    button(name) {
      const all = [...document.querySelectorAll<HTMLElement>('button, [role^="menuitem"], [role="option"]')];
      const label = (element: HTMLElement) =>
        (element.getAttribute('aria-label') ?? element.textContent).replace(/\s+/g, ' ').trim();
      const found = all.find((element) =>
        typeof name === 'string' ? label(element).startsWith(name) : name.test(label(element)),
      );
      if (found === undefined)
        throw new Error(`no button ${String(name)} among: ${all.map(label).join(' | ')}`);
      return found;
    },
    field(label) {
      const tag = [...document.querySelectorAll('label')].find((one) => one.textContent.trim() === label);
      const named = document.querySelector(`input[aria-label="${label}"]`);
      const input = named ?? (tag === undefined ? null : document.getElementById(tag.htmlFor));
      if (!(input instanceof HTMLInputElement)) throw new Error(`no field ${label}`);
      return input;
    },
  };
}

/** One window a test, taken away after it. */
export function oneWindow(): {
  readonly start: (options?: WindowOptions) => Promise<OpenWindow>;
  /** The one that is open. */
  readonly opened: () => OpenWindow;
  /** What the lab was last asked under this name. */
  readonly lastCall: (name: string) => unknown;
} {
  let open: OpenWindow | null = null;
  const opened = (): OpenWindow => {
    if (open === null) throw new Error('No window is open.');
    return open;
  };
  beforeEach(stubBrowser);
  afterEach(async () => {
    // What a screen loads late must be there before the test's environment goes.
    await vi.dynamicImportSettled();
    open?.window.unmount();
    open = null;
    document.body.innerHTML = '';
    vi.restoreAllMocks();
    vi.unstubAllGlobals();
  });
  return {
    start: async (options) => (open = await openWindow(options)),
    opened,
    lastCall: (name) => opened().lab.calls.findLast((call) => call.name === name)?.argument,
  };
}

/** Lets promises and the window's own updates run out. */
export async function settle(): Promise<void> {
  await nextTick();
  // Queued from a microtask, this callback runs after all microtasks, however long their chain.
  await new Promise((resolve) => {
    process.nextTick(resolve);
  });
}

export async function type(field: HTMLInputElement, value: string): Promise<void> {
  field.value = value;
  field.dispatchEvent(new Event('input'));
  field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }));
  await settle();
}

export async function click(element: Element): Promise<void> {
  element.dispatchEvent(new PointerEvent('pointerdown', { bubbles: true, button: 0, pointerType: 'mouse' }));
  element.dispatchEvent(new PointerEvent('pointerup', { bubbles: true, button: 0 }));
  element.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }));
  await settle();
}

/** Opens More settings on Live. */
export async function showMoreSettings(): Promise<void> {
  useViewStore().moreSettingsOpen = true;
  await settle();
}

/** Chooses an option of the list with this label. */
export async function choose(label: string, option: string): Promise<void> {
  const select = selectOf(label);
  select.options.selectedIndex = [...select.options].findIndex(({ text }) => text.trim().startsWith(option));
  select.dispatchEvent(new Event('change'));
  await settle();
}

export function selectOf(label: string): HTMLSelectElement {
  const tag = [...document.querySelectorAll('label')].find((one) => one.textContent.trim() === label);
  return document.querySelector<HTMLSelectElement>(`#${CSS.escape(tag!.htmlFor)}`)!;
}

/** Enlarges the card of the split-vote rate, which then has its table of details. */
export const showDetails = () => click(document.querySelector('[aria-label="Enlarge the split-vote rate"]'));
