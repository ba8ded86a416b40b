<script setup lang="ts">
import type { SweepInfo } from '../../../shared/sweep/sweepData';
import LabelFields from '../../widgets/labels/LabelFields.vue';
import UiDialog from '../../widgets/ui/UiDialog.vue';
import { useSweepStore } from '../../state/experiments/sweepStore';

defineProps<{ info: SweepInfo }>();
const open = defineModel<boolean>('open', { required: true });
const sweeps = useSweepStore();
</script>

<template>
  <UiDialog
    v-model:open="open"
    title="Name, tags, note"
    about="These are shown in the list of sweeps and are searchable."
  >
    <LabelFields
      :key="info.sweepId"
      class="fields"
      what="sweep"
      :labels="info"
      @change="sweeps.relabel({ sweepId: info.sweepId, ...$event })"
    >
      {{ info.sweepId }}
    </LabelFields>
  </UiDialog>
</template>

<style scoped>
.fields {
  margin-top: 12px;
}
</style>
