<script setup lang="ts">
import { Info, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { SYSTEMS } from '../../../shared/systems';
import { plural } from '../../basics/format';
import { useLabStore } from '../../state/cluster/labStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useTuningStore } from '../../state/tuning/tuningStore';

/** This component reports a required restart, a lock during measurement, or warnings (most severe first). */
const tuning = useTuningStore();
const measurement = useMeasurementStore();
const lab = useLabStore();

const ICONS = { warning: TriangleAlert, note: Info };

const wanted = computed(() => {
  const { system, settings } = tuning;
  return system === undefined
    ? `${plural(settings.nodes, 'node')}, ${settings.durability}`
    : `${plural(settings.nodes, 'member')} of ${SYSTEMS[system].name}`;
});
</script>

<template>
  <div v-if="tuning.needsRestart" class="foot restart">
    <span>{{ wanted }}: requires a new cluster.</span>
    <button type="button" class="button small-button" :disabled="lab.restarting" @click="tuning.restart()">
      Restart
    </button>
    <button type="button" class="button small-button quiet" @click="tuning.keep()">Keep</button>
  </div>
  <p v-else-if="measurement.running" class="foot remark note">
    <Info :size="14" aria-hidden="true" /><span>Settings are locked while a measurement runs.</span>
  </p>
  <div v-else class="foot" role="status">
    <p v-for="remark in tuning.remarks" :key="remark.text" class="remark" :class="remark.level">
      <component :is="ICONS[remark.level]" :size="14" aria-hidden="true" /><span>{{ remark.text }}</span>
    </p>
  </div>
</template>

<style scoped>
.foot:empty {
  display: contents;
}

.restart {
  display: flex;
  align-items: center;
  gap: 6px;
  font-size: 11.5px;
}

.restart span {
  flex: 1;
  color: var(--warn);
}

.remark {
  display: flex;
  gap: 7px;
  font-size: 11.5px;
  line-height: 1.35;
}

.remark + .remark {
  margin-top: 3px;
}

.remark svg {
  flex: none;
  margin-top: 1px;
}

.warning {
  color: var(--warn);
}

.note {
  color: var(--text-soft);
}
</style>
