<script setup lang="ts">
import { computed } from 'vue';
import { asSentence } from '../../../shared/basics/format';
import { serverIds, type NodeId } from '../../../shared/basics/ids';
import type { DelayFile } from '../../../shared/delays/delayFile';
import { LONGEST_DELAY_MS, type Distribution } from '../../../shared/delays/distribution';
import { hasLatencyLink, type LinkedServers } from '../../../shared/delays/places';
import { SETTINGS } from '../../../shared/settings/settings';
import { useToastStore } from '../../state/view/toastStore';
import DistributionField from './DistributionField.vue';
import {
  shownLinks,
  whyJitterIsOff,
  whyJitterIsRefused,
  withJitterOf,
  withShown,
  type Links,
} from './linkEdits';
import NumberField from './NumberField.vue';
import SitesField from './SitesField.vue';

/** The labels and fields of sites, latency and jitter, as six cells of the parent's grid. */
const props = defineProps<{
  servers: LinkedServers;
  /** The nodes' ids, if they are not 1 to the node count. */
  ids?: readonly NodeId[] | undefined;
  /** Whether the sites are on the row of the node count, and the jitter on that of the latency. */
  inline?: boolean;
  /** See `DistributionField`. */
  assumed?: Distribution;
  keepFile?: (file: DelayFile) => void;
}>();
const emit = defineEmits<{ change: [links: Links] }>();

const JITTER =
  'How much each message’s delay varies around the latency, uniformly, on every constant link. A shorter link varies from 0 to twice its length.';

const toasts = useToastStore();
const shown = computed(() => shownLinks(props.servers));
const off = computed(() => whyJitterIsOff(props.servers));
const isLatencyUsed = computed(() => hasLatencyLink(props.servers));
const latencyTip = computed(() => {
  if (!props.servers.places) return SETTINGS.latency.about;
  const unused = isLatencyUsed.value
    ? ''
    : ' No link has this latency now: all have the round trip of their sites.';
  return `One-way delay between two nodes of the same site.${unused}`;
});

function edit(part: Partial<Links>): void {
  const { settings, note } = withShown(props.servers, part);
  emit('change', settings);
  if (note !== null) toasts.done(note);
}

function refusal(jitterMs: number): string | null {
  const why = whyJitterIsRefused(props.servers, jitterMs);
  return why === null ? null : asSentence(why);
}
</script>

<template>
  <SitesField
    :places="shown.places"
    :ids="ids ?? serverIds(servers.nodes)"
    :latency="shown.latency"
    :narrow="inline"
    :keep-file="keepFile"
    @change="edit"
  />
  <DistributionField
    :model-value="shown.latency"
    :label="shown.places === null ? 'Latency, one way' : 'Latency within a site'"
    :shown-label="inline ? 'Latency' : undefined"
    :note="inline ? (shown.places === null ? 'one way' : 'within a site') : undefined"
    one-way
    :narrow="inline"
    :assumed="assumed"
    :keep-file="keepFile"
    :disabled="!isLatencyUsed"
    :tip="latencyTip"
    @update:model-value="edit({ latency: $event })"
  />
  <NumberField
    :model-value="shown.jitterMs"
    :label="inline ? 'jitter' : 'Jitter'"
    sign="±"
    unit="ms"
    :min="0"
    :max="LONGEST_DELAY_MS"
    :step="1"
    :refusal="refusal"
    :disabled="off !== null"
    :tip="off === null ? JITTER : asSentence(off)"
    @update:model-value="emit('change', withJitterOf(servers, $event))"
  />
</template>
