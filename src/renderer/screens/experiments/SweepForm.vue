<script setup lang="ts">
import { Plus, Radio } from '@lucide/vue';
import { computed, useId } from 'vue';
import { mostPerSecond } from '../../../shared/cluster/load';
import { crowdedRemark } from '../../../shared/experiment/concurrency';
import { KIND_TRAITS } from '../../../shared/experiment/experimentKinds';
import { mostClientLoad, takesPingLosses } from '../../../shared/sweep/grid';
import { MAX_AXES } from '../../../shared/sweep/sweep';
import { perform } from '../../actions/action';
import { useActions } from '../../actions/useActions';
import { useLabStore } from '../../state/cluster/labStore';
import FollowLive from '../../widgets/ui/FollowLive.vue';
import SegmentedField from '../../widgets/ui/SegmentedField.vue';
import ResetButton from '../../widgets/ui/ResetButton.vue';
import UiButton from '../../widgets/ui/UiButton.vue';
import AxisFields from './AxisFields.vue';
import BaseFields from './BaseFields.vue';
import { drawsSeed, kindsIn, variedBy } from '../../state/experiments/draft';
import { canBeFast, freeParameters, withSystem } from '../../state/experiments/draftEdits';
import { useDraftStore } from '../../state/experiments/draftStore';
import ParameterFields from './ParameterFields.vue';
import StopFields from './StopFields.vue';
import SweepFormFooter from './SweepFormFooter.vue';
import TrialFields from './TrialFields.vue';
import SwitchRow from '../../widgets/ui/SwitchRow.vue';
import WhereFields from './WhereFields.vue';
import SystemField from '../../widgets/ui/SystemField.vue';
import FlushSwitch from '../../widgets/measurement/FlushSwitch.vue';
import { withFast, withFlush } from '../../../shared/experiment/chargedWrites';
import { warningsOnCells } from '../../../shared/sweep/cellWarnings';
import { remarksOnSettings } from '../../../shared/sweep/settingRemarks';

const form = useDraftStore();
const { startSweep } = useActions();
const lab = useLabStore();
const nameId = useId();

const engines = computed(() => {
  const blocked =
    form.draft.base.system === undefined ? null : 'Only built-in nodes can run in virtual time.';
  return [
    { value: 'simulation', name: 'virtual time', blocked },
    { value: 'processes', name: 'real processes' },
  ] as const;
});
const MACHINE = ['ownLatency', 'lossBursts', 'timerQuantum', 'timerPhase', 'clockDrift'] as const;
const varied = computed(() => variedBy(form.draft));
/** Editable settings. Omits the crash mode of external systems if processes cannot be paused, only killed. */
const free = computed(() => {
  const ids = new Set(freeParameters(form.draft));
  if (form.draft.base.system !== undefined && lab.hello?.pauseUnavailable != null) ids.delete('crash');
  return ids;
});
const imprecise = computed(() =>
  kindsIn(form.draft).every((kind) => KIND_TRAITS[kind].elects)
    ? null
    : 'A target precision requires a trial type with elections.',
);
/** Warning that a fixed number of parallel clusters under client load will compete for CPU, or null. */
const crowded = computed(() => {
  const { base } = form.draft;
  const load = form.reading.sweep === null ? mostPerSecond(base.cluster) : mostClientLoad(form.reading.sweep);
  return crowdedRemark(base, load);
});
const OWN_LOSSES = 'Each cell keeps the loss of its ping files, unless you vary the loss or set one above 0.';
const remarks = computed(() => {
  const { sweep } = form.reading;
  if (sweep === null) return [];
  return [
    ...warningsOnCells(sweep),
    ...remarksOnSettings(sweep),
    ...(takesPingLosses(sweep) ? [OWN_LOSSES] : []),
  ];
});

function rename(event: Event): void {
  if (event.target instanceof HTMLInputElement) form.edit({ name: event.target.value });
}
</script>

