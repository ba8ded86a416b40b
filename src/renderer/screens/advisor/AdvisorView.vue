<script setup lang="ts">
import { Compass, LoaderCircle, RefreshCw, Square, TriangleAlert } from '@lucide/vue';
import { computed, onMounted } from 'vue';
import AdvisorForm from './AdvisorForm.vue';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import SystemChooser from './SystemChooser.vue';
import SystemVerdict from './SystemVerdict.vue';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import UiButton from '../../widgets/ui/UiButton.vue';
import { useHeldClick } from '../../widgets/ui/useHeldClick';

/** This screen judges a known system's configuration. */
const advisor = useAdvisorStore();
const measure = useMeasurementStore();
/** The button that stops a calculation, or that starts one again. */
const control = computed(() =>
  advisor.busy
    ? { title: 'Stop', icon: Square, run: advisor.stop }
    : { title: 'Recalculate', icon: RefreshCw, run: advisor.ask },
);
const held = useHeldClick(advisor, () => advisor.isAsked || advisor.ask());
const progress = computed(() => (held.isWaiting ? 'Waiting for the advice…' : 'Simulating elections…'));
onMounted(() => {
  advisor.open();
});
</script>

<template>
  <div v-if="advisor.system === null || advisor.request === null" class="advisor panes">
    <SystemChooser />
  </div>
  <div v-else class="advisor panes">
    <AdvisorForm :system="advisor.system" :request="advisor.request" />
    <div class="result" :aria-busy="advisor.busy">
      <template v-if="advisor.advice !== null">
        <SystemVerdict :advice="advisor.advice" :class="{ stale: advisor.stale }" v-on="held.listeners" />
        <div v-if="!advisor.isComplete" class="floating busy flex-row small">
          <p v-if="advisor.busy" class="flex-row" role="status">
            <LoaderCircle :size="14" class="turning" aria-hidden="true" />{{ progress }}
          </p>
          <UiButton :icon="control.icon" small @click="control.run()">{{ control.title }}</UiButton>
        </div>
      </template>
      <section v-else class="card empty empty-state soft">
        <template v-if="advisor.busy">
          <LoaderCircle :size="26" class="turning" aria-hidden="true" />
          <p role="status">{{ progress }}</p>
        </template>
        <template v-else-if="advisor.problem">
          <TriangleAlert :size="26" class="error-text" aria-hidden="true" />
          <p class="selectable error-text" role="alert">{{ advisor.problem }}</p>
        </template>
        <template v-else>
          <Compass :size="26" aria-hidden="true" />
          <p v-if="measure.running">
            A measurement is running, and simulating would disturb it. The advice appears when it finishes.
            Press Recalculate to run it now.
          </p>
          <p v-else>There is no advice for these inputs yet.</p>
        </template>
        <UiButton :icon="control.icon" @click="control.run()">{{ control.title }}</UiButton>
      </section>
    </div>
  </div>
</template>

<style scoped>
.advisor {
  grid-template-columns: clamp(305px, 24vw, 330px) minmax(0, 1fr);
  padding: var(--gap);
}

.result {
  position: relative;
  display: flex;
  min-width: 0;
  min-height: 0;
}

.empty {
  flex: 1;
  justify-items: center;
  gap: 12px;
  padding: 20px;
}

.empty p {
  max-width: 60ch;
  text-align: center;
  text-wrap: balance;
}

.busy {
  position: absolute;
  right: 12px;
  bottom: 10px;
  z-index: 5;
  max-width: 60%;
  padding: 5px 6px;
}

.busy,
.busy p {
  gap: 7px;
}
</style>
