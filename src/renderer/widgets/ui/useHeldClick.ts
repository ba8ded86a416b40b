import { computed, nextTick, reactive, shallowRef, watch } from 'vue';
import { same } from '../../../shared/basics/same';
import { useToastStore } from '../../state/view/toastStore';
import { applyTypedText } from '../../state/view/typedText';

/** A store whose advice stays on screen until that for a later input arrives. */
interface Calculation {
  readonly request: unknown;
  readonly stale: boolean;
  readonly busy: boolean;
}

interface HeldClick {
  readonly name: string;
  readonly request: unknown;
  /** Returns the clicked button, or the one that has taken its place. */
  readonly find: () => HTMLButtonElement | undefined;
}

/** The keys that open a menu without a click. */
const MENU_KEYS = new Set(['Enter', ' ', 'ArrowDown']);

/**
 * Holds a click on any button of outdated advice, and repeats it once the advice belongs to the form. Bind `listeners`
 * to the element around the advice. A further edit, Stop or a failure drops the click.
 *
 * @param update starts the calculation, if an edit does not start it at once
 */
export function useHeldClick(advice: Calculation, update?: () => unknown) {
  const toasts = useToastStore();
  const held = shallowRef<HeldClick | null>(null);

  async function hold(event: Event, selector: string): Promise<void> {
    const { target, currentTarget } = event;
    const button = target instanceof Element ? target.closest(selector) : null;
    if (!(button instanceof HTMLButtonElement && currentTarget instanceof Element)) return;
    const { isApplied, problem } = applyTypedText();
    if (problem === null && !isApplied && !advice.stale) return;
    event.preventDefault();
    event.stopPropagation();
    if (problem !== null) {
      toasts.problem(problem);
      return;
    }
    const find = finderOf(button, currentTarget);
    await nextTick();
    if (advice.stale) update?.();
    held.value = { name: nameOf(button), request: advice.request, find };
  }

  function release(): void {
    const click = held.value;
    if (click === null) return;
    const isSame = same(click.request, advice.request);
    const button = advice.stale ? undefined : click.find();
    if (isSame && button === undefined && advice.busy) return;
    held.value = null;
    if (!isSame) toasts.problem('The inputs changed again, so your click was not carried out.');
    else if (button !== undefined) button.click();
    else if (!advice.stale) toasts.problem(`The advice has changed, and no longer offers “${click.name}”.`);
  }
  watch(() => [held.value, advice.request, advice.stale, advice.busy], release, { flush: 'post' });

  return reactive({
    isWaiting: computed(() => held.value !== null),
    listeners: {
      clickCapture: (event: Event) => hold(event, 'button'),
      keydownCapture: (event: KeyboardEvent) => MENU_KEYS.has(event.key) && hold(event, '[aria-haspopup]'),
    },
  });
}

const nameOf = (button: Element): string => button.getAttribute('aria-label') ?? button.textContent.trim();
const cardOf = (button: Element) => button.closest('section')?.getAttribute('aria-label');

/** New advice may replace a button's element. Its successor has the same card, name and place among its namesakes. */
function finderOf(button: HTMLButtonElement, around: Element): HeldClick['find'] {
  const [name, card] = [nameOf(button), cardOf(button)];
  const namesakes = () =>
    [...around.querySelectorAll('button')].filter(
      (other) => nameOf(other) === name && cardOf(other) === card,
    );
  const place = namesakes().indexOf(button);
  return () => [button, namesakes()[place]].find((one) => one?.isConnected);
}
