import { nextTick, watch, type ShallowRef } from 'vue';
import { useLogsStore, type FocusedField } from '../../state/logs/logsStore';

/** Focuses an input when an action requests it by name, even if the request was made before the input mounted. */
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
