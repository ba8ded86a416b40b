<script setup lang="ts">
import { computed } from 'vue';
import type { RangeRow } from '../../../shared/pools/rangeRows';
import { NO_LOST_HEARTBEAT } from '../../../shared/predict/adviceFigures';
import { hasHeadlineRate } from '../../../shared/results/headlineRate';
import { count, duration, interval, percent } from '../../basics/format';

/** Table with a row per timeout range or compared run. With `onSelect`, each measured row is a button. */
const props = defineProps<{
  rows: readonly RangeRow[];
  heading: string;
  selectedId?: string | undefined;
  onSelect?: (id: string) => unknown;
}>();

/** Whether the rows are timeout ranges, which show the pause that they survive in place of their median downtime. */
const areRanges = computed(() => props.onSelect !== undefined);
const hasVerdict = computed(() => props.rows.some(({ standing }) => standing !== undefined));

const inMs = (ms: number | null): string => duration(ms).replace(/ ms$/, '');
function bounds({ downtimeMs, downtimeIntervals }: NonNullable<RangeRow['measured']>['summary']): string {
  const { low = null, high = null } = downtimeIntervals?.p99 ?? {};
  if (low === null || downtimeMs.p99 === null) return '';
  return high === null ? `≥${inMs(low)}` : `${inMs(low)}–${inMs(high)}`;
}

/** The heading names the unit of a range, which leaves room for the row's tags. */
const labelOf = ({ label }: RangeRow): string => (areRanges.value ? label.replace(/ ms$/, '') : label);

function merit({ standing, isRecommended, isCurrent }: RangeRow): string {
  if (standing === 'best' || standing === 'tied') return standing;
  return isRecommended && !isCurrent && !hasVerdict.value ? 'recommended' : '';
}
</script>

<template>
  <table class="ranges" :class="{ steady: areRanges }" aria-label="Split votes and downtime">
    <thead>
      <tr>
        <th scope="col">{{ heading }}</th>
        <th scope="col" class="rate" title="With the 95% confidence interval.">split votes</th>
        <th v-if="!areRanges" scope="col">p50 downtime, ms</th>
        <th scope="col" class="p99" title="With the 95% confidence interval.">
          p99<span class="long"> downtime</span>, ms
        </th>
        <th
          v-if="areRanges"
          scope="col"
          class="pause"
          :title="`The longest pause of the leader that causes no election, ${NO_LOST_HEARTBEAT}.`"
        >
          pause survived
        </th>
        <th scope="col" class="trials">trials</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="row in rows" :key="row.id" :class="{ current: row.isCurrent, predicted: !row.measured }">
        <th scope="row">
          <button
            v-if="onSelect && row.measured"
            type="button"
            :aria-pressed="row.id === selectedId"
            @click="onSelect(row.id)"
          >
            {{ labelOf(row) }}<span v-if="areRanges" class="unseen"> ms</span>
          </button>
          <template v-else>{{ labelOf(row) }}<span v-if="areRanges" class="unseen"> ms</span></template>
          <small v-if="row.isRunning">measuring</small>
          <small v-else-if="merit(row)" class="merit">{{ merit(row) }}</small>
          <small v-if="row.isCurrent && !row.isRunning">current</small>
          <small v-if="row.stability?.risk" class="risk">{{ row.stability.risk }}</small>
          <small v-if="row.detail" class="detail">{{ row.detail }}</small>
        </th>
        <td
          v-if="row.measured && !hasHeadlineRate(row.measured.summary)"
          :colspan="areRanges ? 2 : 3"
          class="soft"
        >
          stopped too early
        </td>
        <template v-else-if="row.measured">
          <td>
            <strong>{{ percent(row.measured.summary.splitVoteRate.value) }}</strong>
            <small v-if="row.measured.summary.splitVoteRate.n > 0" class="bounds">{{
              interval(row.measured.summary.splitVoteRate)
            }}</small>
          </td>
          <td v-if="!areRanges">{{ inMs(row.measured.summary.downtimeMs.p50) }}</td>
          <td>
            <strong>{{ inMs(row.measured.summary.downtimeMs.p99) }}</strong>
            <small class="bounds">{{ bounds(row.measured.summary) }}</small>
          </td>
        </template>
        <template v-else>
          <td>{{ row.predicted?.rate }}</td>
          <td>{{ row.predicted?.p99Ms ? inMs(row.predicted.p99Ms) : '' }}</td>
        </template>
        <td v-if="areRanges" class="pause">{{ row.stability && duration(row.stability.survivesPauseMs) }}</td>
        <td>
          {{ row.measured ? count(row.measured.summary.trials) : row.predicted ? 'predicted' : 'none' }}
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
.ranges {
  width: 100%;
  font-variant-numeric: tabular-nums;
}

/* Columns that do not depend on their figures stay in place while trials arrive. */
.steady thead .rate {
  width: 9.9em;
}

.steady thead .p99 {
  width: 9.6em;
}

.steady thead .pause {
  width: 8em;
}

.steady thead .trials {
  width: 5.4em;
}

tbody tr {
  position: relative;
}

th,
td {
  padding: 2px 4px;
  font-weight: 450;
  text-align: right;
  vertical-align: baseline;
  white-space: nowrap;
}

th:first-child {
  text-align: left;
  white-space: normal;
}

thead th {
  position: sticky;
  top: 0;
  z-index: 1;
  background: var(--surface);
  box-shadow: inset 0 -1px var(--line);
  color: var(--text-faint);
  font-size: var(--size-small);
}

small {
  margin-left: 4px;
  color: var(--text-soft);
  font-size: calc(var(--size-small) - 0.5px);
}

th small {
  display: inline-block;
  line-height: 1.2;
}

.bounds:empty {
  display: none;
}

table:not(.steady) .detail {
  display: block;
  margin: 0;
}

.detail {
  overflow-wrap: anywhere;
}

.merit {
  color: var(--good);
  font-weight: 560;
}

.risk {
  color: var(--warn);
}

.predicted td {
  color: var(--text-soft);
  font-style: italic;
}

.current {
  background: var(--accent-soft);
}

tr:has(button):not(.current):hover {
  background: var(--inset);
}

button {
  padding: 0;
  border: 0;
  background: none;
  text-align: left;
  cursor: pointer;
}

button[aria-pressed='true'] {
  font-weight: 620;
}

/* Stretch the button's click target over the whole row. */
button::after {
  content: '';
  position: absolute;
  inset: 0;
}

@container ranges (width > 640px) {
  .steady thead :is(.rate, .p99, .pause) {
    width: 19%;
  }

  .steady thead .trials {
    width: 11%;
  }
}

@container ranges (width < 470px) {
  .pause {
    display: none;
  }
}

@container ranges (width < 390px) {
  .bounds,
  .long {
    display: none;
  }

  .steady thead :is(.rate, .p99) {
    width: 4.5em;
  }
}
</style>
