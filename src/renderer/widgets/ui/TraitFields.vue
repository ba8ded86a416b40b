<script setup lang="ts">
import { TRAIT_KEYS, type TraitKey, type Traits } from '../../../shared/cluster/traits';
import { experimentSchema } from '../../../shared/experiment/experiment';
import { SETTINGS } from '../../../shared/settings/settings';
import SegmentedField from './SegmentedField.vue';
import UiTip from './UiTip.vue';

/** The label and the field of each trait, as two cells of the parent's grid. */
const props = defineProps<{
  traits: Traits;
  without?: ReadonlySet<string>;
  /** Why the traits cannot be stated, or null if they can. */
  blocked?: string | null;
}>();
const emit = defineEmits<{ change: [part: Traits] }>();

const DEFAULTS = experimentSchema.parse({});

const valueOf = (id: TraitKey): string =>
  SETTINGS[id].read({ ...DEFAULTS, cluster: { ...DEFAULTS.cluster, [id]: props.traits[id] } });
const optionsOf = (id: TraitKey) =>
  (SETTINGS[id].options ?? []).map((value) => ({
    value,
    name: SETTINGS[id].valueInWords(SETTINGS[id].apply(value, DEFAULTS)),
  }));

function choose(id: TraitKey, value: string): void {
  emit('change', { [id]: SETTINGS[id].apply(value, DEFAULTS).cluster[id] ?? null });
}
</script>

<template>
  <template v-for="id in TRAIT_KEYS.filter((key) => !without?.has(key))" :key="id">
    <UiTip :text="blocked ?? SETTINGS[id].about" side="left">
      <span>{{ SETTINGS[id].label }}</span>
    </UiTip>
    <SegmentedField
      :model-value="valueOf(id)"
      :label="SETTINGS[id].label"
      :options="optionsOf(id)"
      :disabled="Boolean(blocked)"
      @update:model-value="choose(id, $event)"
    />
  </template>
</template>

<style scoped>
/* Three choices must fit a column that is meant for a number. */
.segments :deep(.segment) {
  padding-inline: 3px;
}
</style>
