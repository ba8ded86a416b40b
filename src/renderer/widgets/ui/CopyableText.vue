<script setup lang="ts">
import { Check, Copy } from '@lucide/vue';
import { ref } from 'vue';
import { useToastStore } from '../../state/view/toastStore';

/** Preformatted text, such as a command or configuration, with a Copy button. The slot is rendered before the text. */
const props = defineProps<{ text: string; disabled?: boolean }>();
const toasts = useToastStore();
const copied = ref<string | null>(null);

async function copy(): Promise<void> {
  const { text } = props;
  try {
    await navigator.clipboard.writeText(text);
    copied.value = text;
  } catch {
    toasts.problem('Clipboard access is blocked. Select the text and copy it manually.');
  }
}
</script>

<template>
  <div class="copyable">
    <slot />
    <pre class="selectable">{{ text }}</pre>
    <button type="button" class="button small-button" :disabled="disabled" @click="copy">
      <component :is="copied === text ? Check : Copy" :size="13" aria-hidden="true" />{{
        copied === text ? 'Copied' : 'Copy'
      }}
    </button>
  </div>
</template>

<style scoped>
.copyable {
  display: flex;
  align-items: center;
  gap: 10px;
}

pre {
  flex: 1;
  margin: 0;
  padding: 8px 11px;
  border-radius: var(--radius);
  background: var(--inset);
  font-family: var(--mono);
  font-size: 12px;
  font-variant-ligatures: none;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
