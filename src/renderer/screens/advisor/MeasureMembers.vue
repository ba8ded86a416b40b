<script setup lang="ts">
import { Server } from '@lucide/vue';
import { computed } from 'vue';
import { SYSTEMS, type SystemId } from '../../../shared/systems';
import type { SystemSetting } from '../../../shared/systems/system';
import UiButton from '../../widgets/ui/UiButton.vue';
import { CHECK_TRIALS, useAdvisorStore } from '../../state/advisor/advisorStore';

/** Button that measures leader crashes on the real system with this setting. Hidden for unsupported systems. */
const props = defineProps<{ system: SystemId; setting: SystemSetting }>();
const advisor = useAdvisorStore();
const members = computed(() => advisor.membersWith(props.system, props.setting));
const { name } = SYSTEMS[props.system];
</script>

<template>
  <UiButton
    v-if="members !== null"
    :icon="Server"
    small
    :blocked="advisor.blocked"
    :tip="`Replaces the live cluster with real ${name} on this machine, using these settings and the environment’s latency and loss, and crashes its leader ${CHECK_TRIALS} times.`"
    @click="advisor.measureMembers(members)"
  >
    Measure on {{ name }}
  </UiButton>
</template>
