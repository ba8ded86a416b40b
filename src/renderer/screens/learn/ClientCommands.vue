<script setup lang="ts">
import type { ClientStatus } from '../../../shared/scenario/expectation';
import type { ScenarioProgress } from '../../../shared/scenario/progress';

defineProps<{ commands: ScenarioProgress['commands'] }>();

const SHOWN = 3;
const STATUSES: Readonly<Record<ClientStatus, string>> = {
  waiting: 'waiting',
  committed: 'succeeded',
  refused: 'refused',
  unknown: 'outcome unknown',
};
</script>

<template>
  <div class="clients">
    <span class="soft">Client</span>
    <ul aria-label="Client commands">
      <li v-for="({ text, status }, i) in commands.slice(-SHOWN)" :key="i" class="tint-warn" :class="status">
        <span class="text truncate" :title="text">{{ text }}</span>: {{ STATUSES[status] }}
      </li>
    </ul>
  </div>
</template>

<style scoped>
.clients {
  display: flex;
  align-items: baseline;
  gap: 8px;
  padding: 4px 16px 0;
}

ul {
  display: flex;
  flex-wrap: wrap;
  gap: 4px;
}

li {
  display: flex;
  padding: 1px 8px;
  border-radius: 10px;
  white-space: nowrap;
}

.committed {
  background: var(--good-soft);
  color: var(--good);
}

.text {
  max-width: 16em;
}
</style>
