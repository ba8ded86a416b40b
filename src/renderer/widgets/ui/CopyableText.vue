<script setup lang="ts">
import { Check, Copy } from '@lucide/vue';
import { useCopying } from './useCopying';

/** Preformatted text, such as a command or configuration, with a Copy button. The slot is rendered before the text. */
defineProps<{ text: string }>();
const { copied, copy } = useCopying();
</script>

<template>
  <div class="copyable flex-row">
    <slot />
    <pre class="code-block selectable">{{ text }}</pre>
    <button type="button" class="button small-button" @click="copy(text)">
      <component :is="copied === text ? Check : Copy" :size="13" aria-hidden="true" />{{
        copied === text ? 'Copied' : 'Copy'
      }}
    </button>
  </div>
</template>

<style scoped>
.copyable {
  gap: 10px;
}

pre {
  flex: 1;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
