import { computed, shallowRef, watch, type ShallowRef } from 'vue';
import { duration } from '../../basics/format';
import { eventInWords, eventsOf, type TimelineEvent } from './events';
import { failedTermsOf, type FailedTerm } from './failedTerms';
import { zeroMsOf, type Timeline } from './timeline';
import { within, type Viewport } from './viewport';

/** Margin shown before and after a failed term, as a fraction of the term's duration. */
const MARGIN = 0.15;
/** Minimum duration shown when zooming to a failed term, as a fraction of the whole timeline. */
const LEAST_SHARE = 0.05;

/** Steps through a timeline's failed terms and events, moving the viewport to follow the selection. */
export function useEvents(trace: () => Timeline | null, view: ShallowRef<Viewport>) {
  const event = shallowRef<TimelineEvent | null>(null);
  const failed = shallowRef<FailedTerm | null>(null);
  const events = computed(() => {
    const shown = trace();
    return shown === null ? [] : eventsOf(shown);
  });
  const failedTerms = computed(() => {
    const shown = trace();
    return shown === null ? [] : failedTermsOf(shown);
  });

  const words = computed(() => {
    const shown = trace();
    if (shown === null) return '';
    if (event.value !== null)
      return `${duration(event.value.atMs - zeroMsOf(shown))}: ${eventInWords(event.value, shown)}.`;
    if (failed.value !== null) return `Term ${failed.value.term}: ${failed.value.words}`;
    return 'election' in shown ? shown.election.explanation : 'No term failed.';
  });

  watch(trace, fit, { flush: 'sync', immediate: true });

  /**
   * Explains the first failed term, if any, and shows everything from it to the winning election. A logged election is
   * shown whole, because its cause precedes its terms.
   */
  function fit(): void {
    whole();
    const shown = trace();
    failed.value = shown === null || 'election' in shown ? null : (failedTerms.value[0] ?? null);
    if (shown === null || failed.value === null) return;
    const { fromMs } = failed.value;
    view.value = within({ fromMs: fromMs - (shown.toMs - fromMs) * MARGIN, toMs: shown.toMs }, shown);
  }

  function whole(): void {
    const shown = trace();
    event.value = null;
    if (shown !== null) view.value = { fromMs: shown.fromMs, toMs: shown.toMs };
  }

  /** Selects and zooms to the next failed term, wrapping around after the last. */
  function nextFailed(): void {
    const shown = trace();
    const terms = failedTerms.value;
    const next = terms[terms.findIndex((one) => one === failed.value) + 1] ?? terms[0];
    if (shown === null || next === undefined) return;
    event.value = null;
    failed.value = next;
    const length = Math.max(next.toMs - next.fromMs, (shown.toMs - shown.fromMs) * LEAST_SHARE);
    view.value = within(
      { fromMs: next.fromMs - length * MARGIN, toMs: next.fromMs + length * (1 + MARGIN) },
      shown,
    );
  }

  /** Selects the next (1) or previous (-1) event. With no event selected, starts at the first or last visible event. */
  function move(by: 1 | -1): void {
    const shown = trace();
    const all = events.value;
    const { fromMs, toMs } = view.value;
    const next =
      event.value !== null
        ? all[all.indexOf(event.value) + by]
        : by === 1
          ? all.find(({ atMs }) => atMs >= fromMs)
          : all.findLast(({ atMs }) => atMs <= toMs);
    if (shown === null || next === undefined) return;
    event.value = next;
    if (next.atMs >= fromMs && next.atMs <= toMs) return;
    const half = (toMs - fromMs) / 2;
    view.value = within({ fromMs: next.atMs - half, toMs: next.atMs + half }, shown);
  }

  return { event, failed, failedTerms, words, whole, nextFailed, move };
}
