<script setup lang="ts">
import { computed, nextTick, shallowRef, useTemplateRef, watch } from 'vue';
import { majorityOf, nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { partitionInWords } from '../../../shared/cluster/partition';
import { capitalised } from '../../basics/format';
import { colourToken } from '../ui/colours';
import { useLabStore } from '../../state/cluster/labStore';
import { useViewStore } from '../../state/view/viewStore';
import UiDialog from '../ui/UiDialog.vue';
import { groupsOf } from './linkFaults';
import {
  groupsFrom,
  membersOf,
  moved,
  neighbour,
  prospects,
  SIDES,
  sidesOf,
  siteCuts,
  type Side,
  type Sides,
} from './partition';

/** This dialog partitions the cluster. Nodes are moved among three sides by dragging or with the arrow keys. */
const lab = useLabStore();
const view = useViewStore();

const board = useTemplateRef<HTMLDivElement>('board');
const sides = shallowRef<Sides>(new Map());
const dragged = shallowRef<NodeId | null>(null);
const over = shallowRef<Side | null>(null);
const columns = computed(() =>
  SIDES.map((side) => {
    const members = membersOf(sides.value, side);
    return { side, members, prospects: prospects(members, sides.value.size) };
  }),
);
const whole = computed(() => groupsFrom(sides.value).length < 2);
const leaderless = computed(() =>
  columns.value.every(({ members }) => members.length < majorityOf(sides.value.size)),
);
const cuts = computed(() => (view.partitionOpen && lab.running !== null ? siteCuts(lab.running) : []));
const parted = shallowRef(false);

watch(
  () => view.partitionOpen,
  (open) => {
    const cluster = lab.running;
    if (!open || cluster === null) return;
    const groups = groupsOf(cluster.nodes, cluster.links);
    sides.value = sidesOf(groups);
    parted.value = groups.length > 1;
  },
);

function move(node: NodeId, side: Side): void {
  sides.value = moved(sides.value, node, side);
  void nextTick(() => {
    board.value?.querySelector<HTMLButtonElement>(`[data-chip="${node}"]`)?.focus();
  });
}

function drop(side: Side): void {
  if (dragged.value !== null) move(dragged.value, side);
  dragged.value = null;
  over.value = null;
}

function apply(): void {
  view.partitionOpen = false;
  void lab.act({ type: 'partition', groups: groupsFrom(sides.value) });
}
</script>

<template>
  <UiDialog
    v-model:open="view.partitionOpen"
    title="Partition"
    about="Drag nodes to a side, or move them with the arrow keys. Nodes on different sides cannot reach each other."
    wide
  >
    <form @submit.prevent="apply">
      <div v-if="cuts.length > 0" class="sites" role="group" aria-label="Sites to cut off">
        <button
          v-for="{ site, action } in cuts"
          :key="site.name"
          type="button"
          class="button small-button"
          @click="sides = sidesOf(action.groups)"
        >
          Cut off {{ site.name }}
        </button>
      </div>
      <div ref="board" class="board">
        <section
          v-for="column in columns"
          :key="column.side"
          class="side flex-column"
          :class="{ over: over === column.side }"
          :aria-label="`Side ${column.side + 1}`"
          @dragover.prevent="over = column.side"
          @dragleave="over = null"
          @drop.prevent="drop(column.side)"
        >
          <h3>Side {{ column.side + 1 }}</h3>
          <div class="chips">
            <button
              v-for="node in column.members"
              :key="node"
              type="button"
              class="chip"
              draggable="true"
              :data-chip="node"
              :style="{ '--node': colourToken(node) }"
              :aria-label="`Node ${nodeLetter(node)}, side ${column.side + 1}`"
              @dragstart="dragged = node"
              @dragend="dragged = null"
              @keydown.right.prevent="move(node, neighbour(column.side, 1))"
              @keydown.left.prevent="move(node, neighbour(column.side, -1))"
            >
              {{ nodeLetter(node) }}
            </button>
            <span v-if="column.members.length === 0" class="faint small">no nodes</span>
          </div>
          <p class="faint small">{{ column.prospects }}</p>
        </section>
      </div>
      <footer>
        <span class="soft space">{{
          whole ? 'All nodes are on one side.' : capitalised(partitionInWords(groupsFrom(sides)))
        }}</span>
        <span v-if="leaderless" class="warning-text" role="status">No side has a majority.</span>
        <button type="button" class="button" @click="view.partitionOpen = false">Cancel</button>
        <button type="submit" class="button primary" :disabled="whole && !parted">
          {{ whole && parted ? 'Heal' : 'Partition' }}
        </button>
      </footer>
    </form>
  </UiDialog>
</template>

<style scoped>
.sites {
  display: flex;
  flex-wrap: wrap;
  gap: 5px;
  margin-top: 12px;
}

.board {
  display: grid;
  grid-template-columns: repeat(3, 1fr);
  gap: 10px;
  margin: 14px 0;
}

.side {
  gap: 8px;
  min-height: 150px;
  padding: 9px 11px;
  border: 1px dashed var(--line-strong);
  border-radius: var(--radius);
  background: var(--inset);
}

.side.over {
  border-color: var(--accent);
  background: var(--accent-soft);
}

h3 {
  color: var(--text-soft);
  font-weight: 520;
  font-size: var(--size-small);
}

.chips {
  display: flex;
  flex: 1;
  flex-wrap: wrap;
  align-content: flex-start;
  gap: 6px;
}

.chip {
  width: 34px;
  height: 34px;
  border: 2px solid var(--node);
  border-radius: 50%;
  background: var(--surface);
  color: var(--text);
  font-weight: 620;
  cursor: grab;
}

.chip:active {
  cursor: grabbing;
}
</style>
