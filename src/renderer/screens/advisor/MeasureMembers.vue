<script setup lang="ts">
import { Server } from '@lucide/vue';
import { computed } from 'vue';
import { SYSTEMS, type SystemId } from '../../../shared/systems';
import type { SystemSetting } from '../../../shared/systems/system';
import UiTip from '../../widgets/ui/UiTip.vue';
import { CHECK_TRIALS, useAdvisorStore } from '../../state/advisor/advisorStore';

/** Crashes leaders of the system itself with these keys; nothing for systems that the lab cannot start. */
const props = defineProps<{ system: SystemId; setting: SystemSetting }>();
const advisor = useAdvisorStore();
const members = computed(() => advisor.membersWith(props.system, props.setting));
const { name } = SYSTEMS[props.system];
</script>

<template>
  <UiTip
    v-if="members !== null"
    :text="
      advisor.blocked ??
      `Replaces the live cluster with real ${name} on this machine, using these settings and the environment’s latency and loss, and crashes its leader ${CHECK_TRIALS} times.`
    "
  >
    <button
      type="button"
      class="button small-button"
      :aria-disabled="advisor.blocked !== null"
      @click="advisor.measureMembers(members)"
    >
      <Server :size="13" aria-hidden="true" />Measure on {{ name }}
    </button>
  </UiTip>
</template>
