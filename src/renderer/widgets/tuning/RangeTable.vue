<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import type { RangeRow } from '../../../shared/pools/rangeRows';
import { isP99Uncertain } from '../../../shared/predict/measuredRanges';
import { splitVotesInWords } from '../../../shared/predict/predictedRate';
import { hasHeadlineRate } from '../../../shared/results/headlineRate';
import { count, duration, interval, percent } from '../../basics/format';
import { colourStyle } from '../ui/colours';
import UiTip from '../ui/UiTip.vue';
import { PAUSE_ABOUT } from './predictionRows';
import { badDayOf, bounds, inMs, riskInWords, riskOf } from './rangeCells';

/** Table with a row per timeout range or compared run. With `onSelect`, each measured row is a button. */
const props = defineProps<{
  rows: readonly RangeRow[];
  heading: string;
  selectedId?: string | undefined;
  onSelect?: (id: string) => unknown;
}>();

/** Whether the rows are timeout ranges, which also show their bad day. */
const areRanges = computed(() => props.onSelect !== undefined);
const hasVerdict = computed(() => props.rows.some(({ standing }) => standing !== undefined));
const hasPauses = computed(
  () =>
    areRanges.value &&
    new Set(props.rows.flatMap(({ stability }) => stability?.survivesPauseMs ?? [])).size > 1,
);

const columns = computed(() => {
  const writeMs = props.rows.find(({ forecast }) => forecast?.badDay)?.forecast?.badDay?.writeMs;
  const writes = writeMs === undefined ? 'slow writes' : `writes of ${duration(writeMs)}`;
  const ofWhat = areRanges.value ? '' : ' downtime';
  return [
    [
      'rate',
      'split votes',
      'The share of leader crashes with a split vote, and its 95% confidence interval.',
    ],
    ['median', `median${ofWhat}, ms`, 'The median downtime after a leader crash.'],
    [
      'p99',
      `p99${ofWhat}, ms`,
      'The downtime that 99 of 100 leader crashes stay under. ≈ marks a figure that rests on so few slow trials that it may be off by more than 5%.',
    ],
    areRanges.value && [
      'bad',
      'p99, bad\u00a0day',
      `The predicted p99 downtime with twice the latency, jitter and ${writes}.`,
    ],
    hasPauses.value && ['pause', 'pause survived', PAUSE_ABOUT],
    ['trials', 'trials', 'The number of measured trials. Figures in italics are predicted.'],
  ].filter((column) => column !== false);
});

/** The heading names the unit of a range, which leaves room for the row's tags. */
const labelOf = ({ label }: RangeRow): string => (areRanges.value ? label.replace(/ ms$/, '') : label);

function merit({ standing, isRecommended, isCurrent, isConfirmed }: RangeRow): string {
  if (props.rows.some((row) => row.isConfirmed)) return isConfirmed === true ? 'confirmed' : '';
  if (standing === 'tied') return 'option';
  if (standing === 'best') return standing;
  return isRecommended && !isCurrent && !hasVerdict.value ? 'recommended' : '';
}
</script>

<template>
  <table class="ranges" :class="{ steady: areRanges }" aria-label="Split votes and downtime">
    <thead>
      <tr>
        <th scope="col">{{ heading }}</th>
        <th v-for="[id, name, about] in columns" :key="id" scope="col" :class="id">
          <UiTip :text="about ?? ''" side="top"
            ><span tabindex="0" :aria-description="about">{{ name }}</span></UiTip
          >
        </th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="row in rows" :key="row.id" :class="{ current: row.isCurrent, predicted: !row.measured }">
        <th scope="row">
          <span v-if="row.colour" class="swatch" :style="{ background: colourStyle(row.colour) }"></span>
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
          <!-- Beside the column of pauses, a second tag would wrap. The row's colour marks it as current too. -->
          <small v-if="row.isCurrent && !row.isRunning" :class="{ unseen: hasPauses && riskOf(row) }"
            >current</small
          >
          <small v-if="riskOf(row)" class="risk" :title="riskInWords(row)">{{ riskOf(row) }}</small>
          <small v-if="row.detail" class="detail">{{ row.detail }}</small>
        </th>
        <td v-if="row.measured && !hasHeadlineRate(row.measured.summary)" colspan="3" class="soft">
          stopped too early
        </td>
        <template v-else-if="row.measured">
          <td>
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

.steady thead th {
  line-height: 1.15;
  vertical-align: bottom;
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

.earlier {
  margin-left: 1px;
}

.merit {
  color: var(--good);
  font-weight: 560;
}

.risk {
  color: var(--warn);
}

.swatch {
  display: inline-block;
  width: 8px;
  height: 8px;
  margin-right: 5px;
  border-radius: 2px;
  forced-color-adjust: none;
}

/* Tooltips lie above the button that covers the row. */
td[title] > *,
td.bad span,
small.risk {
  position: relative;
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

.current {
  background: var(--accent-soft);
}

tr:has(button):not(.current):hover {
  background: var(--inset);
}

button {
  text-align: left;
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

@container ranges (width > 720px) {
  .steady thead :is(.rate, .p99) {
    width: 16%;
  }

  .steady thead :is(.median, .bad, .pause, .trials) {
    width: 10%;
  }
}

@container ranges (width < 600px) {
  .steady .of-p99 {
    display: none;
  }

  .steady thead .p99 {
    width: 3.9em;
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

  .steady thead :is(.median, .bad, .pause) {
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
