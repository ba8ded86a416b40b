<script setup lang="ts">
import { computed } from 'vue';
import { wilson } from '../../../shared/basics/proportion';
import { experimentOf } from '../../../shared/pools/setup';
import { hasHeadlineRate } from '../../../shared/results/headlineRate';
import { nodesInWords, whoWins, WINS_ABOUT, type WinGroup } from '../../../shared/results/whoWins';
import { count, interval } from '../../basics/format';
import { usePredictionStore } from '../../state/subject/predictionStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import { colourToken } from '../ui/colours';
import UiTip from '../ui/UiTip.vue';

/** Shares of the running cluster's elections, measured or else predicted. Empty if all nodes are alike. */
defineProps<{
  /** Whether the groups stand side by side, with the shares of their nodes in tooltips. */
  compact?: boolean;
}>();

const tuning = useTuningStore();
const subject = useSubjectStore();
const prediction = usePredictionStore();

const predicted = computed(() =>
  whoWins(experimentOf(tuning.setup), prediction.shown, { isPredicted: true, idOf: tuning.idOf }),
);
const measured = computed(() => {
  const pool = subject.result;
  if (!pool?.summary.splitVoteRate.n || !hasHeadlineRate(pool.summary)) return null;
  return whoWins(pool.experiment, pool.summary, { idOf: tuning.idOf });
});
const wins = computed(() => measured.value ?? predicted.value);
const most = computed(() => Math.max(1, ...(wins.value?.groups ?? []).map(({ won }) => won)));

function detailsOf({ name, won }: WinGroup, elections: number): string {
  const beside = measured.value && predicted.value?.groups.find((group) => group.name === name);
  const sample = `${name}: ${count(won)} of ${count(elections)}, 95% CI ${interval(wilson(won, elections))}`;
  return beside ? `${sample}, predicted ${beside.percent}` : sample;
}
</script>

<template>
  <section v-if="wins" class="wins selectable" :class="{ compact }" aria-label="Who wins">
    <UiTip :text="WINS_ABOUT" side="right">
      <h3>Who wins · {{ measured ? 'measured' : 'predicted' }}</h3>
    </UiTip>
    <p v-if="wins.preference">{{ wins.preference }}.</p>
    <ul :class="{ many: !compact && !wins.hasSites && wins.groups.length > 7 }">
      <li v-for="group in wins.groups" :key="group.name" :title="detailsOf(group, wins.elections)">
        <b
          >{{ group.name
          }}{{ !compact && wins.hasSites && group.nodes.length === 1 ? ` (${nodesInWords(group)})` : '' }}</b
        >
        <span class="share">{{ group.percent }}</span>
        <span class="bar" :title="wins.hasSites ? nodesInWords(group) : undefined">
          <span
            v-for="{ node, won } in group.nodes"
            :key="node"
            :style="{ width: `${(100 * won) / most}%`, background: colourToken(node) }"
          ></span>
        </span>
        <span
          v-if="group.nodes.length > 1 && group.won > 0"
          class="nodes soft"
          :class="{ unseen: compact }"
          >{{ nodesInWords(group).replaceAll(/(?<!,) /g, '\u00a0') }}</span
        >
      </li>
    </ul>
  </section>
</template>

<style scoped>
.wins {
  container-type: inline-size;
}

h3 {
  margin: 0 0 2px;
  font-size: var(--size-body);
}

ul {
  display: grid;
  grid-template-columns: fit-content(40%) auto minmax(80px, 1fr) fit-content(45%);
  margin: 4px 0 0;
  padding: 0;
  font-size: var(--size-small);
}

li {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  align-items: center;
  line-height: 1.55;
}

b {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}

.share {
  padding: 0 6px;
  text-align: right;
}

.bar {
  display: flex;
  height: 10px;
  margin-right: 8px;
  forced-color-adjust: none;
}

.many {
  grid-template-columns: repeat(auto-fill, minmax(82px, 1fr));
}

.many li {
  grid-column: auto;
  grid-template-columns: 13px 40px 1fr;
}

.compact h3 {
  margin: 0;
  font-size: var(--size-small);
}

.compact ul {
  display: flex;
  flex-wrap: wrap;
  gap: 0 12px;
  margin: 0;
  font-feature-settings: normal;
  font-variant-numeric: normal;
}

.compact li {
  position: relative;
  grid-template-columns: auto auto;
  justify-content: start;
  max-width: 100%;
  line-height: 1.3;
}

.compact .share {
  padding: 0 0 0 3px;
  text-align: left;
}

.compact .bar {
  grid-column: 1 / -1;
  width: 40px;
  height: 5px;
  margin: 0;
}

@container (width < 400px) {
  .nodes {
    grid-column: 1 / -1;
  }
}
</style>
