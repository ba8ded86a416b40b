<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { meritOf, type RangeRow } from '../../../shared/pools/rangeRows';
import { isP99Uncertain } from '../../../shared/predict/measuredRanges';
import { splitVotesInWords } from '../../../shared/predict/predictedRate';
import { hasHeadlineRate } from '../../../shared/results/headlineRate';
import { count, duration, interval, percent } from '../../basics/format';
import UiTip from '../ui/UiTip.vue';
import { badDayOf, bounds, inMs } from './rangeCells';
import { columnsOf } from './rangeColumns';
import RangeName from './RangeName.vue';

/** Table with a row per design or compared run. With `onSelect`, each row is a button. */
const props = defineProps<{
  rows: readonly RangeRow[];
  heading: string;
  /** Words that follow the heading of ranges and its unit. */
  proviso?: string;
  selectedId?: string | undefined;
  onSelect?: (id: string) => unknown;
}>();

/** Whether the rows are designs, which also show their bad day. */
const areRanges = computed(() => props.onSelect !== undefined);
const hasPauses = computed(
  () =>
    areRanges.value &&
    new Set(props.rows.flatMap(({ stability }) => stability?.survivesPauseMs ?? [])).size > 1,
);
const hasDesigns = computed(() => props.rows.some(({ differences = [] }) => differences.length > 0));
const hasHeartbeats = computed(
  () => new Set(props.rows.map(({ settings }) => settings?.heartbeatMs)).size > 1,
);

const columns = computed(() => columnsOf(areRanges.value, hasPauses.value));

const isDowntime = ([id]: readonly string[]): boolean => id === 'median' || id === 'p99' || id === 'bad';
/** The two rows of headings. In the upper one, the median stands for all columns of downtime. */
const headings = computed(() => [
  columns.value.filter((column) => !isDowntime(column) || column[0] === 'median'),
  columns.value.filter(isDowntime),
]);
</script>

<template>
  <table
    class="ranges"
    :class="{ steady: areRanges, crowded: hasPauses || hasDesigns, designs: hasDesigns }"
    aria-label="Split votes and downtime"
  >
    <thead>
      <tr v-for="(line, at) in headings" :key="at">
        <th v-if="at === 0" scope="col" rowspan="2" class="first">
          {{ heading }}{{ hasHeartbeats ? ' / heartbeat' : '' }}{{ areRanges ? ', ms' : ''
          }}{{ proviso && `, ${proviso}` }}
        </th>
        <template v-for="[id, name, about] in line" :key="id">
          <th v-if="at === 0 && id === 'median'" scope="col" :colspan="headings[1]?.length" class="group">
            downtime, ms
          </th>
          <th v-else scope="col" :rowspan="2 - at" :class="id">
            <UiTip :text="about ?? ''" side="top"
              ><span tabindex="0" :class="{ term: id === 'bad' }" :aria-description="about">{{
                name
              }}</span></UiTip
            >
          </th>
        </template>
      </tr>
    </thead>
    <tbody>
      <tr
        v-for="row in rows"
        :key="row.id"
        :class="{ current: row.isCurrent, predicted: !row.measured }"
        :title="row.measured ? undefined : row.offer"
        @click="onSelect?.(row.id)"
      >
        <RangeName
          class="first"
          :row="row"
          :merit="meritOf(row, rows)"
          :with-heartbeat="hasHeartbeats"
          :selected="row.id === selectedId"
          :is-range="areRanges"
        />
        <td v-if="row.measured && !hasHeadlineRate(row.measured.summary)" colspan="3" class="soft">
          stopped too early
        </td>
        <template v-else-if="row.measured">
          <td :title="`95% CI ${interval(row.measured.summary.splitVoteRate)}`">
            <strong>{{ percent(row.measured.summary.splitVoteRate.value) }}</strong>
            <small v-if="row.measured.summary.splitVoteRate.n > 0" class="bounds">{{
              interval(row.measured.summary.splitVoteRate)
            }}</small>
          </td>
          <td>{{ inMs(row.measured.summary.downtimeMs.p50) }}</td>
          <td :title="bounds(row.measured.summary) && `95% CI ${bounds(row.measured.summary)} ms`">
            <span v-if="isP99Uncertain(row.measured.summary)" class="soft"
              >≈{{ inMs(row.measured.summary.downtimeMs.p99) }}</span
            >
            <strong v-else>{{ inMs(row.measured.summary.downtimeMs.p99) }}</strong>
            <small class="bounds of-p99">{{ bounds(row.measured.summary) }}</small>
          </td>
        </template>
        <template v-else>
          <td>{{ row.forecast?.usual && splitVotesInWords(row.forecast.usual) }}</td>
          <td>{{ row.forecast?.usual && inMs(row.forecast.usual.p50DowntimeMs) }}</td>
          <td>{{ row.forecast?.usual && inMs(row.forecast.usual.p99DowntimeMs) }}</td>
        </template>
        <td v-if="areRanges" class="bad" :class="{ risk: badDayOf(row).isUnstable }">
          <span :title="badDayOf(row).tip"
            >{{ badDayOf(row).text
            }}<TriangleAlert
              v-if="badDayOf(row).isUnstable"
              :size="11"
              role="img"
              aria-label="Healthy leaders are deposed"
          /></span>
        </td>
        <td v-if="hasPauses" class="pause">{{ row.stability && duration(row.stability.survivesPauseMs) }}</td>
        <td class="trials">
          {{ row.measured ? count(row.measured.summary.trials) : row.forecast?.usual ? 'predicted' : 'none'
          }}<small
            v-if="row.earlierTrials"
            class="earlier"
            title="Earlier trials, which count when the measurement ends."
            >+{{ count(row.earlierTrials) }}</small
          >
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
.ranges {
  width: 100%;
}

