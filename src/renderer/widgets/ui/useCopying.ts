import { ref } from 'vue';
import { useToastStore } from '../../state/view/toastStore';

/** Copies text to the clipboard. `copied` is the text that this instance last copied, or null. */
export function useCopying() {
  const toasts = useToastStore();
  const copied = ref<string | null>(null);

  async function copy(text: string): Promise<void> {
    try {
      await navigator.clipboard.writeText(text);
      copied.value = text;
    } catch {
      toasts.problem('Clipboard access is blocked. Select the text and copy it manually.');
    }
  }

  return { copied, copy };
}
