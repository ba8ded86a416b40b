<script setup lang="ts">
import { CircleCheck, CircleX, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import type { Tone, Value } from '../../../shared/blocks/blocks';
import UiTip from '../ui/UiTip.vue';

/**
 * Renders a value with its verdict and detail. Good, warn and bad have distinct icons, so colour is not the only cue.
 */
const props = defineProps<{ value: Value }>();

const SIGNS: Partial<Record<Tone, typeof CircleCheck>> = {
  good: CircleCheck,
  warn: TriangleAlert,
  bad: CircleX,
};
const sign = computed(() => props.value.tone && SIGNS[props.value.tone]);
</script>

<template>
  <UiTip v-if="value.tip" :text="value.tip" side="left">
    <span><BlockValue :value="{ ...value, tip: '' }" /></span>
  </UiTip>
  <template v-else>
    <span :class="value.tone"><component :is="sign" v-if="sign" aria-hidden="true" />{{ value.text }}</span>
    <span v-if="value.verdict" class="verdict small">{{ ' ' }}<BlockValue :value="value.verdict" /></span>
    <small v-if="value.detail" class="faint">{{ ` ${value.detail}` }}</small>
  </template>
</template>

<style scoped>
svg {
  width: 1.05em;
  height: 1.05em;
  margin-right: 0.35em;
  vertical-align: -0.16em;
}

.strong {
  font-weight: 600;
}

.good svg,
.verdict .good {
  color: var(--good);
}

.warn svg,
.verdict .warn {
  color: var(--warn);
}

.bad {
  color: var(--bad);
}

.verdict,
small {
  margin-left: 3px;
  font-weight: 400;
  letter-spacing: 0;
}
</style>
