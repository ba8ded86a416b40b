import { nextTick, watch, type ShallowRef } from 'vue';
import { useLogsStore, type FocusedField } from '../../state/logs/logsStore';

/** Gives a field the focus when an action asks for it, be it before the field is there. */
export function useFocus(name: FocusedField, field: Readonly<ShallowRef<HTMLInputElement | null>>): void {
  const logs = useLogsStore();
  watch(
    () => logs.focused,
    async (wanted) => {
      if (wanted !== name) return;
      logs.focused = null;
      await nextTick();
      field.value?.focus();
      field.value?.select();
    },
    { immediate: true },
  );
}
