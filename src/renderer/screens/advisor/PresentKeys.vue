<script setup lang="ts">
import { computed, onMounted, useId } from 'vue';
import type { AdviceGoal, SystemAdvice } from '../../../shared/predict/advice';
import { SYSTEMS } from '../../../shared/systems';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import ChangeSteps from './ChangeSteps.vue';
import { loadReader, understoodKeys } from '../../state/advisor/presentKeys';
import SettingOutcome from './SettingOutcome.vue';

/** A system's present keys: the defaults until somebody pastes their own. */
const props = defineProps<{ of: SystemAdvice; goal: AdviceGoal }>();
const advisor = useAdvisorStore();
const id = useId();
const system = computed(() => SYSTEMS[props.of.system]);
const text = computed({
  get: () => advisor.presentKeys[props.of.system] ?? '',
  set: (pasted) => {
    advisor.presentKeys = { ...advisor.presentKeys, [props.of.system]: pasted };
  },
});
const isInstalled = computed(() => text.value.trim() === '');
const read = computed(() => understoodKeys(props.of.system, text.value));
onMounted(loadReader);
</script>

<template>
  <div>
    <label class="faint" :for="id">{{
      isInstalled ? 'These are the defaults. Paste your own keys, or the whole file:' : 'Set now'
    }}</label>
    <textarea
      :id="id"
      v-model="text"
      rows="2"
      spellcheck="false"
      :aria-invalid="read !== null && 'problem' in read"
      :placeholder="system.installed.inShort"
    ></textarea>
    <p v-if="read !== null && 'problem' in read" class="problem" role="alert">{{ read.problem }}</p>
    <template v-else-if="read !== null">
      <p v-if="!isInstalled" class="faint">Read as {{ read.inShort }}</p>
      <SettingOutcome :point="of.present.point" :goal="goal" />
      <ChangeSteps v-if="of.change.length > 0" :rollout="system.rollout" :steps="of.change" />
    </template>
  </div>
</template>

<style scoped>
.faint {
  display: block;
  margin-bottom: 4px;
  font-size: var(--size-small);
}

textarea {
  display: block;
  width: 100%;
  padding: 8px 11px;
  border: 1px solid var(--line);
  border-radius: var(--radius);
  background: var(--inset);
  color: var(--text);
  font-family: var(--mono);
  font-size: 11.5px;
  line-height: 1.5;
  resize: vertical;
}

p {
  margin-top: 5px;
}

.problem {
  color: var(--bad);
}
</style>
