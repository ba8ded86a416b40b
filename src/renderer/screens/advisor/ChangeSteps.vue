<script setup lang="ts">
import { Check, Copy } from '@lucide/vue';
import { ref } from 'vue';
import { spuriousWhileChanging, type SystemAdvice } from '../../../shared/predict/systemAdvice';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import { useToastStore } from '../../state/view/toastStore';

/** The configuration to paste, step by step. */
defineProps<{ advice: SystemAdvice }>();
const advisor = useAdvisorStore();
const toasts = useToastStore();
const copied = ref<string | null>(null);

async function copy(text: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text);
    copied.value = text;
  } catch {
    toasts.problem('This window may not write to the clipboard: select the text and copy it by hand.');
  }
}
</script>

<template>
  <section class="card" aria-label="Rollout">
    <h3>
      Rollout <span class="faint">for {{ advice.description.place }}</span>
    </h3>
    <div v-for="({ setting: { text } }, i) in advice.change" :key="text" class="step">
      <span v-if="advice.change.length > 1" class="faint">Step {{ i + 1 }}, on all servers</span>
      <pre>{{ text }}</pre>
      <button type="button" class="button small-button" :disabled="advisor.stale" @click="copy(text)">
        <component :is="copied === text ? Check : Copy" :size="13" aria-hidden="true" />{{
          copied === text ? 'Copied' : 'Copy'
        }}
      </button>
    </div>
    <p>
      {{ advice.description.rollout }} Spurious elections during the rollout:
      {{ spuriousWhileChanging(advice.change) }}.
    </p>
  </section>
</template>

<style scoped>
h3 span {
  font-weight: 400;
}

.step {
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
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}

p {
  color: var(--text-soft);
}
</style>
