<script setup lang="ts">
import { ChevronDown, ChevronRight } from '@lucide/vue';
import { computed, nextTick, ref, useId } from 'vue';
import { plainLine } from '../../../shared/basics/plainLine';
import type { Diagnosis } from '../../../shared/diagnosis/diagnosis';
import { CAUSES, MAX_TIMELINES, type Cause, type Election } from '../../../shared/diagnosis/findings';
import {
  CAUSE_LABELS,
  causeInWords,
  ELECTION_COLUMNS,
  electionInWords,
} from '../../../shared/diagnosis/words';
import { count } from '../../basics/format';
import { loggedTraceOf } from '../../widgets/timeline/timeline';
import TimelineDialog from '../../widgets/timeline/TimelineDialog.vue';
import SelectField from '../../widgets/ui/SelectField.vue';
import ElectionDetail from './ElectionDetail.vue';
import PagedTable from './PagedTable.vue';

/** Table of the diagnosed elections in term order. One row at a time expands to show its evidence. */
const props = defineProps<{ diagnosis: Diagnosis }>();

const id = useId();
const cause = ref<Cause | 'all'>('all');
const all = computed(() => props.diagnosis.elections.map((election, place) => ({ election, place })));
const rows = computed(() =>
  all.value.filter(({ election }) => cause.value === 'all' || election.cause === cause.value),
);
const causes = computed(() => [
  { value: 'all' as const, name: `All causes (${count(all.value.length)})` },
  ...CAUSES.flatMap((value) => {
    const { length } = all.value.filter(({ election }) => election.cause === value);
    return length === 0 ? [] : { value, name: `${CAUSE_LABELS[value]} (${count(length)})` };
  }),
]);
const prevented = computed(() => new Set(props.diagnosis.remedy.change?.prevented));

/** Index of the expanded election in the unfiltered list, or null. Initially the first not caused by startup. */
const openPlace = ref(all.value.find(({ election }) => election.cause !== 'startup')?.place ?? null);
const position = ref(0);
const isEnlarged = ref(false);
const openRow = computed(() => rows.value.findIndex(({ place }) => place === openPlace.value));
const open = computed(() => rows.value[openRow.value]?.election ?? null);
const trace = computed(() => open.value && loggedTraceOf(open.value, props.diagnosis.members));
const withoutTimeline = computed(() =>
  open.value?.atMs === null
    ? 'There is no timeline, because these log lines lack full timestamps.'
    : `Only the last ${count(MAX_TIMELINES)} elections have a timeline.`,
);

function titleOf({ term, leader }: Election): string {
  return `${term === null ? 'Election' : `Term ${term}`}, won by ${plainLine(leader)}`;
}

function filter(wanted: Cause | 'all'): void {
  cause.value = wanted;
  position.value = 0;
}

function leaf(step: 1 | -1): void {
  const next = openRow.value + step;
  const row = rows.value[next];
  if (row !== undefined) [position.value, openPlace.value] = [next, row.place];
}

/** Closes the dialog and focuses the expanded row, since the button that opened the dialog may no longer exist. */
async function closeDialog(): Promise<void> {
  isEnlarged.value = false;
  await nextTick();
  document.getElementById(`${id}-${openPlace.value ?? ''}`)?.focus();
}
</script>

<template>
  <PagedTable
    v-model:position="position"
    title="Elections"
    :columns="ELECTION_COLUMNS"
    :rows="rows"
    empty="None."
  >
    <template #tools>
      <SelectField
        :model-value="cause"
        label="Cause"
        hide-label
        :options="causes"
        @update:model-value="filter"
      />
    </template>
    <template #default="{ row: { election, place } }">
      <tr class="election" @click="openPlace = openPlace === place ? null : place">
        <td class="unbroken">
          <button
            :id="`${id}-${place}`"
            type="button"
            :aria-expanded="openPlace === place"
            :aria-label="titleOf(election)"
          >
            <component :is="openPlace === place ? ChevronDown : ChevronRight" :size="14" aria-hidden="true" />
            {{ election.term }}
          </button>
        </td>
        <td v-for="(words, i) in electionInWords(election).slice(1, -1)" :key="i">{{ words }}</td>
        <td class="unbroken">
          <span class="cause tint-warn" :class="election.cause">{{ causeInWords(election) }}</span>
        </td>
      </tr>
      <tr v-if="openPlace === place" class="detail">
        <td :colspan="ELECTION_COLUMNS.length">
          <ElectionDetail
            :election="election"
            :is-prevented="prevented.has(place)"
            :trace="trace"
            :without-timeline="withoutTimeline"
            @enlarge="isEnlarged = true"
          />
        </td>
      </tr>
    </template>
  </PagedTable>
  <TimelineDialog
    v-if="isEnlarged && open !== null"
    of="election"
    :title="titleOf(open)"
    :story="`Cause: ${causeInWords(open)}. Times are from the members’ own clocks.`"
    :order="cause === 'all' ? 'all causes' : CAUSE_LABELS[cause]"
    :position="openRow"
    :total="rows.length"
    :trace="trace"
    :absence="withoutTimeline"
    @leaf="leaf"
    @close="closeDialog"
  />
</template>

<style scoped>
.election {
  cursor: pointer;
}

.election:hover {
  background: var(--inset);
}

.election button {
  display: inline-flex;
  align-items: center;
  gap: 4px;
  min-width: 24px;
  height: 24px;
  padding: 0 4px 0 2px;
  border-radius: var(--radius-small);
  font-weight: 600;
  vertical-align: middle;
}

.election + tr.detail {
  border-top: 0;
}

.cause {
  padding: 2px 8px;
  border-radius: 10px;
  font-weight: 540;
}

.cause:is(.startup, .shutdown, .transfer) {
  background: var(--inset-strong);
  color: var(--text-soft);
}

.cause.unknown {
  background: none;
  color: var(--text-soft);
  box-shadow: inset 0 0 0 1px var(--control-line);
}
</style>
