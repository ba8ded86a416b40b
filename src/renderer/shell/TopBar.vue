<script setup lang="ts">
import { computed } from 'vue';
import { SYSTEMS } from '../../shared/systems';
import { useActions } from '../actions/useActions';
import { useLabStore } from '../state/cluster/labStore';
import { useMeasurementStore } from '../state/measurement/measurementStore';
import { useSubjectStore } from '../state/subject/subjectStore';
import { useViewStore } from '../state/view/viewStore';
import ExportControl from '../widgets/measurement/ExportControl.vue';
import MeasurementControl from '../widgets/measurement/MeasurementControl.vue';
import MeasurementProgress from '../widgets/measurement/MeasurementProgress.vue';
import ActionButton from '../widgets/ui/ActionButton.vue';
import SlowMotionBadge from './SlowMotionBadge.vue';
import FaultsMenu from './FaultsMenu.vue';
import LeaderChip from './LeaderChip.vue';
import { SCREENS } from './screens';

const lab = useLabStore();
const view = useViewStore();
const measurement = useMeasurementStore();
const subject = useSubjectStore();
const actions = useActions();

const inLesson = computed(() => view.screen === 'learn' && lab.scenario !== null);
const showsCluster = computed(() => view.screen === 'live' || inLesson.value);

const NUMBERS = ['No', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven', 'Eight', 'Nine', 'Ten'];
const title = computed(() => {
  const n = lab.cluster?.nodes.length;
  if (n === undefined) return 'Raft Lab';
  const system = lab.cluster?.system;
  const [one, many] = system === undefined ? ['node', 'nodes'] : ['member', 'members'];
  const whose = system === undefined ? '' : ` of ${SYSTEMS[system].name}`;
  return `${NUMBERS[n] ?? n} ${n === 1 ? one : many}${whose}`;
});
const about = computed(() => {
  const nodes = lab.cluster?.nodes;
  if (nodes === undefined) return '';
  if (lab.following) return 'one of the measured clusters';
  const alive = nodes.filter((node) => node.pid !== null).length;
  const udp = lab.cluster?.settings.transport === 'tcp' ? 'UDP, as TCP' : 'UDP';
  const protocol = lab.cluster?.system === undefined ? udp : 'TCP';
  return `${alive} ${alive === 1 ? 'process' : 'processes'} on loopback ${protocol}`;
});
</script>

<template>
  <header v-if="!showsCluster" class="top flex-row">
    <h1 class="truncate">{{ SCREENS[view.screen].name }}</h1>
    <span class="space"></span>
    <ExportControl v-if="subject.onScreen.type !== 'none'" />
    <template v-if="measurement.running">
      <MeasurementProgress class="progress" />
      <MeasurementControl />
    </template>
  </header>
  <header v-else class="top flex-row">
    <div class="state flex-row">
      <h1 class="truncate">{{ title }}</h1>
      <span class="about truncate faint">{{ about }}</span>
      <LeaderChip v-if="lab.cluster !== null" :cluster="lab.cluster" />
      <span v-if="lab.viewPaused" class="held pill tint-accent">view paused</span>
      <SlowMotionBadge />
    </div>
    <FaultsMenu />
    <ActionButton :action="actions.crashLeader" bare />
    <template v-if="!inLesson">
      <ExportControl />
      <MeasurementControl />
    </template>
  </header>
</template>

<style scoped>
.top {
  grid-area: top;
  contain: strict;
  min-width: 0;
  padding: 0 12px 0 14px;
  border-bottom: 1px solid var(--line);
  background: var(--surface);
}

/* The state takes whatever width the buttons leave, so that it never moves them. */
.state {
  flex: 1;
  min-width: 0;
  height: 100%;
  overflow: hidden;
}

.progress {
  width: 170px;
}

h1 {
  font-weight: 660;
  letter-spacing: -0.012em;
}

.about {
  flex-shrink: 1000;
  margin-right: 4px;
}

/* In a narrow window, hide the subtitle and the "view paused" chip. The bar below the ring also shows the pause. */
@media (max-width: 1120px) {
  .about,
  .held {
    display: none;
  }
}
</style>
