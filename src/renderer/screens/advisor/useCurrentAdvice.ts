import { nextTick, shallowRef, watch } from 'vue';
import { same } from '../../../shared/basics/same';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import { useToastStore } from '../../state/view/toastStore';
import { applyTypedText } from '../../state/view/typedText';

/** Lets an action wait for the advice that belongs to the form, which may have changed a moment before the click. */
export function useCurrentAdvice() {
  const advisor = useAdvisorStore();
  const toasts = useToastStore();
  /** The action that waits. It ends with the component, and with a further edit, Stop or a failure. */
  const waiting = shallowRef<(() => void) | null>(null);

  watch(
    () => [advisor.stale, advisor.busy, advisor.request] as const,
    ([isStale, isBusy, request], [, , before]) => {
      const act = waiting.value;
      const isSame = same(request, before);
      if (act === null || (isStale && isBusy && isSame)) return;
      waiting.value = null;
      if (!isSame) toasts.problem('The inputs changed again, so your click was not carried out.');
      else if (!isStale && advisor.advice !== null) act();
    },
    { flush: 'post' },
  );

  async function whenCurrent(act: () => void): Promise<void> {
    const { problem } = applyTypedText();
    if (problem !== null) {
      toasts.problem(problem);
      return;
    }
    await nextTick();
    if (!advisor.stale) {
      act();
      return;
    }
    waiting.value = act;
    if (!advisor.isAsked) void advisor.ask();
  }

  return { waiting, whenCurrent };
}
