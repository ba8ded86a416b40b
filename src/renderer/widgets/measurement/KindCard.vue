<script setup lang="ts">
import { computed, ref } from 'vue';
import { facts } from '../../../shared/blocks/blocks';
import { readingCell } from '../../../shared/blocks/cells';
import { availabilityCell } from '../../../shared/blocks/failureBlocks';
import { FAILURES } from '../../../shared/cluster/failures';
import { KIND_WORDS } from '../../../shared/experiment/experimentKinds';
import { metricsOfRun } from '../../../shared/results/metrics';
import { plural } from '../../basics/format';
import type { Measurement } from '../../state/measurement/measurement';
import BlockList from '../blocks/BlockList.vue';
import EnlargeButton from '../ui/EnlargeButton.vue';

/** Card with the metrics of a run whose trial type has no elections, updated as trials finish. */
const props = defineProps<{ run: Measurement }>();

const enlarged = ref(false);
const title = computed(() => {
  const { failure, kind } = props.run.experiment;
  return (failure ? FAILURES[failure] : KIND_WORDS[kind]).title;
});
const blocks = computed(() => {
  const { experiment, summary } = props.run;
  const rows = metricsOfRun(experiment).map(
    (metric) =>
      [{ text: metric.name, tip: metric.about }, readingCell(metric, metric.read(summary))] as const,
  );
  const availability = availabilityCell(summary);
  const all = availability === null ? rows : [['availability', availability] as const, ...rows];
  return [facts(all.slice(0, 1), true), facts(all.slice(1))];
});
</script>

<template>
  <section class="card sheet magnified" :class="{ enlarged }" tabindex="0" :aria-label="title">
    <header>
      <h2>{{ title }}</h2>
      <span class="faint small">{{ plural(run.done, 'trial') }}</span>
      <EnlargeButton v-model="enlarged" :panel="title" />
    </header>
    <BlockList :blocks="blocks" narrow />
  </section>
</template>
