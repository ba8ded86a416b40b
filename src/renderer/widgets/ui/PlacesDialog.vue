<script setup lang="ts">
import { computed, shallowRef, useId, watch } from 'vue';
import { asSentence } from '../../../shared/basics/format';
import { nodeLetter, serverIds } from '../../../shared/basics/ids';
import type { Distribution } from '../../../shared/delays/distribution';
import { pairsOf, placesSchema, roundTripOf, siteOf, type Places } from '../../../shared/delays/places';
import { completedPlaces, parsePlaces } from '../../../shared/delays/placesText';
import { knownRoundTripMs, REGIONS } from '../../../shared/delays/regions';
import DistributionField from './DistributionField.vue';
import UiDialog from './UiDialog.vue';

const props = defineProps<{ nodes: number }>();
const model = defineModel<Places | null>({ required: true });
const open = defineModel<boolean>('open', { required: true });

/** Default round-trip time between unrecognised sites, which are assumed to be zones of one region. */
const UNKNOWN: Distribution = { kind: 'fixed', ms: 1 };
const EXAMPLES = [
  { name: 'Three zones', places: 'zone-a+zone-b+zone-c@1' },
  { name: 'Two regions', places: 'us-east+us-east+london' },
  { name: 'Three regions', places: 'us-east+london+singapore' },
] as const;

const known = useId();
const sites = shallowRef<readonly string[]>([]);
const roundTrips = shallowRef<Places['roundTrips']>({});

function show(places: Places | null): void {
  if (places === null) return;
  sites.value = serverIds(props.nodes).map((node) => siteOf(places, node));
  roundTrips.value = places.roundTrips;
}

watch(open, (isOpen) => {
  if (isOpen) show(model.value ?? parsePlaces(EXAMPLES[0].places));
});

const named = computed(() => sites.value.map((site) => site.trim()));
const pairs = computed(() => pairsOf(named.value.filter((site) => site !== '')).filter(([a, b]) => a !== b));

function roundTrip(a: string, b: string): Distribution {
  const ms = knownRoundTripMs(a, b);
  return (
    roundTripOf({ roundTrips: roundTrips.value }, a, b) ?? (ms === null ? UNKNOWN : { kind: 'fixed', ms })
  );
}

function setRoundTrip(a: string, b: string, delay: Distribution): void {
  const table = roundTrips.value;
  roundTrips.value = { ...table, [a]: { ...table[a], [b]: delay }, [b]: { ...table[b], [a]: delay } };
}

function setSite(i: number, event: Event): void {
  if (!(event.target instanceof HTMLInputElement)) return;
  sites.value = sites.value.with(i, event.target.value);
}

const placed = computed(() => {
  // Preserve round-trip times that have no form field: those within a site, and reverse directions that differ.
  const table = pairs.value.reduce<Places['roundTrips']>(
    (all, [a, b]) => ({ ...all, [a]: { [b]: roundTrip(a, b), ...all[a] } }),
    roundTrips.value,
  );
  return placesSchema.safeParse(completedPlaces(named.value, table));
});
const problem = computed(() => {
  const issue = placed.value.error?.issues[0];
  return issue === undefined ? '' : asSentence(issue.message);
});

function apply(): void {
  if (!placed.value.success) return;
  // With a single site all links are equal, so store null.
  model.value = pairs.value.length === 0 ? null : placed.value.data;
  open.value = false;
}

function leaveOut(): void {
  model.value = null;
  open.value = false;
}
</script>

<template>
  <UiDialog
    v-model:open="open"
    title="Sites"
    about="Assign each node to a site. A message between two sites takes half their round-trip time."
  >
    <form @submit.prevent="apply">
      <div class="examples" role="group" aria-label="Examples">
        <button
          v-for="example in EXAMPLES"
          :key="example.name"
          type="button"
          class="button small-button"
          @click="show(parsePlaces(example.places))"
        >
          {{ example.name }}
        </button>
      </div>
      <div class="sites">
        <div v-for="(site, i) in sites" :key="i">
          <label :for="`${known}-${i}`"><span class="unseen">Site of </span>{{ nodeLetter(i + 1) }}</label>
          <span class="field">
            <input
              :id="`${known}-${i}`"
              :value="site"
              :list="known"
              autocomplete="off"
              spellcheck="false"
              @input="setSite(i, $event)"
            />
          </span>
        </div>
      </div>
      <datalist :id="known">
        <option v-for="{ site, region } in REGIONS" :key="site" :value="site">{{ region }}</option>
      </datalist>
      <div v-if="pairs.length > 0" class="trips">
        <DistributionField
          v-for="[a, b] in pairs"
          :key="`${a} ${b}`"
          :model-value="roundTrip(a, b)"
          :label="`${a} – ${b}`"
          tip="The round-trip time between these sites."
          @update:model-value="setRoundTrip(a, b, $event)"
        />
      </div>
      <p v-if="problem" class="problem" role="alert">{{ problem }}</p>
      <footer>
        <button type="button" class="button" @click="leaveOut">One site</button>
        <button type="submit" class="button primary" :disabled="problem !== ''">Apply</button>
      </footer>
    </form>
  </UiDialog>
</template>

<style scoped>
form {
  display: flex;
  flex-direction: column;
  gap: 12px;
  margin-top: 12px;
}

.examples {
  display: flex;
  gap: 5px;
}

.examples .button {
  flex: 1;
}

.sites {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: 6px 14px;
}

.sites div {
  display: flex;
  align-items: center;
  gap: 8px;
}

.sites .field {
  flex: 1;
  min-width: 0;
}

.trips {
  display: grid;
  grid-template-columns: 1fr 150px;
  align-items: center;
  gap: 6px 10px;
}

.problem {
  color: var(--bad);
  font-size: var(--size-small);
}
</style>
