<script setup lang="ts">
/** The hatching of what misses a goal, one pattern a goal: `#advice-` and its name. */
</script>

<template>
  <defs>
    <pattern id="advice-p99DowntimeMs" width="5" height="5" patternUnits="userSpaceOnUse">
      <path d="M2.5 0v5" class="hatch downtime" />
    </pattern>
    <pattern
      id="advice-spuriousPerDay"
      width="5"
      height="5"
      patternUnits="userSpaceOnUse"
      patternTransform="rotate(45)"
    >
      <path d="M2.5 0v5" class="hatch spurious" />
    </pattern>
    <pattern id="advice-splitVotes" width="5" height="5" patternUnits="userSpaceOnUse">
      <path d="M0 2.5h5" class="hatch split" />
    </pattern>
    <pattern id="advice-heartbeatsPerSecond" width="6" height="6" patternUnits="userSpaceOnUse">
      <circle cx="3" cy="3" r="1" class="dots" />
    </pattern>
  </defs>
</template>

<style scoped>
.hatch {
  opacity: 0.6;
  stroke-width: 1;
  fill: none;
}

.downtime {
  stroke: var(--node-5);
}

.spurious {
  stroke: var(--node-4);
}

.split {
  stroke: var(--node-1);
}

.dots {
  fill: var(--text-faint);
}
</style>
