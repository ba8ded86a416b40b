<script setup lang="ts">
import { ChevronDown } from '@lucide/vue';
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui';
import { keyCap } from '../actions/action';
import { useActions } from '../actions/useActions';

/** Everything that can be done to the cluster as a whole, with what it does. */
const faults = Object.values(useActions()).filter((action) => action.group === 'Faults');
</script>

<template>
  <DropdownMenuRoot>
    <DropdownMenuTrigger class="button"
      >Faults <ChevronDown :size="14" aria-hidden="true"
    /></DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent class="floating menu faults" align="end" :side-offset="5" :collision-padding="8">
        <DropdownMenuItem
          v-for="action in faults"
          :key="action.id"
          class="menu-item fault"
          :disabled="action.blocked() !== null"
          @select="action.run()"
        >
          <component :is="action.icon" :size="15" :stroke-width="1.9" aria-hidden="true" />
          <span class="grow">
            {{ action.title }}
            <span class="about">{{ action.blocked() ?? action.about }}</span>
          </span>
          <kbd v-if="action.keys[0]">{{ keyCap(action.keys[0]) }}</kbd>
        </DropdownMenuItem>
        <p class="menu-label">For a single node or link, click it in the ring.</p>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>

<style scoped>
.faults {
  width: 320px;
}

.fault {
  align-items: flex-start;
}

.fault > svg {
  margin-top: 1px;
}

.about {
  display: block;
  color: var(--text-faint);
  font-size: 11px;
  line-height: 1.35;
}
</style>
