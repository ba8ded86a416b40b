<script setup lang="ts">
import { Pin, Trash2 } from '@lucide/vue';
import { ref } from 'vue';
import UiButton from '../ui/UiButton.vue';
import UiTip from '../ui/UiTip.vue';
import PinnedDialog from './PinnedDialog.vue';

const props = defineProps<{ kind: 'run' | 'sweep'; name: string; pinned: boolean; undeletable?: boolean }>();
const emit = defineEmits<{ pin: [on: boolean]; delete: [] }>();

const isAsking = ref(false);

/** Emits `delete` or asks first, ignoring the second click of a double click, which would hit the row that has moved up. */
function remove(event: MouseEvent): void {
  if (event.detail >= 2) return;
  if (props.pinned) isAsking.value = true;
  else emit('delete');
}

function confirm(): void {
  isAsking.value = false;
  emit('delete');
}
</script>

<template>
  <UiTip :text="pinned ? 'Unpin' : 'Pin to the top'">
    <button
      type="button"
      class="button quiet icon-only"
      :aria-label="`Pin ${name}`"
      :aria-pressed="pinned"
      @click="emit('pin', !pinned)"
    >
      <Pin :size="13" :fill="pinned ? 'currentColor' : 'none'" aria-hidden="true" />
    </button>
  </UiTip>
  <UiButton
    :icon="Trash2"
    look="quiet"
    tip="Delete (can be undone)"
    :aria-label="`Delete ${name}`"
    :disabled="undeletable"
    @click="remove"
  />
  <PinnedDialog v-if="isAsking" :kind="kind" :names="[name]" @cancel="isAsking = false">
    <button type="button" class="button" @click="confirm">Delete</button>
  </PinnedDialog>
</template>
