<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue';
import { computed, shallowRef, watch } from 'vue';
import { serverIds, type NodeId } from '../../../shared/basics/ids';
import { same } from '../../../shared/basics/same';
import type { DelayFile } from '../../../shared/delays/delayFile';
import { delayInShort } from '../../../shared/delays/delayWords';
import type { Distribution } from '../../../shared/delays/distribution';
import type { Places } from '../../../shared/delays/places';
import { completedPlaces } from '../../../shared/delays/placesText';
import { siteLossWarning } from '../../../shared/delays/siteLoss';
import DistributionField from './DistributionField.vue';
import { latencyInASite } from './linkEdits';
import SiteRows from './SiteRows.vue';
import { draftOf, placesOf, roundTripBetween, withRoundTrip } from './sitesDraft';
import UiDialog from './UiDialog.vue';

const props = defineProps<{
  places: Places | null;
  ids: readonly NodeId[];
  /** The cluster's latency. If given, the dialog also edits it, as the latency within a site. */
  latency?: Distribution | undefined;
  /** See `DistributionField`. */
  keepFile?: ((file: DelayFile) => void) | undefined;
}>();
const emit = defineEmits<{ apply: [change: { places: Places | null; latency?: Distribution }] }>();
const open = defineModel<boolean>('open', { required: true });

const EXAMPLES = [
  { name: 'Three regions', places: completedPlaces(['us-east', 'london', 'singapore'], {}) },
  { name: 'Two regions', places: completedPlaces(['us-east', 'london'], {}) },
  { name: 'Three zones', places: completedPlaces(['zone-a', 'zone-b', 'zone-c'], { kind: 'fixed', ms: 1 }) },
] as const;
/** Largest node count whose letters fit beside a site's name in a narrow dialog. */
const NARROW_UP_TO = 6;

const drafted = (places: Places) => draftOf(places, props.ids.length);
const draft = shallowRef(drafted(EXAMPLES[0].places));
const inASite = shallowRef<Distribution>();

watch(open, (isOpen) => {
  if (!isOpen) return;
  const { places, latency } = props;
  draft.value = drafted(places ?? EXAMPLES[0].places);
  inASite.value = latency && latencyInASite({ latency, places });
});
// A cluster of another size can finish starting while the dialog is open.
watch(
  () => props.ids.length,
  (nodes) => {
    const { homes } = draft.value;
    draft.value = { ...draft.value, homes: serverIds(nodes).map((_, at) => homes[at % homes.length] ?? 0) };
  },
);

const pairs = computed(() =>
  draft.value.sites.flatMap((a, at, sites) =>
    sites.slice(at + 1).map((b) => ({ a, b, ...roundTripBetween(draft.value, a, b) })),
  ),
);
const result = computed(() => placesOf(draft.value));
const warning = computed(() =>
  'places' in result.value ? siteLossWarning({ nodes: props.ids.length, ...result.value }) : null,
);

function apply(places: Places | null): void {
  emit('apply', { places, ...(places && inASite.value && { latency: inASite.value }) });
  open.value = false;
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    title="Sites"
    about="Start from an example. Choose a region or type a name for each site, and click a letter to move that node there."
    :wide="ids.length > NARROW_UP_TO"
  >
    <form class="flex-column" @submit.prevent="'places' in result && apply(result.places)">
      <div class="button-row toggles" role="group" aria-label="Examples">
        <button
          v-for="example in EXAMPLES"
          :key="example.name"
          type="button"
          class="button small-button"
          :aria-pressed="same(draft, drafted(example.places))"
          @click="draft = drafted(example.places)"
        >
          {{ example.name }}
        </button>
      </div>
      <SiteRows v-model="draft" :ids="ids" />
      <div v-if="pairs.length > 0" class="delays" role="group" aria-label="Round trips">
        <h3 class="full-row soft small">Round trips</h3>
        <template v-for="{ a, b, delay, source } in pairs" :key="`${a.key} ${b.key}`">
          <DistributionField
            :model-value="delay"
            :label="`${a.name} – ${b.name}`"
            tip="The round-trip time between these sites. A message takes half of it."
            round-trip
            :keep-file="keepFile"
            @update:model-value="draft = withRoundTrip(draft, a, b, $event)"
          />
          <span class="small faint" :class="{ 'warning-text': source === 'assumed' }">{{ source }}</span>
        </template>
      </div>
      <div v-if="pairs.length > 0 && latency && inASite" class="delays">
        <DistributionField
          v-model="inASite"
          label="Within a site, one way"
          tip="The latency between two nodes of the same site."
          one-way
          :keep-file="keepFile"
        />
        <p v-if="!same(inASite, latency)" class="full-row soft small">
          This replaces the latency of {{ delayInShort(latency) }}, because the round trips cover the
          distance.
        </p>
      </div>
      <div class="end">
        <p v-if="'problem' in result" class="small error-text" role="alert">{{ result.problem }}</p>
        <p v-else-if="warning" class="warning-line small" role="status">
          <TriangleAlert :size="14" aria-hidden="true" />{{ warning }}
        </p>
        <footer>
          <button type="button" class="button one" @click="apply(null)">One site</button>
          <button type="button" class="button" @click="open = false">Cancel</button>
          <button type="submit" class="button primary" :disabled="'problem' in result">Apply</button>
        </footer>
      </div>
    </form>
  </UiDialog>
</template>

<style scoped>
form {
  gap: 10px;
  margin-top: 12px;
}

.delays {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 130px 56px;
  align-items: center;
  gap: 5px 8px;
  padding-top: 10px;
  border-top: 1px solid var(--line);
}

h3 {
  font-weight: 520;
}

p,
.delays :deep(label) {
  overflow-wrap: anywhere;
}

/* With many sites the dialog scrolls, and its buttons stay in view. The offsets cover the dialog's padding. */
.end {
  position: sticky;
  bottom: -18px;
  display: grid;
  gap: 4px;
  margin-bottom: -18px;
  padding: 4px 0 18px;
  background: var(--surface-raised);
}

.one {
  margin-right: auto;
}
</style>
