<script setup lang="ts">
import { FolderOpen } from '@lucide/vue';
import { useTemplateRef } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import { textOfFile } from '../../../shared/basics/decodeText';
import { useToastStore } from '../../state/view/toastStore';
import UiButton from '../../widgets/ui/UiButton.vue';
import { useDraftStore } from '../../state/experiments/draftStore';

const form = useDraftStore();
const toasts = useToastStore();
const input = useTemplateRef<HTMLInputElement>('input');

async function load(): Promise<void> {
  const file = input.value?.files?.[0];
  if (file === undefined) return;
  try {
    const warnings: string[] = [];
    const text = await textOfFile(file, 'experiment', file.name);
    toasts.done(await form.load(text, file.name, (warning) => warnings.push(warning)));
    if (warnings.length > 0) toasts.problem(warnings.join('\n'));
  } catch (error) {
    toasts.problem(messageOf(error));
  }
  if (input.value !== null) input.value.value = '';
}
</script>

<template>
  <UiButton
    :icon="FolderOpen"
    tip="Loads a sweep file into the form, or an experiment file into the base settings (YAML or JSON)."
    @click="input?.click()"
  >
    Load
  </UiButton>
  <input
    ref="input"
    class="unseen"
    type="file"
    tabindex="-1"
    aria-label="Sweep or experiment file"
    accept=".yaml,.yml,.json"
    @change="load"
  />
</template>
