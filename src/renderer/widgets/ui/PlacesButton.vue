<script setup lang="ts">
import { MapPin } from '@lucide/vue';
import { ref } from 'vue';
import type { Places } from '../../../shared/delays/places';
import { placesInWords } from '../../../shared/delays/placesText';
import PlacesDialog from './PlacesDialog.vue';
import UiTip from './UiTip.vue';

/** Opens the dialog that says in which site each node is. */
defineProps<{ nodes: number; disabled?: boolean }>();
const model = defineModel<Places | null>({ required: true });
const open = ref(false);
</script>

<template>
  <UiTip
    :text="
      model === null
        ? 'Sites: spread the nodes over several sites, with a round-trip time for each pair.'
        : `Sites: ${placesInWords(model)}.`
    "
  >
    <button
      type="button"
      class="button quiet icon-only"
      :class="{ placed: model !== null }"
      aria-label="Sites"
      :disabled="disabled"
      @click="open = true"
    >
      <MapPin :size="14" aria-hidden="true" />
    </button>
  </UiTip>
  <PlacesDialog v-model="model" v-model:open="open" :nodes="nodes" />
</template>

<style scoped>
.placed {
  color: var(--accent);
}
</style>
