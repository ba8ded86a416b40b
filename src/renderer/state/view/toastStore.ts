import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch, type Ref } from 'vue';
import { same } from '../../../shared/basics/same';

interface ToastAction {
  readonly label: string;
  readonly run: () => void;
  /** Reactive check that the action still does what the toast says. The toast is dismissed once it fails. */
  readonly isValid?: () => boolean;
}

export interface Toast {
  readonly id: number;
  readonly kind: 'done' | 'problem';
  readonly text: string;
  /** Button shown in the toast, such as Undo, or null for none. */
  readonly action: ToastAction | null;
  /** Whether the toast stays until the user dismisses it. */
  readonly isLasting: boolean;
}

const DONE_STAYS_MS = 4000;
const PROBLEM_STAYS_MS = 9000;
const MOST_AT_ONCE = 3;
const UNDO = 'Undo';

export const useToastStore = defineStore('toasts', () => {
  const toasts = shallowRef<readonly Toast[]>([]);
  /** IDs rise from 1 in the order in which toasts appear. */
  const lastId = ref(0);

  function show(kind: Toast['kind'], text: string, action: ToastAction | null, isLasting = false): number {
    const twin = toasts.value.find((toast) => toast.text === text);
    if (action === null && twin !== undefined) return twin.id;
    const id = ++lastId.value;
    toasts.value = withoutSurplus([...toasts.value, { id, kind, text, action, isLasting }]);
    if (isLasting) return id;
    setTimeout(
      () => {
        dismiss(id);
      },
      kind === 'done' && action === null ? DONE_STAYS_MS : PROBLEM_STAYS_MS,
    );
    return id;
  }

  function dismiss(id: number): void {
    toasts.value = toasts.value.filter((toast) => toast.id !== id);
  }

  watch(
    () => toasts.value.filter(({ action }) => action?.isValid?.() === false),
    (outdated) => {
      for (const { id } of outdated) dismiss(id);
    },
  );

  /** Presses a toast's button. */
  function act({ id, action }: Toast): void {
    dismiss(id);
    action?.run();
  }

  /** Shows a toast with an Undo button that a later change can outdate; see `ToastAction.isValid`. */
  function undoableWhile(isValid: () => boolean, text: string, undo: () => void): void {
    show('done', text, { label: UNDO, run: undo, isValid });
  }

  /** Changes a form, and offers Undo until the form's next edit, which that Undo would discard. */
  function changeUndoably<Form>(form: Ref<Form>, text: string, change: () => void): void {
    const before = form.value;
    change();
    const after = form.value;
    undoableWhile(
      () => same(form.value, after),
      text,
      () => (form.value = before),
    );
  }

  return {
    toasts,
    lastId,
    lastUndoable: computed(() => toasts.value.findLast(({ action }) => action?.label === UNDO)),
    act,
    undoableWhile,
    changeUndoably,
    dismiss,
    isShown: (id: number): boolean => toasts.value.some((toast) => toast.id === id),
    done: (text: string, next: ToastAction | null = null) => {
      show('done', text, next);
    },
    /** Shows a message until it is dismissed, because it is not repeated. */
    notice: (text: string) => {
      show('done', text, null, true);
    },
    /** Shows a toast with an Undo button, and returns the toast's ID. */
    undoable: (text: string, undo: () => void, isLasting = false): number =>
      show('done', text, { label: UNDO, run: undo }, isLasting),
    problem: (text: string, remedy: ToastAction | null = null) => {
      show('problem', text, remedy);
    },
    /** Shows a problem until it is dismissed, for a job that may fail while the user is away. */
    failure: (text: string, remedy: ToastAction | null = null) => {
      show('problem', text, remedy, true);
    },
  };
});

/** Drops an earlier toast if there are too many: the oldest without an action, or else the oldest. Lasting ones go last. */
function withoutSurplus(all: readonly Toast[]): readonly Toast[] {
  if (all.length <= MOST_AT_ONCE) return all;
  const passing = all.slice(0, -1).filter(({ isLasting }) => !isLasting);
  const surplus = passing.find(({ action }) => action === null) ?? passing[0] ?? all[0];
  return all.filter((toast) => toast !== surplus);
}
