<script setup lang="ts">
import { ChevronDown, Plus, X } from '@lucide/vue';
import { useId } from 'vue';
import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { REGIONS } from '../../../shared/delays/regions';
import { colourToken } from './colours';
import { inRegion, renamed, withAnotherSite, withoutSite, type SitesDraft } from './sitesDraft';
import UiButton from './UiButton.vue';

/** One row per site, with its name and its nodes. Each node is a group of radio buttons that spans the rows. */
defineProps<{ ids: readonly NodeId[] }>();
const draft = defineModel<SitesDraft>({ required: true });

const id = useId();

function rename(key: number, { target }: Event): void {
  if (target instanceof HTMLInputElement) draft.value = renamed(draft.value, key, target.value);
}

function chooseRegion(key: number, { target }: Event): void {
  if (target instanceof HTMLSelectElement) draft.value = inRegion(draft.value, key, target.value);
}
</script>

<template>
  <div class="sites">
    <template v-for="({ key, name }, row) in draft.sites" :key="key">
      <label class="unseen" :for="`${id}-name-${key}`">Name of site {{ row + 1 }}</label>
      <label class="unseen" :for="`${id}-region-${key}`">Region of site {{ row + 1 }}</label>
      <span class="field">
        <input
          :id="`${id}-name-${key}`"
          :value="name"
          placeholder="name or region"
          autocomplete="off"
          spellcheck="false"
          @input="rename(key, $event)"
        />
        <span class="regions">
          <select
            :id="`${id}-region-${key}`"
            :value="name"
            title="Choose a region with built-in round trips"
            @change="chooseRegion(key, $event)"
          >
            <option v-for="{ site, region } in REGIONS" :key="site" :value="site">
              {{ site }} ({{ region }})
            </option>
          </select>
          <ChevronDown :size="13" aria-hidden="true" />
        </span>
      </span>
      <span class="nodes">
        <label
          v-for="(node, at) in ids"
          :key="node"
          class="node small faint"
          :style="{ '--node': colourToken(node) }"
        >
          <input
            type="radio"
            :name="`${id}-node-${node}`"
            :checked="draft.homes[at] === key"
            :aria-label="`${nodeLetter(node)} in ${name}`"
            @change="draft = { ...draft, homes: draft.homes.with(at, key) }"
          />
          {{ nodeLetter(node) }}
        </label>
      </span>
      <UiButton
        :icon="X"
        look="quiet"
        small
        :aria-label="`Remove site ${row + 1}`"
        :disabled="draft.sites.length < 2"
        @click="draft = withoutSite(draft, key)"
      />
    </template>
    <UiButton
      class="add"
      :icon="Plus"
      look="quiet"
      small
      :blocked="draft.sites.length < ids.length ? null : 'Every node has its own site already.'"
      @click="draft.sites.length < ids.length && (draft = withAnotherSite(draft))"
    >
      Add a site
    </UiButton>
  </div>
</template>

<style scoped>
.sites {
  position: relative;
  display: grid;
  grid-template-columns: minmax(140px, 1fr) auto auto;
  align-items: center;
  gap: 6px 8px;
}

.sites > :deep(.add) {
  justify-self: start;
}

.regions {
  position: relative;
  display: grid;
  flex: none;
  place-items: center;
  width: 28px;
  height: 100%;
  border-left: 1px solid var(--line-strong);
  color: var(--text-soft);
}

.regions:focus-within {
  background: var(--accent-soft);
}

/* The native controls are transparent, and lie over their drawn forms. */
select,
.node input {
  position: absolute;
  inset: 0;
  width: 100%;
  height: 100%;
  margin: 0;
  opacity: 0;
  cursor: pointer;
}

.nodes {
  display: flex;
  flex-wrap: wrap;
  gap: 3px;
}

.node {
  position: relative;
  display: grid;
  place-items: center;
  width: 26px;
  height: 26px;
  border: 1px dashed var(--line-strong);
  border-radius: 50%;
}

.node:hover {
  border-color: var(--node);
}

.node:has(:checked) {
  border: 2px solid var(--node);
  background: color-mix(in srgb, var(--node) 16%, var(--surface));
  color: var(--text);
  font-weight: 650;
}

.node:has(:focus-visible) {
  outline: 2px solid var(--accent);
}
</style>
