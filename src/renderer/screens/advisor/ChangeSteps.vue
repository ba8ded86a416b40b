<script setup lang="ts">
import { computed } from 'vue';
import { spuriousWhileChanging, type ChangeStep } from '../../../shared/predict/advice';

/** From the present keys to the advised ones, while old and new timeouts mix. */
const props = defineProps<{ rollout: string; steps: readonly ChangeStep[] }>();
const worst = computed(() => spuriousWhileChanging(props.steps));
</script>

<template>
  <details class="selectable">
    <summary>
      To change them{{
        steps.length === 1 ? '' : `: ${steps.length} steps, each on all servers before the next`
      }}
    </summary>
    <p>{{ rollout }}</p>
    <ol v-if="steps.length > 1">
      <li v-for="(step, i) in steps" :key="step.setting.text">
        <template v-if="i === steps.length - 1">The keys on the left.</template>
        <pre v-else>{{ step.setting.text }}</pre>
      </li>
    </ol>
    <p>Spurious elections until all have the same: {{ worst }}. The leader’s restart takes one election.</p>
  </details>
</template>

<style scoped>
details {
  margin-top: 7px;
  color: var(--text-soft);
}

summary {
  cursor: pointer;
}

p,
ol {
  margin-top: 4px;
}

ol {
  padding-left: 20px;
}

pre {
  margin: 0;
  font-family: var(--mono);
  font-size: 11.5px;
  white-space: pre-wrap;
}
</style>
