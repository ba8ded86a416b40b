<script setup lang="ts">
import { CircleArrowDown, CircleArrowUp, CircleCheck, TriangleAlert, Wrench } from '@lucide/vue';
import { computed } from 'vue';
import type { SystemAdvice, Verdict } from '../../../shared/predict/systemAdvice';
import { SYSTEMS } from '../../../shared/systems';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import ChangeSteps from './ChangeSteps.vue';
import LeaderTable from './LeaderTable.vue';
import SettingCard from './SettingCard.vue';

/** The verdict for one system, then the evidence and the rollout. */
const props = defineProps<{ advice: SystemAdvice }>();
const advisor = useAdvisorStore();

const ICONS: Partial<Record<Verdict, typeof Wrench>> = {
  keep: CircleCheck,
  raise: CircleArrowUp,
  lower: CircleArrowDown,
};
const tone = computed(() =>
  props.advice.verdict === 'keep' ? 'good' : props.advice.advised.point.feasible ? 'warn' : 'bad',
);
</script>

<template>
  <div class="page selectable">
    <section class="card" aria-label="Verdict" aria-live="polite">
      <p v-if="advisor.isAdvised" class="warning">
        <TriangleAlert :size="14" aria-hidden="true" />This verdict is for the configuration that Diagnose
        recommends, not for the one in your logs.
      </p>
      <h2>
        <component
          :is="ICONS[advice.verdict] ?? Wrench"
          :size="24"
          :style="{ color: `var(--${tone})` }"
          aria-hidden="true"
        />
        {{ advice.description.name }}: {{ advice.headline }}
      </h2>
      <p>{{ advice.why.join(' ') }}</p>
      <p v-for="warning in advice.warnings" :key="warning" class="warning">
        <TriangleAlert :size="14" aria-hidden="true" />{{ warning }}
      </p>
    </section>
    <div class="pair">
      <SettingCard
        :title="
          advisor.isAdvised
            ? 'Advised by Diagnose'
            : advice.request.present === undefined
              ? 'Defaults'
              : 'Current'
        "
        :of="advice.present"
        :advice="advice"
      >
        <p v-if="advice.origin.length > 0" class="small">{{ advice.origin.join(' ') }}</p>
      </SettingCard>
      <SettingCard
        v-if="advice.change.length > 0"
        title="Recommended"
        :of="advice.advised"
        :advice="advice"
      />
    </div>
    <ChangeSteps v-if="advice.change.length > 0" :advice="advice" />
    <div v-if="advice.leaders.length > 0" class="card"><LeaderTable :leaders="advice.leaders" /></div>
    <div class="pair">
      <section class="card" aria-label="Assumptions">
        <h3>Assumptions</h3>
        <p v-for="assumption in advice.assumptions" :key="assumption" class="small">{{ assumption }}</p>
      </section>
      <section class="card" aria-label="About the system">
        <h3>About {{ advice.description.name }}</h3>
        <p
          v-for="note in [
            advice.description.validation,
            SYSTEMS[advice.system].about,
            ...advice.description.notes,
          ]"
          :key="note"
          class="small"
        >
          {{ note }}
        </p>
        <details class="small">
          <summary>Sources</summary>
          {{ SYSTEMS[advice.system].sources.join('; ') }}.
        </details>
      </section>
    </div>
  </div>
</template>

<style scoped>
.page {
  display: grid;
  flex: 1;
  grid-auto-rows: max-content;
  gap: var(--gap);
  min-width: 0;
  overflow-y: auto;
}

.card {
  display: flex;
  flex-direction: column;
  gap: 6px;
  padding: 12px 16px 13px;
  line-height: 1.45;
}

.pair {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(300px, 1fr));
  gap: var(--gap);
}

h2 {
  display: flex;
  align-items: center;
  gap: 9px;
  font-size: 21px;
  letter-spacing: -0.015em;
}

.page :deep(h3) {
  margin: 0;
  font-size: inherit;
  font-weight: 600;
}

p {
  max-width: 120ch;
}

svg {
  flex: none;
}

.warning {
  display: flex;
  gap: 7px;
  color: var(--text-soft);
}

.warning svg {
  margin-top: 2px;
  color: var(--warn);
}

.small {
  color: var(--text-soft);
  font-size: 11.5px;
}

summary {
  cursor: pointer;
}
</style>
