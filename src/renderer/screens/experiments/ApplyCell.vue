<script setup lang="ts">
import { computed } from 'vue';
import { cellOf } from '../../../shared/sweep/grid';
import type { Sweep } from '../../../shared/sweep/sweep';
import ApplyButton from '../../widgets/measurement/ApplyButton.vue';

const props = defineProps<{ sweep: Sweep; cell: number }>();

const resolved = computed(() => cellOf(props.sweep, props.cell));
</script>

<template>
  <ApplyButton v-if="'experiment' in resolved" :experiment="resolved.experiment" source="this cell" />
</template>
