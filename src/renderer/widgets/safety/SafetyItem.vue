<script setup lang="ts">
import { ShieldAlert, ShieldCheck } from '@lucide/vue';
import { computed } from 'vue';
import { PROPERTIES, type SafetyProperty } from '../../../shared/safety/violation';
import { plural } from '../../basics/format';
import UiTip from '../ui/UiTip.vue';
import { useLabStore } from '../../state/cluster/labStore';
import { useSafetyStore } from '../../state/safety/safetyStore';

/** This component says that the safety checks pass, or shows the number of violations. Its tip counts the checks. */
const safety = useSafetyStore();
const lab = useLabStore();

const SHOWN = ['electionSafety', 'stateMachineSafety', 'linearizability'] as const satisfies SafetyProperty[];

const violations = computed(() => safety.counts?.violations ?? 0);
const told = computed(() => {
  const checked = safety.counts?.checked;
  if (checked === undefined)
    return `${lab.whyNoCluster} Click to check traces from other Raft implementations.`;
  const parts = SHOWN.map((property) => plural(checked[property], ...PROPERTIES[property].checked));
  return `${violations.value === 0 ? 'No safety violations' : 'Safety violations found'} in ${parts.join(', ')}.`;
});
const short = computed(() => {
  if (violations.value > 0) return plural(violations.value, 'violation');
  return safety.counts?.checked === undefined ? 'safety checks' : 'safety checks pass';
});
</script>

<template>
  <UiTip :text="told" side="top">
    <button
      type="button"
      class="safety flex-row"
      :class="{ bad: violations > 0 }"
      @click="safety.open = true"
    >
      <ShieldAlert v-if="violations > 0" :size="13" aria-hidden="true" />
      <ShieldCheck v-else :size="13" aria-hidden="true" />
      <span :class="{ faint: violations === 0 }">{{ short }}</span>
    </button>
  </UiTip>
  <p class="unseen" role="status">{{ violations > 0 ? short : '' }}</p>
</template>

<style scoped>
.safety {
  gap: 5px;
  height: 22px;
  padding: 0 6px;
  border-radius: 5px;
  color: var(--text);
  font-weight: 520;
}

.safety:hover {
  background: var(--inset);
}

.safety svg {
  color: var(--good);
}

.safety.bad,
.safety.bad svg {
  color: var(--bad);
}
</style>
