<script setup lang="ts">
import { CircleCheck, CircleX } from '@lucide/vue';
import { computed } from 'vue';
import { systemFigures } from '../../../shared/predict/adviceFigures';
import type { JudgedSetting, SystemAdvice } from '../../../shared/predict/systemAdvice';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import LiveButtons from './LiveButtons.vue';
import LiveCheck from './LiveCheck.vue';
import MeasureMembers from './MeasureMembers.vue';

/** One setting of a system: its figures, what each rests on, and ways to try it. */
const props = defineProps<{ title: string; of: JudgedSetting; advice: SystemAdvice }>();
const advisor = useAdvisorStore();
const figures = computed(() => systemFigures(props.advice, props.of));
</script>

<template>
  <section class="card" :aria-label="title">
    <h3>{{ title }}</h3>
    <p>{{ of.setting.inShort }}</p>
    <table>
      <tbody>
        <tr v-for="{ name, label, value, goal, basis } in figures" :key="name">
          <th scope="row">{{ label }} <small>{{ basis }}</small></th>
          <td :class="goal && (goal.met ? 'met' : 'missed')">
            <strong>{{ value }}</strong>
            <small v-if="goal">
              <component :is="goal.met ? CircleCheck : CircleX" :size="12" aria-hidden="true" />
              <span class="word">{{ goal.met ? 'met' : 'missed' }}</span> · limit {{ goal.limit }}
            </small>
          </td>
        </tr>
      </tbody>
    </table>
    <slot />
    <div class="live">
      <LiveButtons :timing="of.setting.timing" small />
      <MeasureMembers :key="advice.system" :system="advice.system" :setting="of.setting" />
    </div>
    <LiveCheck :of="advisor.liveCheck(of.setting.timing)" :request="advice.request" />
    <LiveCheck :of="advisor.membersCheck(advice.system, of.setting)" :request="advice.request" />
  </section>
</template>

<style scoped src="./verdicts.css"></style>
<style scoped>
th,
td {
  padding: 4px 0;
  border-top: 1px solid var(--line);
  font-weight: 480;
  text-align: left;
  vertical-align: top;
}

td {
  padding-left: 12px;
  text-align: right;
  white-space: nowrap;
}

small {
  display: block;
  color: var(--text-faint);
  font-size: var(--size-small);
  font-weight: 400;
}

small svg {
  margin: 0 3px -2px 0;
}

.live {
  display: flex;
  flex-wrap: wrap;
  gap: 6px;
  margin-top: auto;
}
</style>
