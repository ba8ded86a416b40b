<script setup lang="ts">
import { nodeLetter } from '../../../shared/basics/ids';
import { colourToken } from '../ui/colours';
import { UNKNOWN } from '../../basics/format';
import type { LogRow } from './logRows';

defineProps<{ rows: readonly LogRow[] }>();
</script>

<template>
  <table class="small">
    <caption class="unseen">
      Logs of all nodes
    </caption>
    <thead>
      <tr>
        <th v-for="name in ['Node', 'Log', 'Applied values']" :key="name" scope="col">
          <span class="unseen">{{ name }}</span>
        </th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="row in rows" :key="row.id" :style="{ '--node': colourToken(row.id) }">
        <th scope="row" :title="row.about">
          <span class="letter node-letter" :class="row.state">{{ nodeLetter(row.id) }}</span>
          <span class="word soft">{{ row.word }}</span>
        </th>
        <td class="log">
          <span class="unseen">{{ row.about }}</span>
        </td>
        <td class="values selectable" :title="row.values?.join('\n')">
          <span v-if="row.values === null" class="faint">{{ UNKNOWN }}</span>
          <span v-else-if="row.values.length === 0" class="faint">none</span>
          <template v-else>{{ row.values.join(' ') }}</template>
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table {
  width: 100%;
  table-layout: fixed;
}

tbody tr {
  height: var(--row);
}

thead th:first-child {
  width: var(--head);
}

thead th:last-child {
  width: var(--values);
}

th,
td {
  padding: 0;
  overflow: hidden;
  line-height: 1;
  white-space: nowrap;
}

tbody th {
  font-weight: 400;
}

.letter {
  display: inline-grid;
  margin-right: 5px;
}

.low .letter {
  width: 17px;
  height: 17px;
  border-width: 1.25px;
}

.high .letter {
  width: 28px;
  height: 28px;
  margin-right: 8px;
  font-size: var(--size-title);
}

.high :is(.word, .values) {
  font-size: var(--size-title);
}

.letter.leader {
  background: var(--node);
  color: var(--surface);
}

.letter.crashed,
.letter.paused {
  border-style: dashed;
}

.log {
  position: relative;
}

.values {
  padding-left: 8px;
  font-family: var(--mono);
  text-align: right;
  text-overflow: ellipsis;
}
</style>
