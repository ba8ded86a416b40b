<script setup lang="ts">
import { computed } from 'vue';
import type { Advice } from '../../../shared/predict/advice';
import { threeDigits } from '../../basics/format';
import { rangeInWords } from '../../state/advisor/outcome';

/** The settings that other goals would lead to, where they differ from the recommended one. */
const props = defineProps<{ advice: Advice }>();

const SETTING = ['minMs', 'maxMs', 'heartbeatMs'] as const;
const rows = computed(() => {
  const { recommended, alternatives } = props.advice;
  return alternatives
    .filter(({ point }) => point === null || SETTING.some((part) => point[part] !== recommended[part]))
    .map(({ instead, point }) => ({
      instead,
      range: point === null ? null : rangeInWords(point),
      heartbeat: point === null ? '' : `heartbeat ${threeDigits(point.heartbeatMs)} ms`,
    }));
});
</script>

<template>
  <table v-if="rows.length > 0" class="others selectable">
    <caption>
      With different goals
    </caption>
    <tbody>
      <tr v-for="row in rows" :key="row.instead">
        <th scope="row">{{ row.instead }}</th>
        <td v-if="row.range"><strong>{{ row.range }}</strong> <span>{{ row.heartbeat }}</span></td>
        <td v-else class="faint">no setting meets all goals</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
.others {
  font-size: 11.5px;
}

caption {
  padding-bottom: 2px;
  color: var(--text-faint);
  font-size: var(--size-small);
  text-align: left;
}

th,
td {
  padding: 1.5px 14px 1.5px 0;
  font-weight: 400;
  text-align: left;
  white-space: nowrap;
}

td {
  padding-right: 0;
}

th {
  color: var(--text-soft);
}

strong {
  font-weight: 580;
}

span {
  color: var(--text-faint);
}
</style>
