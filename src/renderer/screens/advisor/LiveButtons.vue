<script setup lang="ts">
import { FlaskConical, Radio } from '@lucide/vue';
import { computed } from 'vue';
import type { Timing } from '../../../shared/cluster/settings';
import UiTip from '../../widgets/ui/UiTip.vue';
import { useAdvisorStore } from '../../state/advisor/advisorStore';

/** Gives a timing to the live cluster, and measures it there. */
const props = defineProps<{ timing: Timing; small?: boolean }>();
const advisor = useAdvisorStore();
const trials = computed(() => advisor.nextTrials(props.timing));
const size = computed(() => (props.small ? 13 : 15));
const tryTip = computed(() =>
  `${advisor.originOf(props.timing) ?? ''} Applies this timing and the environment’s latency and loss to the live cluster. It still uses this machine’s disk and CPU. A different node count requires a new cluster.`.trim(),
);
</script>

<template>
  <UiTip :text="advisor.blocked ?? tryTip">
    <button
      type="button"
      class="button"
      :class="small ? 'small-button' : 'primary'"
      :aria-disabled="advisor.blocked !== null"
      @click="advisor.tryLive(timing)"
    >
      <Radio :size="size" aria-hidden="true" />Try it live
    </button>
  </UiTip>
  <UiTip
    :text="
      advisor.uncheckable ??
      `Tries it live, without clients and with the environment’s durable writes. Crashes the leader ${trials} times and times every election. The result is shown here and in Live.`
    "
  >
    <button
      type="button"
      class="button"
      :class="{ 'small-button': small }"
      :aria-disabled="advisor.uncheckable !== null"
      @click="advisor.measureLive(timing)"
    >
      <FlaskConical :size="size" aria-hidden="true" />Measure {{ trials }} crashes
    </button>
  </UiTip>
</template>
