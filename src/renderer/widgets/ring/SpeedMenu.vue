<script setup lang="ts">
import { ChevronDown } from '@lucide/vue';
import { computed } from 'vue';
import { SLOW_MOTIONS } from '../../../shared/cluster/slowMotion';
import { useActions } from '../../actions/useActions';
import { useLabStore } from '../../state/cluster/labStore';
import ActionItem from '../ui/ActionItem.vue';
import MenuChoices from '../ui/MenuChoices.vue';
import UiMenu from '../ui/UiMenu.vue';

const lab = useLabStore();
const actions = useActions();

const nameOf = (times: number | undefined) => (times === undefined ? 'Full speed' : `${times} × slower`);
const speeds = computed(() =>
  [undefined, ...SLOW_MOTIONS]
    .map(nameOf)
    .map((name) => ({ value: name, name, blocked: actions.slowMotion.blocked() })),
);
/** Selected speed option. If long timeouts limit the slowdown factor, it is rounded up to the next option. */
const speed = computed({
  get: () => {
    const slowdown = lab.running?.slowdown ?? 1;
    return nameOf(SLOW_MOTIONS.find((times) => slowdown > 1 && times >= slowdown));
  },
  set: (name) =>
    void lab.act({ type: 'slowMotion', times: SLOW_MOTIONS.find((times) => nameOf(times) === name) ?? null }),
});
</script>

<template>
  <UiMenu width="300px">
    <template #trigger>
      <button type="button" class="button quiet small-button speed">
        {{ speed }} <ChevronDown :size="13" aria-hidden="true" />
      </button>
    </template>
    <MenuChoices v-model="speed" label="Cluster speed" :options="speeds" />
    <ActionItem :action="actions.replayElection" />
    <ActionItem v-if="lab.scenario === null" :action="actions.toggleLegend" />
  </UiMenu>
</template>

<style scoped>
/* All speeds take the same width, so that the buttons beside this one keep their places. */
.speed {
  flex: none;
  justify-content: flex-end;
  width: 8.2em;
  padding-inline: 0 4px;
}
</style>
