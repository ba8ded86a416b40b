<script setup lang="ts">
import { computed, ref, useId } from 'vue';
import { MAX_PRESET_NAME } from '../../../shared/contract/preferences';
import { usePreferencesStore } from '../../state/preferences/preferencesStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import { useToastStore } from '../../state/view/toastStore';
import FormDialog from '../ui/FormDialog.vue';

const open = defineModel<boolean>('open', { required: true });

const preferences = usePreferencesStore();
const tuning = useTuningStore();
const toasts = useToastStore();
const id = useId();
const text = ref('');
const name = computed(() => text.value.trim());
const problem = computed(() =>
  name.value.length > MAX_PRESET_NAME ? `A name can have at most ${MAX_PRESET_NAME} characters.` : null,
);

async function save(): Promise<void> {
  const { settings, system } = tuning.setup;
  const preset = { name: name.value, cluster: { ...settings, system } };
  if (!(await preferences.savePreset(preset))) return;
  toasts.done(`Preset “${preset.name}” saved`);
  open.value = false;
  text.value = '';
}
</script>

<template>
  <FormDialog
    v-model:open="open"
    title="Save as a preset"
    about="Saves all settings in the panel, including nodes, system and load. Faults are not saved."
    action="Save preset"
    :problem="problem"
    :disabled="name === ''"
    @submit="save"
  >
    <label :for="id">Name</label>
    <span class="field"><input :id="id" v-model="text" type="text" autocomplete="off" /></span>
  </FormDialog>
</template>