<template>
  <form class="card form flex-column" aria-label="Custom sweep" @submit.prevent="perform(startSweep)">
    <header class="flex-row">
      <h2>Custom sweep</h2>
      <label :for="nameId" class="unseen">Name</label>
      <span class="field space">
        <input
          :id="nameId"
          type="text"
          maxlength="80"
          autocomplete="off"
          spellcheck="false"
          placeholder="Name"
          :value="form.draft.name"
          @input="rename"
        />
      </span>
      <ResetButton @click="form.reset()" />
    </header>
    <div class="fields flex-column">
      <section class="stack" aria-label="Vary">
        <h3 class="spread-row soft">
          Vary
          <UiButton
            :icon="Plus"
            look="quiet"
            small
            tip="Varies another parameter. Each combination of values is one cell."
            :disabled="form.draft.axes.length >= MAX_AXES"
            @click="form.addAxis()"
          >
            Add a parameter
          </UiButton>
        </h3>
        <ul class="stack">
          <AxisFields
            v-for="(axis, i) in form.draft.axes"
            :key="axis.key"
            :axis="axis"
            :number="i + 1"
            :reading="form.reading.axes[i] ?? { values: [], problem: null }"
            :parameters="freeParameters(form.draft, axis.key)"
            @parameter="form.setParameter(axis.key, $event)"
            @values="form.setValues(axis.key, $event)"
            @remove="form.removeAxis(axis.key)"
          />
        </ul>
        <p v-if="form.reading.problem" class="error-text small" role="alert">{{ form.reading.problem }}</p>
        <p v-for="remark in remarks" :key="remark" class="faint small warning-text" role="status">
          {{ remark }}
        </p>
      </section>
      <section class="stack" aria-label="Trial">
        <h3 class="spread-row soft">Trial</h3>
        <TrialFields
          :base="form.draft.base"
          :free="free"
          @kind="form.setKind($event)"
          @change="form.editBase($event)"
        />
      </section>
      <section class="stack" aria-label="Stopping rule">
        <h3 class="spread-row soft">Stopping rule</h3>
        <StopFields :stop="form.draft.stop" :imprecise="imprecise" @change="form.setStop($event)" />
      </section>
      <section class="stack" aria-label="Base settings">
        <h3 class="spread-row soft">
          Base settings
          <UiButton
            :icon="Radio"
            look="quiet"
            small
            tip="Copies the settings on Live, with their write time."
            tip-side="left"
            @click="form.takeLive()"
          >
            From the live cluster
          </UiButton>
        </h3>
        <FollowLive
          v-model="form.followsLive"
          label="Follow the cluster on Live"
          tip="Sweeps the cluster that is set on Live, with its write time, until you edit that cluster here."
          :remarks="form.liveRemarks"
        />
        <div class="field-grid">
          <SystemField
            :model-value="form.draft.base.system"
            tip="The Raft implementation to measure. Another system’s binary must be installed; timing and load start from its defaults."
            @update:model-value="form.edit(withSystem(form.draft, $event))"
          />
        </div>
        <SegmentedField
          :model-value="form.draft.base.engine"
          label="Engine"
          :options="engines"
          @update:model-value="form.setEngine($event)"
        />
        <SwitchRow
          v-if="canBeFast(form.draft) || form.draft.base.fast === true"
          :model-value="form.draft.base.fast === true"
          label="Fast"
          tip="Many clusters share one process per node. A crash drops the leader’s instance instead of killing its process."
          @update:model-value="form.edit({ base: withFast(form.draft.base, $event) })"
        />
        <FlushSwitch
          v-if="
            form.draft.base.fast === true &&
            form.draft.base.cluster.durability === 'fsync' &&
            !varied.has('durability')
          "
          :model-value="form.draft.base.flush !== false"
          @update:model-value="form.edit({ base: withFlush(form.draft.base, $event) })"
        />
        <p v-if="form.draft.base.engine === 'processes'" class="faint small">
          <template v-if="form.draft.base.fast !== true"
            >Real nodes take about a second per trial, more with long timeouts, outages or observation
            periods.</template
          >
          The live cluster is stopped first, and a new one with the same settings starts afterwards.
        </p>
        <p v-if="crowded" class="faint small warning-text">
          {{ crowded }}
          <button
            type="button"
            class="button quiet small-button"
            @click="form.editBase({ concurrency: 'auto' })"
          >
            Use auto
          </button>
        </p>
        <BaseFields
          :base="form.draft.base"
          :varied="varied"
          :draws-seed="drawsSeed(form.draft)"
          @cluster="form.editCluster($event)"
          @base="form.editBase($event)"
          @seed="form.setSeed($event)"
        />
        <details v-if="MACHINE.some((id) => free.has(id))">
          <summary class="soft">
            {{ form.draft.base.engine === 'simulation' ? 'Clocks and network' : 'Network' }}
          </summary>
          <ParameterFields
            :ids="MACHINE"
            :free="free"
            :experiment="form.draft.base"
            @change="form.editBase($event)"
          />
        </details>
      </section>
      <WhereFields />
    </div>
    <SweepFormFooter :blocked="startSweep.blocked()" />
  </form>
</template>

<style scoped>
.form {
  overflow: hidden;
}

header {
  gap: 12px;
  padding: 10px 14px 9px;
}

h2 {
  white-space: nowrap;
}

.fields {
  flex: 1;
  gap: 15px;
  padding: 2px 14px 14px;
  overflow-y: auto;
}

h3 {
  min-height: 26px;
  font-size: var(--size-body);
}

summary {
  margin-bottom: 6px;
}
</style>
