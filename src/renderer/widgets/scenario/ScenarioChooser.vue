<script setup lang="ts">
import { FolderOpen, TriangleAlert, X } from '@lucide/vue';
import { computed, useTemplateRef } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import { textOfFile } from '../../../shared/basics/decodeText';
import UiTip from '../ui/UiTip.vue';
import { useScenarioStore } from '../../state/scenario/scenarioStore';

/** All scenarios that can be played: shipped ones, people's own, and any file. */
const scenarios = useScenarioStore();
const input = useTemplateRef<HTMLInputElement>('input');

const groups = computed(() => {
  const all = scenarios.list?.scenarios ?? [];
  return [
    { title: null, scenarios: all.filter(({ own }) => !own) },
    { title: 'Your own', scenarios: all.filter(({ own }) => own) },
  ].filter((group) => group.scenarios.length > 0);
});

async function openFile(): Promise<void> {
  const file = input.value?.files?.[0];
  if (file === undefined) return;
  try {
    await scenarios.open({ fileName: file.name, text: await textOfFile(file, 'scenario', file.name) });
  } catch (error) {
    scenarios.problem = messageOf(error);
  }
  if (input.value !== null) input.value.value = '';
}
</script>

<template>
  <header>
    <h2>Scenarios</h2>
    <span class="space"></span>
    <UiTip text="Plays a file of your own (YAML or JSON); docs/scenarios.md says how to write one.">
      <button type="button" class="button small-button" :disabled="scenarios.opening" @click="input?.click()">
        <FolderOpen :size="13" aria-hidden="true" />Open file
      </button>
    </UiTip>
    <button
      type="button"
      class="button quiet icon-only"
      aria-label="Back to the settings"
      @click="scenarios.choosing = false"
    >
      <X :size="14" aria-hidden="true" />
    </button>
  </header>
  <input
    ref="input"
    class="unseen"
    type="file"
    tabindex="-1"
    aria-label="A scenario’s file"
    accept=".yaml,.yml,.json"
    @change="openFile"
  />
  <pre v-if="scenarios.problem !== null" class="problem selectable" role="alert">{{ scenarios.problem }}</pre>
  <div class="list">
    <p v-if="scenarios.list === null && scenarios.problem === null" class="soft note" role="status">
      Reading the scenarios…
    </p>
    <p v-else-if="groups.length === 0" class="soft note">There are none here: open a file of your own.</p>
    <template v-for="group in groups" :key="group.title ?? ''">
      <h3 v-if="group.title !== null" class="faint">{{ group.title }}</h3>
      <ul :aria-label="group.title ?? 'Shipped'">
        <li v-for="{ id, name, about, steps, problem } in group.scenarios" :key="id">
          <button
            type="button"
            class="scenario"
            :disabled="scenarios.opening"
            @click="scenarios.open({ id })"
          >
            <span class="name">{{ name }}</span>
            <span v-if="problem === null" class="faint count">{{ steps }} steps</span>
            <span v-else class="wrong"><TriangleAlert :size="12" aria-hidden="true" /> has a mistake</span>
            <span class="about">{{ problem ?? about }}</span>
          </button>
        </li>
      </ul>
    </template>
    <p v-if="scenarios.list !== null" class="faint small note selectable">
      Files in {{ scenarios.list.ownFolder }} are listed here, too.
    </p>
  </div>
</template>

<style scoped>
header {
  display: flex;
  align-items: center;
  gap: 6px;
  padding: 10px 8px 8px 14px;
}

.space {
  flex: 1;
}

.problem {
  flex: none;
  max-height: 40%;
  margin: 0 14px 8px;
  overflow: auto;
  color: var(--bad);
  font-family: inherit;
  font-size: var(--size-small);
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}

.list {
  flex: 1;
  min-height: 0;
  padding: 0 6px 8px;
  overflow-y: auto;
}

h3,
.note {
  padding: 6px 8px;
}

h3 {
  font-size: var(--size-small);
}

.note {
  overflow-wrap: anywhere;
}

.scenario {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: 1px 8px;
  width: 100%;
  padding: 6px 8px;
  border: 0;
  border-radius: 6px;
  background: none;
  text-align: left;
  cursor: pointer;
}

.scenario:hover:not(:disabled) {
  background: var(--inset);
}

.scenario:disabled {
  cursor: progress;
}

.name {
  font-weight: 560;
}

.count,
.wrong {
  font-size: var(--size-small);
  white-space: nowrap;
}

.wrong {
  color: var(--warn);
}

.wrong svg {
  vertical-align: -2px;
}

.about {
  grid-column: 1 / -1;
  color: var(--text-soft);
  font-size: var(--size-small);
  line-height: 1.35;
  overflow-wrap: anywhere;
}
</style>
