<script setup lang="ts">
import { Compass, LoaderCircle, TriangleAlert } from '@lucide/vue';
import { onMounted } from 'vue';
import AdviceCard from './AdviceCard.vue';
import AdviceMap from './AdviceMap.vue';
import AdvisorForm from './AdvisorForm.vue';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import SystemChooser from './SystemChooser.vue';
import SystemVerdict from './SystemVerdict.vue';
import { useMeasurementStore } from '../../state/measurement/measurementStore';

/** This screen judges a known system's configuration, or recommends timeouts for a custom implementation. */
const advisor = useAdvisorStore();
const measure = useMeasurementStore();
onMounted(() => {
  advisor.open();
});
</script>

<template>
  <div v-if="advisor.system === null" class="advisor"><SystemChooser /></div>
  <div v-else class="advisor">
    <AdvisorForm />
    <div class="result" :aria-busy="advisor.busy">
      <p v-if="advisor.busy && advisor.advice !== null" class="floating busy" role="status">
        <LoaderCircle :size="14" class="turning" aria-hidden="true" />{{ advisor.progress }}
      </p>
      <SystemVerdict
        v-if="advisor.advice !== null && 'verdict' in advisor.advice"
        :advice="advisor.advice"
        :class="{ stale: advisor.stale || advisor.busy }"
      />
      <div
        v-else-if="advisor.advice !== null"
        class="answer"
        :class="{ stale: advisor.stale || advisor.busy }"
      >
        <AdviceCard :advice="advisor.advice" />
        <AdviceMap :advice="advisor.advice" />
      </div>
      <section v-else class="card empty">
        <template v-if="advisor.busy">
          <LoaderCircle :size="26" class="turning" aria-hidden="true" />
          <p role="status">{{ advisor.progress }}</p>
        </template>
        <template v-else-if="advisor.problem">
          <TriangleAlert :size="26" class="problem" aria-hidden="true" />
          <p class="problem selectable" role="alert">{{ advisor.problem }}</p>
        </template>
        <template v-else>
          <Compass :size="26" aria-hidden="true" />
          <p v-if="measure.running">
            A measurement is running, and simulating would disturb it. The advice appears when it finishes.
            Press Recalculate to run it now.
          </p>
          <p v-else>Set your goals and environment on the left, then press Recalculate.</p>
        </template>
      </section>
    </div>
  </div>
</template>

<style scoped>
.advisor {
  display: grid;
  flex: 1;
  grid-template-columns: clamp(280px, 23vw, 330px) minmax(0, 1fr);
  gap: var(--gap);
  min-height: 0;
  padding: var(--gap);
}

.result {
  position: relative;
  display: flex;
  min-width: 0;
  min-height: 0;
}

.answer {
  display: grid;
  flex: 1;
  grid-template: minmax(0, 1fr) / minmax(0, 1.42fr) minmax(0, 1fr);
  gap: var(--gap);
  min-width: 0;
  min-height: 0;
}

.stale {
  opacity: 0.55;
  transition: opacity var(--calm);
}

.empty {
  display: grid;
  flex: 1;
  place-content: center;
  justify-items: center;
  gap: 12px;
  padding: 20px;
  color: var(--text-soft);
}

.empty p {
  max-width: 60ch;
  text-align: center;
  text-wrap: balance;
}

.busy {
  position: absolute;
  top: 10px;
  right: 12px;
  z-index: 5;
  display: flex;
  align-items: center;
  gap: 7px;
  max-width: 60%;
  padding: 5px 11px;
  font-size: 11.5px;
}

.problem {
  color: var(--bad);
}

.turning {
  animation: turn 1.1s linear infinite;
}

@keyframes turn {
  to {
    transform: rotate(360deg);
  }
}

@media (max-width: 1200px) {
  .answer {
    grid-template-columns: minmax(0, 1.75fr) minmax(0, 1fr);
  }
}
</style>
