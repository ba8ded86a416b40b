<script setup lang="ts">
import { Radio } from '@lucide/vue';
import { computed } from 'vue';
import type { AdviceRequest } from '../../../shared/predict/advice';
import type { Measurement } from '../../state/measurement/measurement';
import { useViewStore } from '../../state/view/viewStore';
import BlockList from '../../widgets/blocks/BlockList.vue';
import UiTip from '../../widgets/ui/UiTip.vue';
import { checkedGoals, crashesInWords } from '../../state/advisor/liveCheck';

/** Compares leader crashes measured on real nodes with the advisor's goals. Hidden until a trial has finished. */
const props = defineProps<{ of: Measurement | null; request: AdviceRequest }>();
const view = useViewStore();

const run = computed(() => (props.of === null || props.of.done === 0 ? null : props.of));
</script>

<template>
  <div v-if="run !== null" class="check selectable">
    <UiTip
      text="Measured with the environment’s latency, loss and minimum durable write time, but with this machine’s CPU and stalls. A result is unclear if the goal lies within its CI."
      side="top"
    >
      <button type="button" class="source flex-row small soft" @click="view.screen = 'live'">
        <Radio :size="13" aria-hidden="true" />{{ crashesInWords(run) }}
      </button>
    </UiTip>
    <BlockList :blocks="[checkedGoals(request, run.summary)]" />
  </div>
</template>

<style scoped>
.check {
  padding: 5px 10px 6px;
  border-radius: var(--radius);
  background: var(--inset);
}

.source {
  gap: 5px;
}

.source:hover {
  color: var(--text);
}
</style>
