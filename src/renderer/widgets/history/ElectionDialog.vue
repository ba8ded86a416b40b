<script setup lang="ts">
import { computed } from 'vue';
import { duration } from '../../basics/format';
import TimelineDialog from '../timeline/TimelineDialog.vue';
import { electionTrace, type Election } from './electionTrace';
import { outageLabels, outcomeWords } from './outageWords';

/** Timeline of one of the plot's elections, which pages through the others. */
const props = defineProps<{ elections: readonly Election[] }>();
const position = defineModel<number>('position', { required: true });
const emit = defineEmits<{ close: [] }>();

const election = computed(() => props.elections[position.value]);
const trace = computed(() => (election.value === undefined ? null : electionTrace(election.value)));
const excerpt = computed(() =>
  trace.value !== null && trace.value.fromMs > (election.value?.outage.fromMs ?? Infinity)
    ? `. The timeline shows the last ${duration(trace.value.toMs - trace.value.fromMs)}`
    : '',
);

function leaf(step: 1 | -1): void {
  position.value = Math.min(props.elections.length - 1, Math.max(0, position.value + step));
}
</script>

<template>
  <TimelineDialog
    v-if="election !== undefined"
    of="election"
    :title="`Election${election.section.measured ? ' in a measured cluster' : ''} · ${outageLabels(election.outage, false)[0]}`"
    :story="outcomeWords(election.outage) + excerpt"
    order="oldest first"
    :position="position"
    :total="elections.length"
    :trace="trace"
    absence="The votes of this election are no longer kept, because too many have followed."
    @leaf="leaf"
    @close="emit('close')"
  />
</template>
