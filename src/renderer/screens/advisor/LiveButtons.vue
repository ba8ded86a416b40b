<script setup lang="ts">
import { FlaskConical, Radio } from '@lucide/vue';
import { computed } from 'vue';
import type { Timing } from '../../../shared/cluster/settings';
import UiButton from '../../widgets/ui/UiButton.vue';
import { useAdvisorStore } from '../../state/advisor/advisorStore';

/** Buttons that apply a timing to the live cluster and measure leader crashes with it. */
const props = defineProps<{ timing: Timing; small?: boolean }>();
const advisor = useAdvisorStore();
const trials = computed(() => advisor.nextTrials(props.timing));
const tryTip = computed(() =>
  `${advisor.originOf(props.timing) ?? ''} Applies this timing and the environment’s latency and loss to the live cluster. It still uses this machine’s disk and CPU. A different node count requires a new cluster.`.trim(),
);
</script>

<template>
  <UiButton
    :icon="Radio"
    :small="small"
    :look="small ? 'plain' : 'primary'"
    :blocked="advisor.blocked"
    :tip="tryTip"
    @click="advisor.tryLive(timing)"
    >Try it live</UiButton
  >
  <UiButton
    :icon="FlaskConical"
    :small="small"
    :blocked="advisor.uncheckable"
    :tip="`Tries it live, without clients and with the environment’s durable writes. Crashes the leader ${trials} times and times every election. The result is shown here and in Live.`"
    @click="advisor.measureLive(timing)"
    >Measure {{ trials }} crashes</UiButton
  >
</template>
