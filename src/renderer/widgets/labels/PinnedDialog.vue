<script setup lang="ts">
import { count } from '../../basics/format';
import UiDialog from '../ui/UiDialog.vue';

/** Asks before pinned runs or sweeps are deleted. The slot takes the buttons that delete. */
defineProps<{ kind: 'run' | 'sweep'; names: readonly string[] }>();
const emit = defineEmits<{ cancel: [] }>();

const MOST_NAMED = 5;
</script>

<template>
  <UiDialog
    :open="true"
    :title="
      names.length === 1 ? `Delete a pinned ${kind}?` : `Delete ${count(names.length)} pinned ${kind}s?`
    "
    :about="`Deleted ${kind}s stay in the trash for at least a week.`"
    @update:open="emit('cancel')"
  >
    <ul>
      <li v-for="(name, i) in names.slice(0, MOST_NAMED)" :key="i" class="truncate" :title="name">
        {{ name }}
      </li>
      <li v-if="names.length > MOST_NAMED" class="soft">and {{ count(names.length - MOST_NAMED) }} more</li>
    </ul>
    <footer>
      <button type="button" class="button" @click="emit('cancel')">Cancel</button>
      <slot />
    </footer>
  </UiDialog>
</template>

<style scoped>
ul {
  margin: 12px 0;
}
</style>
