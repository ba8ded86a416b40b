<script setup lang="ts">
import { computed } from 'vue';
import { keyOf, SWATCH } from '../../../shared/figures/key';
import type { Plot } from '../../../shared/figures/plot';
import ExplainedText from '../ui/ExplainedText.vue';
import { TERMS } from '../ui/terms';
import { SvgView } from './svgView';

/** Legend of a plot. The slot is rendered after each entry's name. */
const props = defineProps<{ plot: Plot }>();
defineSlots<{ default?(props: { entry: string }): unknown }>();
const entries = computed(() => keyOf(props.plot));
</script>

<template>
  <ul v-if="entries.length > 0">
    <li v-for="{ name, swatch } in entries" :key="name" class="flex-row">
      <SvgView :drawing="{ ...SWATCH, body: swatch }" aria-hidden="true" />
      <span class="truncate" :title="name in TERMS ? undefined : name"><ExplainedText :text="name" /></span>
      <slot :entry="name" />
    </li>
  </ul>
</template>

<style scoped>
ul {
  display: flex;
  flex-wrap: wrap;
  gap: 0 10px;
  padding-bottom: 3px;
  color: var(--text-faint);
  font-size: var(--size-small);
}

li {
  gap: 4px;
  min-width: 0;
  max-width: 100%;
}
</style>
