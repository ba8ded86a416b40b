<script setup lang="ts">
import { computed } from 'vue';
import type { Sweep } from '../../../shared/sweep/sweep';
import { baseFacts } from '../../../shared/sweep/baseFacts';

/** What all cells of a sweep have in common. */
const props = defineProps<{ sweep: Sweep }>();
const facts = computed(() => baseFacts(props.sweep));
</script>

<template>
  <section aria-label="Base settings">
    <h3>Base settings</h3>
    <dl>
      <template v-for="[name, value] in facts" :key="name">
        <dt>{{ name }}</dt>
        <dd class="selectable">{{ value }}</dd>
      </template>
    </dl>
  </section>
</template>

<style scoped>
section {
  margin-top: auto;
  padding-top: 11px;
  border-top: 1px solid var(--line);
}

h3 {
  margin-bottom: 6px;
  color: var(--text-soft);
  font-size: 11.5px;
}

dl {
  display: grid;
  grid-template-columns: auto 1fr;
  gap: 2px 12px;
  font-size: 11.5px;
}

dt {
  color: var(--text-faint);
}

dd {
  text-align: right;
}
</style>
