<script setup lang="ts">
import UiDialog from './UiDialog.vue';
import type { FileParts } from './useDelayFile';

/** Asks which host of a ping file to use, or which of a file's disks. */
defineProps<{ ofDisks?: boolean }>();
const parts = defineModel<FileParts | null>({ required: true });

function choose(host: string): void {
  parts.value?.choose(host);
  parts.value = null;
}
</script>

<template>
  <UiDialog
    v-if="parts"
    open
    :title="ofDisks ? 'Choose a measurement' : 'Choose a host'"
    :about="
      ofDisks
        ? `The measurements in ${parts.name} differ. Choose the one whose write times to use.`
        : `The hosts in ${parts.name} differ${parts.chosen === undefined ? ', and none is worst in every respect' : ''}. Choose the one whose round trips and loss to use.`
    "
    @update:open="parts = null"
  >
    <div class="flex-column hosts">
      <button
        v-for="{ value, name } in parts.choices"
        :key="value"
        type="button"
        class="button"
        @click="choose(value)"
      >
        {{ name }}
      </button>
    </div>
  </UiDialog>
</template>

<style scoped>
.hosts {
  gap: 6px;
  margin-top: 12px;
}

.button {
  justify-content: start;
  height: auto;
  padding-block: 7px;
  text-align: left;
  white-space: normal;
  overflow-wrap: anywhere;
}
</style>
