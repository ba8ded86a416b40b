<script setup lang="ts">
import { computed, ref, useId, useTemplateRef, watch } from 'vue';
import { useLabStore } from '../../state/cluster/labStore';
import PathField from '../../widgets/ui/PathField.vue';
import SegmentedField from '../../widgets/ui/SegmentedField.vue';
import { useMachinesStore } from '../../state/experiments/machinesStore';

/** This component chooses whether sweeps run on this machine or on several machines through a Redis queue. */
const machines = useMachinesStore();
const lab = useLabStore();
const id = useId();

type Where = 'here' | 'machines';
const WHERE: readonly { readonly value: Where; readonly name: string }[] = [
  { value: 'here', name: 'this machine' },
  { value: 'machines', name: 'several machines' },
];
const address = ref('redis://127.0.0.1');
const usesTls = computed(() => address.value.trim().startsWith('rediss:'));
const caFile = computed(() => (usesTls.value ? machines.caFile.trim() : ''));
const connected = computed(() => machines.queue !== null);
/** Whether the user chose "several machines", which reveals the queue address field. */
const asking = ref(false);
const where = computed<Where>(() => (connected.value || asking.value ? 'machines' : 'here'));

watch(
  () => lab.connection.kind,
  (kind) => {
    if (kind === 'connected') void machines.read();
  },
  { immediate: true },
);
watch(
  () => machines.queue,
  (queue) => {
    if (queue !== null) address.value = queue;
  },
  { immediate: true },
);

/** The form section, scrolled into view when its content changes because a small window would hide new messages. */
const section = useTemplateRef<HTMLElement>('section');
watch(
  [where, connected, () => machines.problem],
  () => {
    section.value?.scrollIntoView({ block: 'nearest' });
  },
  { flush: 'post' },
);

function choose(chosen: Where): void {
  asking.value = chosen === 'machines';
  if (chosen === 'here' && connected.value) void machines.use(null);
}

/** Connects to the queue. Also handles Enter, which would otherwise submit the enclosing sweep form. */
function connect(): void {
  void machines.use({ address: address.value.trim(), caFile: caFile.value || undefined });
}
</script>

<template>
  <section ref="section" class="stack" aria-label="Run on">
    <h3 class="soft">Run on</h3>
    <SegmentedField :model-value="where" label="Run on" :options="WHERE" @update:model-value="choose" />
    <template v-if="where === 'machines'">
      <div class="flex-row">
        <label :for="id" class="unseen">Queue address</label>
        <span class="field space" :class="{ wrong: machines.problem !== '' }">
          <input
            :id="id"
            v-model="address"
            type="text"
            maxlength="500"
            autocomplete="off"
            spellcheck="false"
            placeholder="redis://127.0.0.1"
            :aria-invalid="machines.problem !== ''"
            @keydown.enter.prevent="connect"
          />
        </span>
        <button type="button" class="button" :aria-disabled="machines.connecting" @click="connect">
          {{ machines.connecting ? 'Connecting…' : 'Connect' }}
        </button>
      </div>
      <PathField
        v-if="usesTls"
        v-model="machines.caFile"
        label="CA file"
        placeholder="Path of a CA file (optional)"
        @submit="connect"
      />
      <p v-if="machines.problem" class="problem" role="alert">{{ machines.problem }}</p>
      <p v-else-if="connected" class="faint small">
        Sweeps are distributed through this queue. On each worker machine, run:
        <code class="soft">raft-lab worker {{ machines.queue }}{{ caFile && ' --cacert FILE' }}</code>
      </p>
      <p v-else class="faint small">
        A Redis server distributes the work. Until you connect, sweeps run on this machine.
      </p>
    </template>
  </section>
</template>

<style scoped>
h3 {
  font-size: var(--size-body);
}

code {
  overflow-wrap: anywhere;
  user-select: all;
}

.problem {
  color: var(--bad);
  font-size: var(--size-small);
  overflow-wrap: anywhere;
}
</style>
