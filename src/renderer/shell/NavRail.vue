<script setup lang="ts">
import { CircleHelp } from '@lucide/vue';
import { computed } from 'vue';
import { useActions } from '../actions/useActions';
import ActionItem from '../widgets/ui/ActionItem.vue';
import MenuChoices from '../widgets/ui/MenuChoices.vue';
import UiMenu from '../widgets/ui/UiMenu.vue';
import { SCREENS } from './screens';
import { useLabStore } from '../state/cluster/labStore';
import { SCREEN_NAMES, THEMES, useViewStore } from '../state/view/viewStore';

const view = useViewStore();
const actions = useActions();

const IN_RAIL = SCREEN_NAMES.filter((screen) => SCREENS[screen].partOf === undefined);
const themes = THEMES.map((value) => ({ value, name: value }));
const lab = useLabStore();
const hasGtkMenus = computed(() => window.raftLab !== undefined && lab.hello?.platform === 'linux');
</script>

<template>
  <nav class="rail flex-column" aria-label="Screens">
    <svg class="mark" viewBox="0 0 32 32" role="img" aria-label="Raft Lab">
      <path d="M16 8.5 8.2 21.5h15.6Z" />
      <circle class="lead" cx="16" cy="8.5" r="4.2" />
      <circle cx="8.2" cy="21.5" r="3.3" />
      <circle cx="23.8" cy="21.5" r="3.3" />
    </svg>
    <button
      v-for="screen in IN_RAIL"
      :key="screen"
      type="button"
      class="item"
      :aria-current="(SCREENS[view.screen].partOf ?? view.screen) === screen ? 'page' : undefined"
      @click="view.screen = screen"
    >
      <component :is="SCREENS[screen].icon" :size="18" :stroke-width="1.8" aria-hidden="true" />{{
        SCREENS[screen].name
      }}
    </button>
    <span class="space"></span>
    <UiMenu side="right" width="280px">
      <template #trigger>
        <button type="button" class="item">
          <CircleHelp :size="17" :stroke-width="1.8" aria-hidden="true" />Help
        </button>
      </template>
      <ActionItem :action="actions.showManual" />
      <ActionItem :action="actions.showKeys" />
      <ActionItem :action="actions.commandPalette" />
      <MenuChoices v-model="view.theme" label="Theme" :options="themes" />
      <p v-if="hasGtkMenus" class="menu-label">The menu bar follows at the next start.</p>
    </UiMenu>
  </nav>
</template>

<style scoped>
.rail {
  grid-area: rail;
  gap: 4px;
  padding: 9px 1px 8px;
  border-right: 1px solid var(--line);
  background: var(--surface);
}

.mark {
  align-self: center;
  width: 34px;
  height: 34px;
  margin-bottom: 10px;
  border-radius: 9px;
  background: var(--accent);
}

.mark path {
  fill: none;
  stroke: var(--on-accent);
  stroke-width: 1.5;
  opacity: 0.5;
}

.mark circle {
  fill: var(--accent);
  stroke: var(--on-accent);
  stroke-width: 1.8;
}

.mark .lead {
  fill: var(--on-accent);
}

.item {
  display: grid;
  justify-items: center;
  gap: 2px;
  padding: 7px 0 6px;
  border-radius: 8px;
  color: var(--text-faint);
  font-size: var(--size-small);
  /* "Experiments" fits the rail only with tight spacing. */
  letter-spacing: -0.04em;
  transition: background var(--quick);
}

.item:hover {
  background: var(--inset);
  color: var(--text);
}

.item[aria-current] {
  background: var(--accent-soft);
  color: var(--accent);
}

@media (forced-colors: active) {
  .item[aria-current] {
    forced-color-adjust: none;
    background: Highlight;
    color: HighlightText;
  }
}
</style>
