<script setup lang="ts">
import { useTemplateRef } from 'vue';

/** Field for the path of a file on the lab's machine. Only Electron can browse: a browser does not reveal paths. */
defineProps<{ label: string; placeholder: string; wrong?: boolean }>();
const emit = defineEmits<{ submit: [] }>();
const path = defineModel<string>({ required: true });

const bridge = window.raftLab;
const picker = useTemplateRef<HTMLInputElement>('picker');

function picked(): void {
  const file = picker.value?.files?.[0];
  if (bridge === undefined || picker.value === null || file === undefined) return;
  path.value = bridge.pathOf(file);
  picker.value.value = '';
  emit('submit');
}
</script>

<template>
  <div class="path flex-row">
    <span class="field" :class="{ wrong }">
      <input
        v-model="path"
        type="text"
        autocomplete="off"
        spellcheck="false"
        :aria-label="label"
        :aria-invalid="wrong"
        :placeholder="placeholder"
        @keydown.enter.prevent="emit('submit')"
      />
    </span>
    <template v-if="bridge">
      <input ref="picker" type="file" hidden @change="picked" />
      <button type="button" class="button" :aria-label="`Browse: ${label}`" @click="picker?.click()">
        Browse…
      </button>
    </template>
    <slot />
  </div>
</template>

<style scoped>
.path {
  min-width: 0;
}

.field {
  flex: 1;
  min-width: 0;
}
</style>
