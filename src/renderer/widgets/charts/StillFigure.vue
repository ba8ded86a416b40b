<script setup lang="ts">
import { useTemplateRef, watchEffect } from 'vue';
import { inBothThemes } from '../../../shared/figures/look';
import { useSize, type Size } from '../ui/useSize';

/** A figure that does not move, the same as saved and printed, in the size of its place. */
const props = defineProps<{
  /** SVG. */
  figure: (size: Size) => string;
}>();

const frame = useTemplateRef<HTMLElement>('frame');
const size = useSize(frame);

watchEffect(() => {
  if (frame.value === null || size.value.width === 0) return;
  const svg = inBothThemes(props.figure(size.value));
  frame.value.replaceChildren(new DOMParser().parseFromString(svg, 'image/svg+xml').documentElement);
});
</script>

<template>
  <div ref="frame" class="figure"></div>
</template>

<style scoped>
.figure {
  position: absolute;
  inset: 0;
}

/* With many names in its key a figure is taller than asked for. */
.figure :deep(> svg) {
  display: block;
  max-width: 100%;
  max-height: 100%;
  margin: auto;
  font-family: var(--font);
}
</style>
