<script setup lang="ts">
import { plainLine } from '../../../shared/basics/plainLine';
import type { QuotedLine } from '../../../shared/diagnosis/findings';

defineProps<{ lines: readonly QuotedLine[] }>();
</script>

<template>
  <ul v-if="lines.length > 0" aria-label="Log lines">
    <li v-for="({ file, line, text }, i) in lines" :key="i">
      <code class="soft">{{ plainLine(file) }}:{{ line }}</code>
      <code>{{ plainLine(text) }}</code>
    </li>
  </ul>
</template>

<style scoped src="./diagnose.css"></style>
<style scoped>
ul {
  display: grid;
  grid-template-columns: fit-content(30%) minmax(0, 1fr);
  gap: 4px 14px;
  padding: 8px 11px;
  border-radius: var(--radius);
  background: var(--inset);
  overflow-wrap: anywhere;
}

li {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
}
</style>
