<script setup lang="ts">
import { nodeLetter } from '../../../shared/basics/ids';
import { shareInWords, WINS_ABOUT, WINS_BASIS, type Winner } from '../../../shared/results/wins';
import { count, interval } from '../../basics/format';
import { colourToken } from '../ui/colours';
import UiTip from '../ui/UiTip.vue';

/** A bar for each node's share of wins. Nodes have their live IDs, so that letters and colours match the ring. */
defineProps<{ winners: readonly Winner[] }>();

/** Whole percentages leave room for five bars. A share that is not quite 0% or 100% keeps its digits. */
function shortShare({ share }: Winner): string {
  const whole = Math.round(100 * (share.value ?? 0));
  return whole === 0 || whole === 100 ? shareInWords(share) : `${whole}%`;
}
</script>

<template>
  <div class="wins">
    <UiTip :text="WINS_ABOUT" side="right">
      <h3>Who wins <span class="soft">{{ WINS_BASIS }}</span></h3>
    </UiTip>
    <ul aria-label="Who wins">
      <li
        v-for="winner in winners"
        :key="winner.node"
        :title="`${count(winner.share.successes)} of ${count(winner.share.n)}, 95% CI ${interval(winner.share)}`"
      >
        <span class="bar" aria-hidden="true">
          <span
            :style="{
              width: `${100 * (winner.share.value ?? 0)}%`,
              background: colourToken(winner.node),
            }"
          ></span>
        </span>
        {{ nodeLetter(winner.node) }} {{ shortShare(winner) }}
      </li>
    </ul>
  </div>
</template>

<style scoped>
h3 {
  margin: 0;
  font-size: var(--size-small);
  font-weight: 650;
}

h3 span {
  font-weight: 450;
}

ul {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(44px, 1fr));
  gap: 2px 6px;
  margin: 2px 0 0;
  padding: 0;
  font-size: var(--size-small);
  font-variant-numeric: tabular-nums;
  list-style: none;
  white-space: nowrap;
}

.bar,
.bar span {
  display: block;
  height: 6px;
  border-radius: 3px;
}

.bar {
  background: var(--inset-strong);
  forced-color-adjust: none;
}
</style>
