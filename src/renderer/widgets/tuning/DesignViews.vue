<script setup lang="ts">
import { TabsContent, TabsList, TabsRoot, TabsTrigger } from 'reka-ui';
import { computed } from 'vue';
import { hasNodeTimeouts } from '../../../shared/cluster/nodeTimeouts';
import { useTuningStore } from '../../state/tuning/tuningStore';
import { DESIGN_VIEWS, useViewStore } from '../../state/view/viewStore';
import TuningCurve from '../curve/TuningCurve.vue';
import FailuresView from './FailuresView.vue';
import GoalControl from './GoalControl.vue';
import MinimumView from './MinimumView.vue';
import WhoWins from './WhoWins.vue';

/** The three views of the current design, and the goal. Only the view that is shown is calculated. */
const view = useViewStore();
const tuning = useTuningStore();

const TABS = {
  width: { name: 'Width', question: 'How wide should the range be?' },
  minimum: { name: 'Minimum', question: 'How fast can I fail over and stay stable?' },
  failures: { name: 'Failures', question: 'Do I need PreVote and CheckQuorum?' },
};
const hasOwnRanges = computed(() => hasNodeTimeouts(tuning.settings));
</script>

<template>
  <TabsRoot v-model="view.designView" class="views">
    <div class="strip spread-row">
      <TabsList class="segments" aria-label="Views of the design">
        <TabsTrigger
          v-for="id in DESIGN_VIEWS"
          :key="id"
          class="segment"
          :value="id"
          :title="TABS[id].question"
        >
          {{ TABS[id].name }}
        </TabsTrigger>
      </TabsList>
      <GoalControl />
    </div>
    <TabsContent class="view" :value="view.designView" tabindex="-1">
      <FailuresView v-if="view.designView === 'failures'" class="below" />
      <MinimumView v-else-if="view.designView === 'minimum'" />
      <WhoWins v-else-if="hasOwnRanges" class="below winners" />
      <TuningCurve v-else />
    </TabsContent>
  </TabsRoot>
</template>

<style scoped>
.views {
  --strip: 28px;

  position: relative;
}

/* The strip lies over a chart's header, of which only the menu shows. */
.strip {
  position: absolute;
  inset: 0 28px auto 0;
  z-index: 1;
  gap: 4px;
  height: var(--strip);
}

.view {
  position: absolute;
  inset: 0;
  display: grid;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  outline: none;
}

.below {
  margin-top: var(--strip);
}

.winners {
  padding: 6px 4px;
  overflow: hidden auto;
}

.view :deep(.chart > header) {
  justify-content: end;
}

.view :deep(.chart > header > .reading) {
  display: none;
}

.view :deep(.chart > header > h2) {
  overflow: hidden;
  width: 0;
  margin: 0;
}

/* The first plot falls from left to right, which leaves its upper right corner to the legend. */
.view :deep(.chart > .key) {
  position: absolute;
  top: calc(var(--strip) + 24px);
  right: calc(50% + 18px);
  z-index: 1;
  max-width: 34%;
  max-height: none;
  pointer-events: none;
}

.view :deep(.key ul) {
  flex-direction: column;
  padding: 0 3px;
  border-radius: var(--radius-small);
  background: color-mix(in srgb, var(--surface) 80%, transparent);
  line-height: 1.25;
}

.view :deep(.key span) {
  pointer-events: auto;
}

.segment {
  padding-inline: 5px;
}
</style>
