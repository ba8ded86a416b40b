<script setup lang="ts">
import { computed } from 'vue';
import { votersOf } from '../../../shared/cluster/clusterSnapshot';
import { renumberingInWords } from '../../../shared/experiment/ownConditions';
import { useLabStore } from '../../state/cluster/labStore';
import { dayAndTime, plural } from '../../basics/format';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import type { Pool } from '../../state/subject/pool';
import { useSubjectStore } from '../../state/subject/subjectStore';
import SelectField from '../../widgets/ui/SelectField.vue';
import { methodOf } from '../../state/measurement/options';

/** Names what the answer, the charts and Export refer to. */
const lab = useLabStore();
const subject = useSubjectStore();
const measurement = useMeasurementStore();

const state = computed(() => {
  if (subject.result === null) return 'Not measured';
  if (measurement.running) return 'Measuring';
  if (subject.result.parts.length > 1) return plural(subject.result.parts.length, 'run');
  return 'runId' in subject.result.of ? 'Run' : 'Sweep cell';
});
const name = computed(() => subject.result?.name ?? subject.settingsName);
const renumbering = computed(() => lab.running && renumberingInWords(votersOf(lab.running)));
function details({ summary, startedAt, parts, ids }: Pool): string {
  const repeats = ids.length - parts.length;
  const when = parts.length === 1 ? `, ${dayAndTime(startedAt)}` : '';
  const leftOut = repeats === 0 ? '' : `; ${plural(repeats, 'run')} with a repeated seed not counted`;
  return `${plural(summary.trials, 'trial')}${when}${leftOut}`;
}
const choices = computed(() =>
  subject.candidates.map((one) => ({
    value: one.id,
    name: `${methodOf(one.experiment)}: ${details(one)}`,
  })),
);
</script>

<template>
  <div class="subject on-ground" role="group" aria-label="Shown run">
    <strong :class="{ none: subject.result === null }">{{ state }}</strong>
    <span class="name selectable" :title="name">{{ name }}</span>
    <template v-if="subject.result !== null">
      <span v-if="choices.length > 1" class="choice">
        <SelectField
          :model-value="subject.result.id"
          label="Runs with these settings"
          hide-label
          :options="choices"
          @update:model-value="subject.selectedId = $event"
        />
      </span>
      <span v-else class="soft">{{ details(subject.result) }}</span>
    </template>
    <span v-if="renumbering" class="name soft">({{ renumbering }})</span>
  </div>
</template>

<style scoped>
.subject {
  display: flex;
  flex: none;
  align-items: center;
  gap: 8px;
  height: 20px;
  padding-left: 4px;
  font-size: 11.5px;
  white-space: nowrap;
}

strong {
  color: var(--accent);
  font-weight: 620;
}

strong.none {
  color: var(--text-soft);
}

.name {
  overflow: hidden;
  text-overflow: ellipsis;
}

.choice {
  display: flex;
  flex: none;
}

.choice :deep(.field) {
  height: 20px;
}
</style>
