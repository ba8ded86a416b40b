<script setup lang="ts">
import { CornerDownLeft, History } from '@lucide/vue';
import { computed, useId, useTemplateRef } from 'vue';
import { nodeLetter } from '../../../shared/basics/ids';
import { useLabStore } from '../../state/cluster/labStore';
import SelectField from '../ui/SelectField.vue';
import PopoverButton from '../ui/PopoverButton.vue';
import UiTip from '../ui/UiTip.vue';
import ClientAnswer from './ClientAnswer.vue';
import { useClientStore, type OperationType } from '../../state/logs/clientStore';
import { commandInWords } from '../../../shared/cluster/commandWords';
import { useFocus } from './useFocus';

const lab = useLabStore();
const client = useClientStore();
const id = useId();
const keyField = useTemplateRef<HTMLInputElement>('keyField');
useFocus('client', keyField);

const TYPES: readonly { value: OperationType; name: string }[] = [
  { value: 'set', name: 'set' },
  { value: 'get', name: 'get' },
  { value: 'delete', name: 'delete' },
];
const LEADER = 'leader';
const ways = computed(() => [
  { value: LEADER, name: 'leader' },
  ...(lab.cluster?.nodes ?? []).map((node) => ({ value: String(node.id), name: nodeLetter(node.id) })),
]);
const through = computed({
  get: () => (client.draft.through === null ? LEADER : String(client.draft.through)),
  set: (way) => (client.draft.through = way === LEADER ? null : Number(way)),
});
const last = computed(() => client.sent[0]);

/** Steps through the command history from a text input. In a dropdown, the arrow keys keep selecting options. */
function recall(event: KeyboardEvent, direction: 1 | -1): void {
  if (!(event.target instanceof HTMLInputElement)) return;
  event.preventDefault();
  client.recall(direction);
}
</script>

<template>
  <div class="client flex-row">
    <form
      class="flex-row"
      aria-label="Client"
      @submit.prevent="client.send()"
      @keydown.up="recall($event, 1)"
      @keydown.down="recall($event, -1)"
    >
      <SelectField v-model="client.draft.type" class="type" label="Command" hide-label :options="TYPES" />
      <label class="unseen" :for="`${id}-key`">Key</label>
      <span class="field key">
        <input
          :id="`${id}-key`"
          ref="keyField"
          v-model="client.draft.key"
          maxlength="200"
          autocomplete="off"
          spellcheck="false"
          placeholder="key"
        />
      </span>
      <template v-if="client.draft.type === 'set'">
        <label :for="`${id}-value`">to<span class="unseen"> the value</span></label>
        <span class="field value">
          <input
            :id="`${id}-value`"
            v-model="client.draft.value"
            maxlength="2000"
            autocomplete="off"
            spellcheck="false"
            placeholder="value"
          />
        </span>
      </template>
      <SelectField v-model="through" class="through" label="via" :options="ways" />
      <UiTip :text="client.problem ?? 'Enter sends. The Up arrow recalls earlier commands.'">
        <button type="submit" class="button small-button" :aria-disabled="client.problem !== null">
          Send<CornerDownLeft :size="12" aria-hidden="true" />
        </button>
      </UiTip>
    </form>
    <div class="answer" role="status">
      <ClientAnswer v-if="last" :sent="last" />
    </div>
    <PopoverButton
      label="Earlier commands"
      :icon="History"
      tip="Command history"
      side="top"
      :disabled="!last"
    >
      <div class="history">
        <h2>Sent</h2>
        <ol>
          <li v-for="one in client.sent" :key="one.number">
            <span class="command selectable">{{ commandInWords(one.command.operation) }}</span>
            <ClientAnswer :sent="one" />
          </li>
        </ol>
      </div>
    </PopoverButton>
  </div>
</template>

<style scoped>
.client {
  gap: 10px;
  min-height: 28px;
}

form {
  flex: none;
  gap: 6px;
}

form :deep(.field) {
  height: 26px;
}

.type :deep(.field) {
  width: 68px;
}

.through :deep(.field) {
  width: 78px;
}

.key {
  width: 64px;
}

.value {
  width: 72px;
}

.answer {
  flex: 1;
  min-width: 0;
}

@container logs (width < 720px) {
  .client {
    flex-wrap: wrap;
    justify-content: space-between;
    row-gap: 2px;
  }

  .answer {
    flex-basis: 100%;
    order: 1;
    min-height: 22px;
  }
}

.history {
  width: min(560px, calc(100vw - 40px));
  max-height: min(360px, var(--reka-popover-content-available-height, 80vh));
  padding: 9px 12px 10px;
  overflow-y: auto;
}

.history li {
  padding: 5px 0;
  border-top: 1px solid var(--line);
}

.history h2 {
  padding-bottom: 4px;
}

.history .command {
  font-weight: 560;
  overflow-wrap: anywhere;
}
</style>
