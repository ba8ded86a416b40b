<script setup lang="ts">
import { Check, LoaderCircle, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { rowName, type RangeRow } from '../../../shared/pools/rangeRows';
import { colourStyle } from '../ui/colours';
import UiTip from '../ui/UiTip.vue';
import { riskInWords, riskOf } from './rangeCells';

/** The first cell of a row of `RangeTable`: the colour, name and tags of a range or run. */
const props = defineProps<{
  row: RangeRow;
  /** The row's place in the verdict, such as "best"; may be empty. */
  merit: string;
  /** Whether the rows differ in their heartbeat. */
  withHeartbeat: boolean;
  selected: boolean;
  /** Whether the row is a range, not a run. A range has a button, whose click the row handles. */
  isRange: boolean;
}>();

const differences = computed(() => props.row.briefDifferences?.map((phrase) => `, ${phrase}`).join('') ?? '');
const wholeName = computed(() => (props.row.differences?.length ? rowName(props.row) : undefined));
const runs = computed(() => (props.isRange ? (props.row.measured?.parts.length ?? 0) : 0));
const detail = computed(() => props.row.way ?? props.row.detail);
const riskAbout = computed(() => riskInWords(props.row));

/** The most important tag comes first. Its icon stands in for the words if none of them fits. */
const tags = computed(() => {
  const { row, merit } = props;
  const risk = riskOf(row);
  const hasMerit = merit !== '' && risk !== 'unstable' && row.isRunning !== true;
  return [
    row.isRunning === true && { name: 'measuring', icon: LoaderCircle },
    row.doubt !== undefined && { name: 'in doubt', look: 'risk', icon: TriangleAlert, about: row.doubt },
    hasMerit && { name: merit, look: 'merit', icon: Check },
    risk !== null && { name: risk, look: 'risk term', icon: TriangleAlert },
    row.offer !== undefined && row.measured === null && { name: 'offered', about: row.offer },
    row.isCurrent === true && row.isRunning !== true && { name: 'current' },
  ].filter((tag) => tag !== false);
});
const title = computed(() => tags.value.map(({ name, about }) => about ?? name).join(' · '));
</script>

<template>
  <th scope="row" :class="{ range: isRange }">
    <div class="line">
      <span v-if="row.colour" class="swatch" :style="{ background: colourStyle(row.colour) }"></span>
      <span class="label">
        <component
          :is="isRange ? 'button' : 'span'"
          class="name"
          v-bind="
            isRange
              ? {
                  type: 'button',
                  'aria-pressed': selected,
                  'aria-label': wholeName,
                  'aria-description': row.offer,
                }
              : {}
          "
          >{{ isRange ? row.label.replace(/ ms$/, '') : row.label
          }}<span v-if="isRange" class="unseen"> ms</span></component
        ><span v-if="withHeartbeat" class="heartbeat soft"
          ><span class="unseen">, heartbeat </span>{{ row.settings?.heartbeatMs
          }}<span class="unseen"> ms</span></span
        ><span v-if="differences" class="differences" :title="wholeName">{{ differences }}</span>
      </span>
      <small v-if="runs > 1" class="runs" title="The row pools this many runs with the same settings.">{{
        ` ${runs} runs`
      }}</small>
      <UiTip :text="riskAbout" side="top"
        ><span class="tags" v-bind="riskAbout ? { tabindex: 0, 'aria-description': riskAbout } : { title }">
          <component
            :is="tags[0].icon"
            v-if="isRange && tags[0]?.icon"
            :class="tags[0].look"
            :size="13"
            aria-hidden="true"
          />
          <small v-for="{ name, look, about } in tags" :key="name" :class="look" :title="about">{{
            ` ${name}`
          }}</small>
        </span></UiTip
      >
    </div>
    <small v-if="detail" class="detail">{{ detail }}</small>
  </th>
</template>

<style scoped>
.line {
  display: flex;
  align-items: baseline;
}

.swatch {
  flex: none;
  width: 8px;
  height: 8px;
  margin-right: 5px;
  border-radius: 2px;
  forced-color-adjust: none;
}

.range .line {
  white-space: nowrap;
}

.range .label {
  line-height: 1.15;
}

/* A long label wraps, because its end may be all that tells two rows apart. */
.differences {
  white-space: normal;
}

.heartbeat::before {
  content: '/' / '';
  margin-inline: 3px;
}

button[aria-pressed='true'] {
  font-weight: 620;
}

small {
  color: var(--text-soft);
}

.runs::before {
  content: '·' / '';
  margin-left: 4px;
}

.tags small {
  position: relative;
  padding-left: 4px;
}

/* Tags that do not fit wrap out of sight, which uncovers the icon beneath the first. */
.range .tags {
  contain: inline-size;
  position: relative;
  display: flex;
  flex: 1;
  flex-wrap: wrap;
  align-items: baseline;
  min-width: 17px;
  height: 1lh;
  overflow: hidden;
}

/* An empty first item lets the first tag wrap too. */
.range .tags::before {
  content: '\200b';
}

.range .tags small {
  background: var(--row);
}

svg {
  position: absolute;
  top: calc(50% - 6px);
  left: 4px;
}

.merit {
  color: var(--good);
  font-weight: 560;
}

.risk {
  color: var(--warn);
}

.detail {
  display: block;
  line-height: 1.2;
  overflow-wrap: anywhere;
}
</style>
