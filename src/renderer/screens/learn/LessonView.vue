<script setup lang="ts">
import { LoaderCircle } from '@lucide/vue';
import { ref, watch } from 'vue';
import type { OpenScenarioState } from '../../../shared/scenario/progress';
import { useLabStore } from '../../state/cluster/labStore';
import LogsCard from '../../widgets/logs/LogsCard.vue';
import ClusterRing from '../../widgets/ring/ClusterRing.vue';
import LessonPanel from './LessonPanel.vue';

defineProps<{ scenario: OpenScenarioState }>();
const lab = useLabStore();

/** Node count, retained while the cluster is being replaced so that the layout does not jump. */
const nodes = ref(5);
watch(
  () => lab.cluster?.nodes.length,
  (count) => (nodes.value = count ?? nodes.value),
  { immediate: true },
);
</script>

<template>
  <div class="lesson panes" :class="{ client: scenario.takenOver }" :style="{ '--nodes': nodes }">
    <LessonPanel class="steps" :scenario="scenario" />
    <ClusterRing
      v-if="lab.cluster !== null && scenario.replaying === null"
      class="ring"
      :cluster="lab.cluster"
    />
    <section v-else class="card ring starting empty-state" aria-label="The cluster">
      <LoaderCircle class="turning faint" :size="26" :stroke-width="1.6" aria-hidden="true" />
      <p class="soft" role="status">
        {{
          scenario.replaying
            ? `Replaying up to step ${scenario.replaying} on new nodes…`
            : 'Starting the nodes…'
        }}
      </p>
    </section>
    <LogsCard class="logs" whole :hide-client="!scenario.takenOver" />
  </div>
</template>

<style scoped>
.lesson {
  --log-row: clamp(38px, 15vh - 76px, 90px);
  /* Height of the logs card without its rows: entry numbers, legend and padding. */
  --log-frame: 56px;
  /* Maximum height of the logs card, which leaves room for the longest question. */
  --log-most: 47%;
  grid-template:
    'ring steps' minmax(0, 1fr)
    'ring logs' min(
      max(var(--log-most), 100% - 440px),
      max(4, var(--nodes)) * var(--log-row) + var(--log-frame)
    )
    / minmax(0, 43fr) minmax(0, 57fr);
  padding: var(--gap);
}

.client {
  --log-frame: 110px;
  --log-most: 60%;
}

@media (width >= 1240px) {
  .lesson {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
}

.steps {
  grid-area: steps;
}

.ring {
  grid-area: ring;
}

.logs {
  grid-area: logs;
}

.starting {
  justify-items: center;
  gap: 8px;
}
</style>
