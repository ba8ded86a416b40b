<script setup lang="ts">
import { computed } from 'vue';
import { votersOf } from '../../../shared/cluster/clusterSnapshot';
import { renumberingInWords } from '../../../shared/experiment/ownConditions';
import { useLabStore } from '../../state/cluster/labStore';
import { count, dayAndTime, plural } from '../../basics/format';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { canContinue, isAlike, leftOutInWords, type Pool } from '../../../shared/pools/pool';
import { useResultsStore } from '../../state/subject/resultsStore';
import { useSubjectStore } from '../../state/subject/subjectStore';

/** This component names the run or settings that the result summary, the charts and Export refer to. */
const lab = useLabStore();
const subject = useSubjectStore();
const results = useResultsStore();
const measurement = useMeasurementStore();

const state = computed(() => {
  if (subject.result === null) return results.isLoading ? 'Loading' : 'Not measured';
  if (measurement.running) return 'Measuring';
  if (subject.result.parts.length > 1) return plural(subject.result.parts.length, 'run');
  return 'runId' in subject.result.of ? 'Run' : 'Sweep cell';
});
const name = computed(() => subject.result?.name ?? subject.settingsName);
const renumbering = computed(() => lab.running && renumberingInWords(votersOf(lab.running)));
function details(pool: Pool): string {
  const { summary, startedAt, parts, elsewhere } = pool;
  const earlier = measurement.running
    ? subject.candidates.find((other) => other !== pool && isAlike(other, pool) && canContinue(other))
    : undefined;
  return [
    `${plural(summary.trials, 'trial')}${parts.length === 1 && !measurement.running ? `, ${dayAndTime(startedAt)}` : ''}`,
    elsewhere && `on ${elsewhere}`,
    earlier && `${count(earlier.summary.trials)} earlier ones join at the end`,
    ...leftOutInWords(pool),
  ]
    .filter(Boolean)
    .join('; ');
}
const remarks = computed(() => {
  const all = [subject.result && details(subject.result), renumbering.value].filter(Boolean);
  return all.length === 0 ? '' : `(${all.join('; ')})`;
});
</script>

<template>
  <p class="subject small selectable" role="group" aria-label="Shown run">
    <strong>{{ state }}</strong> {{ name }} <span class="soft">{{ remarks }}</span>
  </p>
</template>

<style scoped>
.subject {
  margin: 4px 0;
  overflow-wrap: anywhere;
}
</style>