/* Columns that do not depend on their figures stay in place while trials arrive. */
.steady thead .rate {
  width: 10.4em;
}

.steady tbody tr {
  height: var(--row-height);
}

.steady :is(th, td) {
  padding-block: 0;
}

.steady thead th {
  line-height: 1.15;
  white-space: normal;
}

.steady thead .median {
  width: 4.3em;
}

.steady thead .p99 {
  width: 9em;
}

.steady thead :is(.bad, .pause) {
  width: 4.7em;
}

.steady thead .trials {
  width: 5.3em;
}

tbody tr {
  --row: var(--surface);

  background: var(--row);
}

th,
td {
  padding: 2px 4px;
  font-weight: 450;
  text-align: right;
  vertical-align: baseline;
  white-space: nowrap;
}

th.first {
  text-align: left;
  white-space: normal;
}

thead {
  position: sticky;
  top: 0;
  z-index: 1;
}

thead th {
  vertical-align: bottom;
  background: var(--surface);
  box-shadow: inset 0 -1px var(--line);
  color: var(--text-faint);
  font-size: var(--size-small);
}

thead .group {
  padding-top: 0;
  text-align: center;
}

small {
  margin-left: 4px;
  color: var(--text-soft);
}

.bounds:empty {
  display: none;
}

.earlier {
  margin-left: 1px;
}

td.bad svg {
  margin: 0 0 -1px 3px;
}

td.bad.risk {
  color: var(--warn);
}

td.bad,
td.pause,
.predicted td {
  color: var(--text-soft);
  font-style: italic;
}

.predicted td.trials {
  font-size: var(--size-small);
}

tr.current {
  --row: var(--accent-soft);
}

tr:has(button) {
  cursor: pointer;
}

tr:has(button):not(.current):hover {
  --row: var(--inset);
}

@container ranges (width > 780px) {
  .steady thead :is(.rate, .p99) {
    width: 16%;
  }

  .steady thead :is(.median, .bad, .pause, .trials) {
    width: 10%;
  }

  .steady.designs thead :is(.median, .bad, .pause, .trials) {
    width: 7%;
  }
}

@container ranges (width < 710px) {
  .steady .of-p99 {
    display: none;
  }

  .steady thead .p99 {
    width: 3.9em;
  }
}

@container ranges (width < 620px) {
  .crowded .bounds {
    display: none;
  }

  .designs .pause {
    display: none;
  }

  .crowded thead .rate {
    width: 5.6em;
  }
}

@container ranges (width < 490px) {
  .bounds {
    display: none;
  }

  .steady thead .rate {
    width: 4.5em;
  }
}

@container ranges (width < 440px) {
  .steady {
    font-size: var(--size-small);
  }

  .steady :is(th, td) {
    padding-inline: 2px;
  }

  /* The enlarged card has room for this column. */
  .pause {
    display: none;
  }

  .steady thead :is(.median, .bad) {
    width: 4.2em;
  }

  .steady thead .rate {
    width: 3.8em;
  }

  .steady thead .p99 {
    width: 3.4em;
  }
}
</style>
