<script setup lang="ts">
import { computed } from 'vue';
import { nodeLetter } from '../../../shared/basics/ids';
import { shareInWords, WINS_ABOUT } from '../../../shared/results/wins';
import { count, interval } from '../../basics/format';
import type { LiveWinner } from '../../state/subject/answerStore';
import { colourToken } from '../ui/colours';
import UiTip from '../ui/UiTip.vue';

/** A bar for each node's share of wins. A measured share has its prediction beside it. */
const props = defineProps<{ winners: readonly LiveWinner[]; basis: string }>();

const hasBoth = computed(() => props.winners.some(({ predicted }) => predicted !== undefined));
const hasSites = computed(() => props.winners.some(({ site }) => site !== ''));
</script>

<template>
  <div class="wins">
    <UiTip :text="WINS_ABOUT" side="right">
      <h3>Who wins <span class="soft">{{ basis }}</span></h3>
    </UiTip>
    <table class="selectable" aria-label="Who wins">
      <thead v-if="hasBoth">
        <tr class="faint">
          <td colspan="2"></td>
          <th scope="col">measured</th>
          <th scope="col">predicted</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ node, site, share, predicted } in winners" :key="node">
          <th scope="row" :class="{ sited: hasSites }" :title="site">
            {{ nodeLetter(node) }} <span class="soft">{{ site }}</span>
          </th>
          <td class="plot">
            <span class="bar">
              <span :style="{ width: `${100 * (share.value ?? 0)}%`, background: colourToken(node) }"></span>
            </span>
          </td>
          <td :title="`${count(share.successes)} of ${count(share.n)}, 95% CI ${interval(share)}`">
            {{ shareInWords(share) }}
          </td>
          <td v-if="hasBoth" class="predicted soft">{{ predicted && shareInWords(predicted) }}</td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.wins {
  margin: 6px 0 2px;
}

h3 {
  margin: 0 0 2px;
  font-size: var(--size-small);
  font-weight: 650;
}

h3 span,
th span,
thead th {
  font-weight: 450;
}

table {
  width: 100%;
  border-collapse: collapse;
  font-size: var(--size-small);
  font-variant-numeric: tabular-nums;
  text-align: right;
  white-space: nowrap;
}

th,
td {
  padding: 1px 0 1px 6px;
}

tbody th {
  padding-left: 0;
  font-weight: 650;
  text-align: left;
}

.sited {
  max-width: 7.5em;
  overflow: hidden;
  text-overflow: ellipsis;
}

.plot {
  width: 100%;
}

.predicted {
  font-style: italic;
}

.bar,
.bar span {
  display: block;
  height: 7px;
  border-radius: 4px;
}

.bar {
  background: var(--inset-strong);
  forced-color-adjust: none;
}
</style>
