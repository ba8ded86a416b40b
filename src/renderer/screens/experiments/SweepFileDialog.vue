<script setup lang="ts">
import { Copy, Download } from '@lucide/vue';
import { ref, watch } from 'vue';
import type { SweepInput } from '../../../shared/sweep/sweep';
import { useSaving } from '../../state/export/saving';
import { useToastStore } from '../../state/view/toastStore';
import UiDialog from '../../widgets/ui/UiDialog.vue';
import { fileNameOf, sweepFile } from './sweepFile';

/** Dialog that shows a sweep as a YAML file, which can be loaded again or run from the command line. */
const props = defineProps<{ sweep: SweepInput }>();
const open = defineModel<boolean>('open', { required: true });

const toasts = useToastStore();
const { saveText } = useSaving();
const text = ref('');

watch(open, async (shown) => {
  if (shown) text.value = await sweepFile(props.sweep);
});

async function copy(): Promise<void> {
  try {
    await navigator.clipboard.writeText(text.value || (await sweepFile(props.sweep)));
    toasts.done('Copied to the clipboard');
  } catch {
    toasts.problem('Clipboard access is blocked. Select the text and copy it manually.');
  }
}

function download(): void {
  saveText(fileNameOf(props.sweep), text.value || sweepFile(props.sweep));
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    wide
    title="Sweep file"
    :about="`To run it in a terminal: raft-lab sweep ${fileNameOf(sweep)}`"
  >
    <pre class="code-block selectable" tabindex="0">{{ text }}</pre>
    <footer>
      <button type="button" class="button" @click="copy"><Copy :size="14" aria-hidden="true" />Copy</button>
      <button type="button" class="button primary" @click="download">
        <Download :size="14" aria-hidden="true" />Save
      </button>
    </footer>
  </UiDialog>
</template>

<style scoped>
pre {
  max-height: min(440px, 60vh);
  margin: 12px 0;
  padding: 12px 14px;
  overflow: auto;
  line-height: 1.5;
}
</style>
