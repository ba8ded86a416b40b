<script setup lang="ts">
import type { NodeId } from '../../../shared/basics/ids';
import type { LinkLine } from './linkLines';

/** Draws the links between nodes: solid if healthy, dotted if cut, dashed if their conditions are overridden. */
defineProps<{ lines: readonly LinkLine[]; leader: NodeId | null; crowded: boolean }>();
const emit = defineEmits<{ open: [a: NodeId, b: NodeId] }>();

const middle = (from: number, to: number): number => (from + to) / 2;
</script>

<template>
  <g class="links" :class="{ crowded }">
    <g
      v-for="line in lines"
      :key="`${line.a}-${line.b}`"
      class="link"
      :class="[line.state, { own: line.conditions !== null, led: line.a === leader || line.b === leader }]"
    >
      <line
        class="hit"
        :x1="line.x1"
        :y1="line.y1"
        :x2="line.x2"
        :y2="line.y2"
        :data-link="`${line.a}-${line.b}`"
        @click="emit('open', line.a, line.b)"
        @contextmenu.prevent="emit('open', line.a, line.b)"
      />
      <template v-if="line.state === 'cutAtoB' || line.state === 'cutBtoA'">
        <!-- For a one-way cut, the half at the blocked sender is dotted and the other half is solid. -->
        <line
          class="drawn broken"
          :x1="line.state === 'cutAtoB' ? line.x1 : line.x2"
          :y1="line.state === 'cutAtoB' ? line.y1 : line.y2"
          :x2="middle(line.x1, line.x2)"
          :y2="middle(line.y1, line.y2)"
        />
        <line
          class="drawn"
          :x1="line.state === 'cutAtoB' ? line.x2 : line.x1"
          :y1="line.state === 'cutAtoB' ? line.y2 : line.y1"
          :x2="middle(line.x1, line.x2)"
          :y2="middle(line.y1, line.y2)"
        />
      </template>
      <line v-else class="drawn" :x1="line.x1" :y1="line.y1" :x2="line.x2" :y2="line.y2" />
    </g>
  </g>
</template>

<style scoped>
.hit {
  stroke: transparent;
  stroke-width: 14;
  cursor: pointer;
  pointer-events: stroke;
}

.crowded .hit {
  stroke-width: 6;
}

.drawn {
  stroke: var(--line-strong);
  stroke-width: 1;
  pointer-events: none;
  transition: stroke var(--quick);
}

/* No transition for hundreds of lines: a theme switch takes 0.65 s instead of 0.8 s (25 nodes, without a GPU). */
.crowded .drawn {
  stroke-opacity: 0.4;
  transition: none;
}

.led .drawn {
  stroke: var(--control-line);
  stroke-opacity: 0.75;
}

.cut .drawn,
.drawn.broken {
  stroke: var(--warn);
  stroke-width: 1.75;
  stroke-dasharray: 1.5 6;
  stroke-linecap: round;
  stroke-opacity: 1;
}

.own .drawn {
  stroke: var(--accent);
  stroke-width: 1.5;
  stroke-dasharray: 7 4;
  stroke-opacity: 1;
}

.link:hover .drawn {
  stroke: var(--accent);
  stroke-width: 2;
  stroke-opacity: 1;
}
</style>
