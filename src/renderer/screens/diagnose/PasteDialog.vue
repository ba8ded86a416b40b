<script setup lang="ts">
import { ref } from 'vue';
import FormDialog from '../../widgets/ui/FormDialog.vue';

const emit = defineEmits<{ pasteText: [text: string] }>();
const open = defineModel<boolean>('open', { required: true });
const text = ref('');

function submit(): void {
  emit('pasteText', text.value);
  text.value = '';
  open.value = false;
}
</script>

<template>
  <FormDialog
    v-model:open="open"
    title="Paste text"
    about="The log of one member, or a configuration. You can also paste straight onto the screen."
    action="Add"
    :disabled="text.trim() === ''"
    wide
    @submit="submit"
  >
    <textarea
      v-model="text"
      class="code-field full-row"
      rows="14"
      wrap="off"
      spellcheck="false"
      aria-label="Text"
    ></textarea>
  </FormDialog>
</template>
