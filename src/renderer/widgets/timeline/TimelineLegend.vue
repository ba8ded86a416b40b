<script setup lang="ts">
defineProps<{
  of: 'trial' | 'election';
  /** Whether the timeline was read from logs. It then has no messages, so the legend omits their symbols. */
  isLogged?: boolean;
  withKeys?: boolean;
}>();
</script>

<template>
  <ul class="legend wrap-row small faint" aria-label="Legend">
    <li>
      <svg viewBox="0 0 22 12"><rect class="bar" x="1" y="2" width="20" height="8" rx="2" /></svg>leader
    </li>
    <li>
      <svg viewBox="0 0 22 12"><rect class="outline" x="1" y="2" width="20" height="8" rx="2" /></svg
      >candidate
    </li>
    <li>
      <svg viewBox="0 0 22 12"><rect class="pale" x="1" y="2" width="20" height="8" rx="2" /></svg>follower
    </li>
    <li>
      <svg viewBox="0 0 22 12"><line class="dead" x1="1" x2="21" y1="6" y2="6" /></svg>down
    </li>
    <li>
      <svg viewBox="0 0 22 12"><line class="timeout" x1="11" x2="11" y1="0" y2="12" /></svg>timeout
    </li>
    <li v-if="isLogged">
      <svg viewBox="0 0 22 12"><path class="cross fault" d="M7.5 2.5l7 7m0-7l-7 7" /></svg>logged event
    </li>
    <template v-else>
      <li>
        <svg viewBox="0 0 22 12"><path class="solid" d="M11 1l5 5l-5 5l-5-5z" /></svg>vote request
      </li>
      <li>
        <svg viewBox="0 0 22 12"><path class="hollow" d="M11 1l5 5l-5 5l-5-5z" /></svg>granted
      </li>
      <li>
        <svg viewBox="0 0 22 12"><path class="cross" d="M7.5 2.5l7 7m0-7l-7 7" /></svg>refused or lost
      </li>
      <li>
        <svg viewBox="0 0 22 12">
          <line class="thin" x1="1" x2="18" y1="6" y2="6" />
          <circle cx="18" cy="6" r="2.4" /></svg
        >heartbeat, reply
      </li>
      <li>
        <svg viewBox="0 0 22 12">
          <line class="thick" x1="1" x2="13" y1="6" y2="6" />
          <rect class="hollow" x="13" y="2" width="8" height="8" /></svg
        >snapshot
      </li>
    </template>
    <li class="keys">
      <template v-if="withKeys"
        ><kbd>←</kbd><kbd>→</kbd> move <kbd>+</kbd><kbd>−</kbd> zoom <kbd>0</kbd> all <kbd>F</kbd> failed term
        <kbd>PgUp</kbd><kbd>PgDn</kbd> {{ of }}s · </template
      >ms from the {{ of === 'trial' ? 'crash' : isLogged ? 'win' : 'loss of the leader' }}
    </li>
  </ul>
</template>

<style scoped>
.legend {
  gap: 2px 14px;
}

li {
  display: flex;
  align-items: center;
  gap: 5px;
}

.keys {
  margin-left: auto;
}

svg {
  width: 22px;
  height: 12px;
}

.bar,
.solid,
circle {
  fill: var(--text-soft);
}

.pale {
  fill: var(--line-strong);
}

.outline,
.hollow,
.cross {
  fill: none;
  stroke: var(--text-soft);
  stroke-width: 1.6;
}

.fault {
  stroke: var(--bad);
}

.dead {
  stroke: var(--text-soft);
  stroke-width: 1.5;
  stroke-dasharray: 1 4;
}

.timeout {
  stroke: var(--text);
  stroke-width: 1.6;
}

.thin {
  stroke: var(--text-faint);
}

.thick {
  stroke: var(--text-soft);
  stroke-width: 2;
}
</style>
