<script setup lang="ts">
import { CircleCheck, CircleX } from '@lucide/vue';
import type { AdviceGoal, AdvicePoint } from '../../../shared/predict/advice';
import { duration, perDay, percent, threeDigits } from '../../basics/format';
import { missesInWords, rangeInWords } from '../../state/advisor/outcome';

/** The result of a system's keys here, and whether it meets the goals. */
defineProps<{ point: AdvicePoint; goal: AdviceGoal }>();
</script>

<template>
  <p class="comes selectable" :class="point.feasible ? 'met' : 'missed'">
    <component :is="point.feasible ? CircleCheck : CircleX" :size="14" aria-hidden="true" />
    <span>
      <strong>{{
        point.feasible ? 'Meets all goals here' : `Misses goals here: ${missesInWords(goal, point)}`
      }}</strong>
      · {{ rangeInWords(point) }}, heartbeat {{ threeDigits(point.heartbeatMs) }} ms · p99 downtime
      {{ duration(point.outlook.p99DowntimeMs) }} · split votes {{ percent(point.outlook.splitVotes) }} ·
      spurious elections: {{ perDay(point.outlook.spurious.perDay) }}
    </span>
  </p>
</template>

<style scoped>
.comes {
  display: flex;
  gap: 6px;
  margin-top: 7px;
  color: var(--text-soft);
}

.comes svg {
  flex: none;
  margin-top: 2px;
}

.met svg,
.met strong {
  color: var(--good);
}

.missed svg,
.missed strong {
  color: var(--bad);
}
</style>
