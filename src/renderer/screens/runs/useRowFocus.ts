import { onUpdated, ref, type Ref } from 'vue';

/**
 * Moves the focus between the rows of a table that draws only some of them. Each row has its index in `data-row`.
 * The table must always draw `focusedRow`, so that scrolling does not lose the focus.
 */
export function useRowFocus(scroller: Readonly<Ref<HTMLElement | null>>, rows: () => number, rowPx: number) {
  const focusedRow = ref<number | null>(null);
  /** The place within its row of the control to focus once `focusedRow` is drawn. */
  let awaitedControl: number | null = null;

  const controlsOf = (row: Element | null | undefined) => [
    ...(row?.querySelectorAll<HTMLElement>('input, button') ?? []),
  ];

  function onFocus({ target }: FocusEvent): void {
    const row = target instanceof Element ? target.closest('tr')?.dataset['row'] : undefined;
    if (row !== undefined) focusedRow.value = Number(row);
  }

  function onKey(event: KeyboardEvent): void {
    const { target } = event;
    if (!(target instanceof HTMLElement) || event.altKey) return;
    const row = target.closest('tr');
    const from = Number(row?.dataset['row'] ?? focusedRow.value ?? -1);
    const page = Math.max(1, Math.floor((scroller.value?.clientHeight ?? 0) / rowPx) - 2);
    const steps = {
      ArrowUp: -1,
      ArrowDown: 1,
      PageUp: -page,
      PageDown: page,
      Home: -Infinity,
      End: Infinity,
    };
    const step = new Map(Object.entries(steps)).get(event.key);
    if (step === undefined) return;
    event.preventDefault();
    awaitedControl ??= Math.max(0, controlsOf(row).indexOf(target));
    focusedRow.value = Math.max(0, Math.min(rows() - 1, from + step));
    // The table holds the focus while a distant row loads.
    target.closest('tbody')?.focus({ preventScroll: true });
    focusIfDrawn();
  }

  function focusIfDrawn(): void {
    if (awaitedControl === null) return;
    const control = controlsOf(scroller.value?.querySelector(`[data-row="${focusedRow.value ?? 0}"]`))[
      awaitedControl
    ];
    if (control === undefined) return;
    awaitedControl = null;
    control.focus({ preventScroll: true });
    control.closest('tr')?.scrollIntoView({ block: 'nearest' });
  }
  onUpdated(focusIfDrawn);

  return { focusedRow, onFocus, onKey };
}
