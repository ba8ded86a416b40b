<script setup lang="ts">
import { ChevronDown, MapPinOff } from '@lucide/vue';
import { DropdownMenuSeparator } from 'reka-ui';
import { computed } from 'vue';
import { useActions } from '../../actions/useActions';
import { useLabStore } from '../../state/cluster/labStore';
import ActionItem from '../ui/ActionItem.vue';
import MenuItem from '../ui/MenuItem.vue';
import UiMenu from '../ui/UiMenu.vue';
import { siteCuts } from './partition';

/** Menu that cuts off a site or the leader, or opens the dialog for choosing the sides. */
const lab = useLabStore();
const actions = useActions();

const cuts = computed(() => (lab.running === null ? [] : siteCuts(lab.running)));
</script>

<template>
  <UiMenu align="start" width="300px">
    <template #trigger>
      <button type="button" class="button small-button">
        <component :is="actions.partitionLeader.icon" :size="13" :stroke-width="1.9" aria-hidden="true" />
        Partition <ChevronDown :size="13" aria-hidden="true" />
      </button>
    </template>
    <MenuItem
      v-for="cut in cuts"
      :key="cut.site.name"
      :icon="MapPinOff"
      :disabled="actions.partition.blocked() !== null"
      @select="lab.act(cut.action)"
    >
      <span class="grow name">
        Cut off {{ cut.site.name }}
        <span class="menu-about" :class="{ 'warning-text': !cut.leavesMajority }">{{
          actions.partition.blocked() ?? cut.about
        }}</span>
      </span>
    </MenuItem>
    <DropdownMenuSeparator v-if="cuts.length > 0" class="menu-line" />
    <ActionItem :action="actions.partitionLeader" />
    <ActionItem :action="actions.partition" />
  </UiMenu>
</template>

<style scoped>
.name {
  overflow-wrap: anywhere;
}
</style>
