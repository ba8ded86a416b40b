<script setup lang="ts">
import { ChevronDown } from '@lucide/vue';
import { computed, ref, useId } from 'vue';
import { plural } from '../../../shared/basics/format';
import type { NodeId } from '../../../shared/basics/ids';
import type { DelayFile } from '../../../shared/delays/delayFile';
import type { Distribution } from '../../../shared/delays/distribution';
import type { Places } from '../../../shared/delays/places';
import { placesInWords } from '../../../shared/delays/placesText';
import { SETTINGS } from '../../../shared/settings/settings';
import { sitesInUse } from './linkEdits';
import PlacesDialog from './PlacesDialog.vue';
import UiTip from './UiTip.vue';

/** A labelled field that names the sites and opens their dialog. */
const props = defineProps<{
  places: Places | null;
  ids: readonly NodeId[];
  /** The cluster's latency. If given, the dialog also edits it, as the latency within a site. */
  latency?: Distribution | undefined;
  /** Whether the field shares its row, and so has no label and only counts the sites. */
  narrow?: boolean;
  /** See `DistributionField`. */
  keepFile?: ((file: DelayFile) => void) | undefined;
}>();
const emit = defineEmits<{ change: [change: { places: Places | null; latency?: Distribution }] }>();

const id = useId();
const open = ref(false);
const sites = computed(() => props.places && sitesInUse(props.places, props.ids.length));
const names = computed(() => sites.value?.join(', ') ?? 'one site');
const tip = computed(() => {
  if (props.ids.length < 2) return 'Several sites need at least two nodes.';
  return props.places === null
    ? 'Spread the nodes over several regions or zones, with a round-trip time for each pair.'
    : `${placesInWords(props.places)}.`;
});
</script>

<template>
  <label :for="id" :class="{ unseen: narrow }">{{ SETTINGS.places.label }}</label>
  <UiTip :text="tip" side="left">
    <button
      :id="id"
      type="button"
      class="field sites-field"
      aria-haspopup="dialog"
      :aria-label="`${SETTINGS.places.label}: ${names}`"
      :disabled="ids.length < 2"
      @click="open = true"
    >
      <span class="truncate">{{ narrow && sites ? plural(sites.length, 'site') : names }}</span>
      <ChevronDown :size="13" aria-hidden="true" />
    </button>
  </UiTip>
  <PlacesDialog
    v-model:open="open"
    :places="places"
    :ids="ids"
    :latency="latency"
    :keep-file="keepFile"
    @apply="emit('change', $event)"
  />
</template>

<style scoped>
.field {
  justify-content: space-between;
  gap: 4px;
  min-width: 0;
  padding: 0 6px 0 8px;
  font-weight: 520;
}

.field:disabled {
  cursor: default;
}

:disabled span {
  opacity: 0.55;
}

svg {
  color: var(--text-faint);
}
</style>
