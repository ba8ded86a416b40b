<script setup lang="ts">
import { ChevronRight, Info, Link2Off } from '@lucide/vue';
import {
  DropdownMenuContent,
  DropdownMenuLabel,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuSeparator,
  DropdownMenuSub,
  DropdownMenuSubContent,
  DropdownMenuSubTrigger,
} from 'reka-ui';
import { computed } from 'vue';
import type { ClusterSnapshot } from '../../../shared/cluster/clusterSnapshot';
import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import MenuItem from '../ui/MenuItem.vue';
import { linkMenu, nodeLinksMenu, nodeMenu, type MenuChoice, type MenuSubject } from './ringMenu';

/** Menu of a node or link. It opens beside `ring`, so that the cluster stays visible. */
const props = defineProps<{
  subject: MenuSubject | null;
  ring: HTMLElement | null;
  cluster: ClusterSnapshot;
  pauseUnavailable: string | null;
  blocked: string | null;
}>();
const emit = defineEmits<{ choose: [choice: MenuChoice]; inspect: [node: NodeId]; close: [] }>();

const title = computed(() => {
  const subject = props.subject;
  if (subject === null) return '';
  return subject.kind === 'node'
    ? `Node ${nodeLetter(subject.node)}`
    : `Link ${nodeLetter(subject.a)} – ${nodeLetter(subject.b)}`;
});
const items = computed(() => {
  const subject = props.subject;
  if (subject === null) return [];
  return subject.kind === 'node'
    ? nodeMenu(props.cluster, subject.node, props.pauseUnavailable)
    : linkMenu(props.cluster, subject.a, subject.b);
});
const links = computed(() =>
  props.subject?.kind === 'node' ? nodeLinksMenu(props.cluster, props.subject.node) : [],
);
</script>

<template>
  <DropdownMenuRoot :open="subject !== null" @update:open="(open) => !open && emit('close')">
    <DropdownMenuPortal>
      <DropdownMenuContent
        v-if="ring"
        class="floating menu"
        :reference="ring"
        side="left"
        :side-offset="4"
        :collision-padding="8"
        :aria-label="title"
        @close-auto-focus.prevent
      >
        <DropdownMenuLabel class="menu-label">{{ title }}</DropdownMenuLabel>
        <DropdownMenuLabel v-if="blocked" class="menu-label why">{{ blocked }}</DropdownMenuLabel>
        <template v-for="item in items" :key="item.title">
          <DropdownMenuSeparator v-if="item.apart" class="menu-line" />
          <MenuItem
            :icon="item.icon"
            :class="{ danger: item.danger && !(blocked ?? item.blocked) }"
            :disabled="(blocked ?? item.blocked) !== null"
            @select="emit('choose', item.choice)"
          >
            <span class="grow">{{ item.title }}</span>
            <span class="faint small">{{ item.blocked ?? item.hint }}</span>
          </MenuItem>
        </template>
        <DropdownMenuSub v-if="links.length > 0">
          <DropdownMenuSubTrigger class="menu-item" :disabled="blocked !== null">
            <Link2Off :size="15" :stroke-width="1.9" aria-hidden="true" />
            <span class="grow">Links</span>
            <ChevronRight :size="14" aria-hidden="true" />
          </DropdownMenuSubTrigger>
          <DropdownMenuPortal>
            <DropdownMenuSubContent class="floating menu" :side-offset="4" :collision-padding="8">
              <MenuItem
                v-for="link in links"
                :key="link.title"
                :icon="link.icon"
                @select="emit('choose', link.choice)"
              >
                <span class="grow">{{ link.title }}</span>
              </MenuItem>
            </DropdownMenuSubContent>
          </DropdownMenuPortal>
        </DropdownMenuSub>
        <MenuItem v-if="subject?.kind === 'node'" :icon="Info" @select="emit('inspect', subject.node)">
          <span class="grow">Show details</span>
        </MenuItem>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>

<style scoped>
.why {
  color: var(--warn);
  max-width: 240px;
}
</style>
