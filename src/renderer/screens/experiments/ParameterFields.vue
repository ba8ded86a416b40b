<script setup lang="ts">
import { computed } from 'vue';
import type { Experiment } from '../../../shared/experiment/experiment';
import type { SettingId } from '../../../shared/settings/settings';
import ParameterField from './ParameterField.vue';

/** Fields for a list of experiment settings, omitting those that do not apply or that a sweep axis varies. */
const props = defineProps<{
  ids: readonly SettingId[];
  /** Settings that the user may edit: applicable to the experiment and not varied by a sweep axis. */
  free: ReadonlySet<SettingId>;
  experiment: Experiment;
}>();
const emit = defineEmits<{ change: [experiment: Experiment] }>();

const shown = computed(() => props.ids.filter((id) => props.free.has(id)));
</script>

<template>
  <div v-if="shown.length > 0" class="field-grid">
    <ParameterField
      v-for="id in shown"
      :id="id"
      :key="id"
      :experiment="experiment"
      @change="emit('change', $event)"
    />
  </div>
</template>
