<script setup lang="ts">
import { computed } from 'vue';
import { KIND_WORDS } from '../../../shared/experiment/experimentKinds';
import { metricsOfRun } from '../../../shared/results/metrics';
import { summaryWords } from '../../../shared/results/metricWords';
import { plural } from '../../basics/format';
import UiTip from '../ui/UiTip.vue';
import type { Measurement } from '../../state/measurement/measurement';

/** The metrics of a kind without elections, as its trials come in. */
const props = defineProps<{ run: Measurement }>();

const words = computed(() => KIND_WORDS[props.run.experiment.kind]);
const rows = computed(() =>
  metricsOfRun(props.run.experiment).map((metric) => ({
    id: metric.id,
    name: metric.name,
    about: metric.about,
    words: summaryWords(metric, props.run.summary),
  })),
);
</script>

<template>
  <section class="card kind" :aria-label="words.title">
    <header>
      <h2>{{ words.title }}</h2>
      <span class="faint small">{{ plural(run.done, 'trial') }}</span>
    </header>
    <dl>
      <div v-for="(row, i) in rows" :key="row.id" :class="{ first: i === 0 }">
        <UiTip :text="row.about" side="top">
          <dt tabindex="0">{{ row.name }}</dt>
        </UiTip>
        <dd class="selectable">{{ row.words }}</dd>
      </div>
    </dl>
  </section>
</template>

<style scoped>
.kind {
  display: flex;
  flex-direction: column;
  min-width: 0;
  min-height: 0;
  padding: 7px 12px 9px;
  overflow-y: auto;
}

header {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 8px;
  min-height: 28px;
}

dl {
  display: grid;
  gap: 3px;
  font-size: 11.5px;
}

dl > div {
  display: flex;
  justify-content: space-between;
  gap: 10px;
}

dt {
  color: var(--text-soft);
  white-space: nowrap;
}

dd {
  font-weight: 540;
  text-align: right;
}

.first {
  display: grid;
  margin-bottom: 3px;
}

.first dd {
  font-size: 17px;
  font-weight: 620;
  text-align: left;
}
</style>
