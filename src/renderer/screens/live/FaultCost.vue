<script setup lang="ts">
import { computed } from 'vue';
import { nodeLetter } from '../../../shared/basics/ids';
import { votersOf } from '../../../shared/cluster/clusterSnapshot';
import { KIND_TRAITS } from '../../../shared/experiment/experimentKinds';
import { useActions } from '../../actions/useActions';
import { rangeInWords } from '../../basics/format';
import { useLabStore } from '../../state/cluster/labStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { dangerOf } from '../../state/measurement/options';
import { useAnswerStore } from '../../state/subject/answerStore';
import { usePredictionStore } from '../../state/subject/predictionStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import { participationOf } from '../../widgets/measurement/participation';
import { sitesOf } from '../../widgets/ring/sites';
import ActionButton from '../../widgets/ui/ActionButton.vue';
import { costInWords, faultsAsSentence } from './faultWords';

/** The live cluster's faults, what they cost, and the actions on them. Its height is the same without faults. */
const lab = useLabStore();
const tuning = useTuningStore();
const measurement = useMeasurementStore();
const prediction = usePredictionStore();
const answers = useAnswerStore();
const actions = useActions();

const sites = computed(() => (lab.running === null ? [] : sitesOf(lab.running)));
const danger = computed(() => dangerOf(tuning.settings.nodes, tuning.setup.own));
const cost = computed(() => {
  const { kind } = measurement.options;
  if (danger.value !== null || !KIND_TRAITS[kind].elects) return danger.value ?? '';
  if (answers.degraded !== null) return costInWords(kind, tuning.settings, answers.degraded);
  if (measurement.running) return 'Measuring…';
  return prediction.degraded.whyNone === null
    ? 'Predicting…'
    : 'The cost cannot be predicted, but it can be measured.';
});
const participation = computed(() => {
  const { own, settings } = tuning.setup;
  const voters = lab.running === null ? [] : votersOf(lab.running);
  const taking = participationOf(measurement.options.kind, own, settings.nodes, voters);
  return taking === null ? undefined : `${taking.inShort}. ${taking.inFull}`;
});

const calm = computed(() =>
  measurement.running && lab.cluster !== null
    ? `Measuring ${rangeInWords(lab.cluster.settings)} here. Each trial starts without faults.`
    : 'No faults. Crash the leader to see what one costs.',
);

const restartLabel = computed(() => {
  const [only, ...more] = lab.running?.nodes.filter(({ process }) => process === 'crashed') ?? [];
  if (only === undefined) return null;
  return more.length === 0 ? `Restart ${nodeLetter(only.id)}` : 'Restart all';
});
const mayHeal = computed(() => actions.heal.blocked() === null);
</script>

<template>
  <div
    class="cost"
    :class="{ faulty: tuning.faults !== null }"
    role="group"
    aria-label="Faults of the live cluster"
  >
    <p v-if="tuning.faults !== null" class="selectable" role="status" tabindex="0" :title="participation">
      <strong>{{ faultsAsSentence(tuning.faults, sites) }}</strong> {{ cost }}
    </p>
    <p v-else class="calm faint">
      {{ calm }}
    </p>
    <div v-if="tuning.faults !== null && !measurement.running" class="actions">
      <ActionButton v-if="restartLabel" :action="actions.restartAll" :label="restartLabel" small bare />
      <ActionButton v-if="mayHeal" :action="actions.heal" small bare />
      <span v-if="!restartLabel && !mayHeal" class="soft">Undo this in the node’s menu.</span>
      <ActionButton
        v-if="tuning.unsurvivable === null"
        :action="actions.measure"
        label="Measure like this"
        small
        bare
      />
    </div>
  </div>
</template>

<style scoped>
.cost {
  display: flex;
  flex: none;
  flex-direction: column;
  gap: 3px;
  height: calc(2lh + 39px);
  margin: 4px 7px 0;
  padding: 5px 8px;
  border-radius: 7px;
  background: var(--inset);
  font-size: calc(var(--size-body) - 1px);
  line-height: 1.3;
  container: faults / inline-size;
}

.faulty {
  position: relative;
  background: linear-gradient(var(--warn-soft), var(--warn-soft)) var(--surface);
}

p {
  flex: 1;
  overflow-y: auto;
}

.calm {
  align-content: center;
  text-align: center;
}

strong {
  font-weight: 650;
}

.actions {
  display: flex;
  align-items: center;
  gap: 6px;
  white-space: nowrap;
}

.actions span {
  overflow: hidden;
  text-overflow: ellipsis;
}

@container faults (width < 320px) {
  .actions :deep(kbd) {
    display: none;
  }
}

/* In a short window, a fault covers the ring's legend, so that the ring keeps its size. */
@media (height < 860px) {
  .cost {
    margin-top: -18px;
  }

  .cost:not(.faulty) {
    padding-top: 23px;
    background: none;
    pointer-events: none;
  }
}

@media (width < 1160px) {
  .cost {
    height: calc(3lh + 39px);
    font-size: 11px;
  }
}
</style>
