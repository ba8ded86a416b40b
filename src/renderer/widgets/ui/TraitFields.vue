<script setup lang="ts">
import { computed } from 'vue';
import { UNSTATED, type Traits } from '../../../shared/cluster/traits';
import { SETTINGS } from '../../../shared/settings/settings';
import SegmentedField from './SegmentedField.vue';
import UiTip from './UiTip.vue';

/** The labels and fields of the transport and of blocking writes, as four cells of the parent's grid. */
const props = defineProps<{
  traits: Traits;
  without?: ReadonlySet<string>;
  /** Why the traits cannot be stated, or null if they can. */
  blocked?: string | null;
}>();
const emit = defineEmits<{ change: [part: Traits] }>();

const TRANSPORTS = [
  { value: UNSTATED, name: UNSTATED },
  { value: 'udp', name: 'UDP' },
  { value: 'tcp', name: 'TCP' },
] as const;
const SWITCH = [UNSTATED, 'off', 'on'].map((value) => ({ value, name: value }));

const transport = computed({
  get: () => props.traits.transport ?? UNSTATED,
  set: (value) => {
    emit('change', { transport: value === UNSTATED ? null : value });
  },
});
const blockingWrites = computed({
  get: (): string => {
    const { blockingWrites: isOn = null } = props.traits;
    return isOn === null ? UNSTATED : isOn ? 'on' : 'off';
  },
  set: (value) => {
    emit('change', { blockingWrites: value === UNSTATED ? null : value === 'on' });
  },
});
</script>

<template>
  <template v-if="!without?.has('transport')">
    <UiTip :text="blocked ?? SETTINGS.transport.about" side="left">
      <span>{{ SETTINGS.transport.label }}</span>
    </UiTip>
    <SegmentedField
      v-model="transport"
      :label="SETTINGS.transport.label"
      :options="TRANSPORTS"
      :disabled="Boolean(blocked)"
    />
  </template>
  <template v-if="!without?.has('blockingWrites')">
    <UiTip :text="blocked ?? SETTINGS.blockingWrites.about" side="left">
      <span>{{ SETTINGS.blockingWrites.label }}</span>
    </UiTip>
    <SegmentedField
      v-model="blockingWrites"
      :label="SETTINGS.blockingWrites.label"
      :options="SWITCH"
      :disabled="Boolean(blocked)"
    />
  </template>
</template>

<style scoped>
/* Three choices must fit a column that is meant for a number. */
.segments :deep(.segment) {
  padding-inline: 3px;
}
</style>
