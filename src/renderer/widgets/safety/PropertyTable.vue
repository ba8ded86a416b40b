<script setup lang="ts">
import { Check, CircleHelp, Minus, X } from '@lucide/vue';
import { VERDICT_WORDS, type PropertyResult } from '../../../shared/safety/safetyReport';
import { PROPERTIES } from '../../../shared/safety/violation';
import { plural } from '../../basics/format';

/** Each property with its verdict, and what it was held against. */
defineProps<{ results: readonly PropertyResult[] }>();

const ICONS = { holds: Check, violated: X, tooLong: CircleHelp, unchecked: Minus };
</script>

<template>
  <table>
    <tbody>
      <tr v-for="{ property, verdict, checked } in results" :key="property" :class="verdict">
        <td class="verdict">
          <component :is="ICONS[verdict]" :size="14" aria-hidden="true" /> {{ VERDICT_WORDS[verdict] }}
        </td>
        <th scope="row">{{ PROPERTIES[property].name }}</th>
        <td class="soft">{{ PROPERTIES[property].says }}</td>
        <td class="checked faint">{{ plural(checked, ...PROPERTIES[property].checked) }}</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table {
  width: 100%;
}

tr + tr > * {
  border-top: 1px solid var(--line);
}

th,
td {
  padding: 5px 12px 5px 0;
  text-align: left;
  vertical-align: baseline;
}

th {
  font-weight: 560;
  white-space: nowrap;
}

.verdict {
  white-space: nowrap;
}

.verdict svg {
  vertical-align: -2px;
}

.holds .verdict {
  color: var(--good);
}

.violated .verdict {
  color: var(--bad);
  font-weight: 620;
}

.tooLong .verdict {
  color: var(--warn);
}

.unchecked .verdict {
  color: var(--text-faint);
}

.checked {
  padding-right: 0;
  text-align: right;
  white-space: nowrap;
}
</style>
