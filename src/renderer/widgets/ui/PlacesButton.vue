<script setup lang="ts">
import { MapPin } from '@lucide/vue';
import { ref } from 'vue';
import { serverIds } from '../../../shared/basics/ids';
import type { DelayFile } from '../../../shared/delays/delayFile';
import type { Places } from '../../../shared/delays/places';
import { placesInWords } from '../../../shared/delays/placesText';
import PlacesDialog from './PlacesDialog.vue';
import UiButton from './UiButton.vue';

defineProps<{
  nodes: number;
  disabled?: boolean;
  /** See `DistributionField`. */
  keepFile?: ((file: DelayFile) => void) | undefined;
}>();
const model = defineModel<Places | null>({ required: true });
const open = ref(false);
</script>

<template>
  <UiButton
    :icon="MapPin"
    look="quiet"
    :tip="
      model === null
        ? 'Sites: spread the nodes over several sites, with a round-trip time for each pair.'
        : `Sites: ${placesInWords(model)}.`
    "
    :class="{ marked: model !== null }"
    aria-label="Sites"
    :disabled="disabled"
    @click="open = true"
  />
  <PlacesDialog
    v-model:open="open"
    :places="model"
    :ids="serverIds(nodes)"
    :keep-file="keepFile"
    @apply="model = $event.places"
  />
</template>
