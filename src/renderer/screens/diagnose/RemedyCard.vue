<script setup lang="ts">
import { Compass, Download, Play } from '@lucide/vue';
import { computed } from 'vue';
import { plainLine } from '../../../shared/basics/plainLine';
import type { Diagnosis, ReplayEngine } from '../../../shared/diagnosis/diagnosis';
import { CAUSE_LABELS, lengthInWords } from '../../../shared/diagnosis/words';
import { capitalised, UNKNOWN } from '../../basics/format';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import { useReplay } from '../../state/diagnosis/useReplay';
import CopyableText from '../../widgets/ui/CopyableText.vue';
import SegmentedField from '../../widgets/ui/SegmentedField.vue';
import UiTip from '../../widgets/ui/UiTip.vue';
import QuotedLines from './QuotedLines.vue';

/** What to do, and the way to try it. */
const props = defineProps<{ diagnosis: Diagnosis }>();
const advisor = useAdvisorStore();
const { engine, blocked, save, run } = useReplay(() => props.diagnosis);
const remedy = computed(() => props.diagnosis.remedy);

const ENGINES: Readonly<Record<ReplayEngine, string>> = { simulation: 'Simulation', etcd: 'Real etcd' };
const engines = computed(() => (remedy.value.replay?.engines ?? []).map((value) => ({ value, name: ENGINES[value] })));
const settings = computed(() => {
  const { current, change } = remedy.value;
  if (current === null || change === null) return [];
  return [
    { name: current.source === 'assumed' ? 'Assumed' : 'Current', ...current },
    { name: 'Advised', ...change },
  ];
});
const orUnknown = (ms: number | null): string => (ms === null ? UNKNOWN : lengthInWords(ms));
</script>

<template>
  <section class="card panel selectable" aria-label="What to do">
    <header class="buttons">
      <h2>What to do</h2>
      <UiTip
        v-if="remedy.advice !== null"
        :text="`Fills the Advisor’s form with the ${remedy.change === null ? 'current' : 'advised'} configuration and these measurements.`"
      >
        <button type="button" class="button small-button" @click="advisor.adopt(diagnosis)">
          <Compass :size="13" aria-hidden="true" />Open in Advisor
        </button>
      </UiTip>
    </header>
    <p class="lead">{{ plainLine(remedy.headline) }}</p>
    <template v-if="remedy.change !== null">
      <table>
        <thead>
          <tr>
            <td></td>
            <th scope="col">Settings</th>
            <th scope="col">Survives a stall of</th>
            <th scope="col">No leader after a crash, p50 / p99</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="{ name, setting, survivesPauseMs, crashDowntimeMs } in settings" :key="name">
            <th scope="row">{{ name }}</th>
            <td>{{ setting.inShort }}</td>
            <td>{{ lengthInWords(survivesPauseMs) }}</td>
            <td>{{ orUnknown(crashDowntimeMs.p50) }} / {{ orUnknown(crashDowntimeMs.p99) }}</td>
          </tr>
        </tbody>
      </table>
      <CopyableText v-for="(text, i) in remedy.change.steps" :key="text" :text="text">
        <span v-if="remedy.change.steps.length > 1" class="faint">Step {{ i + 1 }}, on all servers</span>
      </CopyableText>
    </template>
    <ul v-if="remedy.actions.length > 0" class="bullets">
      <li v-for="{ cause, text } in remedy.actions" :key="text">
        <strong>{{ capitalised(CAUSE_LABELS[cause]) }}:</strong> {{ plainLine(text) }}
      </li>
    </ul>
    <ul v-if="remedy.notes.length > 0" class="bullets soft" aria-label="Assumptions">
      <li v-for="note in remedy.notes" :key="note">{{ plainLine(note) }}</li>
    </ul>
    <details v-if="remedy.change !== null" class="soft">
      <summary>How to roll it out</summary>
      <p>The settings are for {{ remedy.change.place }}. {{ remedy.change.rollout }}</p>
    </details>
    <details v-if="diagnosis.settings.evidence.length > 0">
      <summary class="soft">Settings in the logs</summary>
      <QuotedLines :lines="diagnosis.settings.evidence" />
    </details>
    <footer v-if="remedy.replay !== null" class="buttons">
      <p><strong>Try it:</strong> replay these stalls with both settings.</p>
      <SegmentedField v-if="engines.length > 1" v-model="engine" label="Replay on" :options="engines" />
      <button type="button" class="button small-button" @click="save">
        <Download :size="13" aria-hidden="true" />Save replay file
      </button>
      <button type="button" class="button primary small-button" :disabled="blocked !== null" :title="blocked ?? undefined" @click="run">
        <Play :size="13" aria-hidden="true" />Run replay
      </button>
    </footer>
  </section>
</template>

<style scoped src="./diagnose.css"></style>
<style scoped>
header {
  justify-content: space-between;
}

.lead {
  font-size: 14px;
  font-weight: 500;
}

strong {
  font-weight: 600;
}

th,
td {
  padding: 4px 14px 4px 0;
  font-weight: 400;
  text-align: left;
  overflow-wrap: normal;
}

thead {
  color: var(--text-faint);
  font-size: var(--size-small);
}

tbody tr {
  border-top: 1px solid var(--line);
}

tbody th {
  font-weight: 560;
}

summary {
  width: max-content;
  cursor: pointer;
}

details > :not(summary) {
  margin-top: 4px;
}

footer {
  margin-top: 2px;
  padding-top: 9px;
  border-top: 1px solid var(--line);
}

.panel footer p {
  flex: 1;
  max-width: none;
}
</style>
