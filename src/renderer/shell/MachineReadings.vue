<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { contaminationThresholdMs } from '../../shared/cluster/contamination';
import { addedDelayInWords, addedDelayOf } from '../../shared/predict/addedDelay';
import { remarksOnRun } from '../../shared/blocks/machineRemarks';
import { count, duration } from '../basics/format';
import { useLabStore } from '../state/cluster/labStore';
import { useSubjectStore } from '../state/subject/subjectStore';
import UiTip from '../widgets/ui/UiTip.vue';

/** This component shows how this machine distorts measurements: timer lateness, added delay, contaminated trials. */
const lab = useLabStore();
const subject = useSubjectStore();

const lateness = computed(() => duration(lab.running?.timerLateP99Ms ?? null));
/** The contamination threshold, ms, if the p99 timer lateness exceeds it; otherwise null. */
const lateFromMs = computed(() => {
  if (lab.running === null) return null;
  const fromMs = contaminationThresholdMs(lab.running.settings);
  return (lab.running.timerLateP99Ms ?? 0) > fromMs ? fromMs : null;
});
const LATENESS = '99% of election timers fire within this time of their deadline.';
const latenessTold = computed(() =>
  lateFromMs.value === null
    ? `${LATENESS} Late timers cause artificial split votes.`
    : `${LATENESS} Above ${duration(lateFromMs.value)} a trial counts as contaminated: this machine is too busy. Use fewer nodes or less client load, or close other programs.`,
);
const contaminated = computed(() => {
  const run = subject.onScreen.type === 'run' ? subject.onScreen.run : null;
  return run === null || run.done === 0
    ? null
    : `${count(run.done - run.summary.clean)} of ${count(run.done)}`;
});
const added = computed(() => {
  const run = subject.onScreen.type === 'run' ? subject.onScreen.run : null;
  const delay = run && addedDelayOf(run.experiment, run.summary);
  if (run === null || delay === null) return null;
  const about = `Timer lateness and disk writes added ${addedDelayInWords(delay)}.`;
  return { ...delay, tip: [about, ...remarksOnRun(run.experiment, run.summary)].join(' ') };
});
</script>

<template>
  <dl>
    <UiTip :text="latenessTold" side="left">
      <div class="spread-row">
        <dt class="soft">timer lateness p99</dt>
        <dd :class="{ 'warning-text': lateFromMs !== null }">
          <TriangleAlert v-if="lateFromMs !== null" :size="12" aria-label="too late:" />{{ lateness }}
        </dd>
      </div>
    </UiTip>
    <UiTip v-if="added" :text="added.tip" side="left">
      <div class="spread-row">
        <dt class="soft">added delay</dt>
        <dd :class="{ 'warning-text': added.tooNarrow }">
          <TriangleAlert v-if="added.tooNarrow" :size="12" aria-label="too long for this range:" />{{
            duration(added.meanMs)
          }}
        </dd>
      </div>
    </UiTip>
    <UiTip
      v-if="contaminated"
      text="Trials in which a late timer, write, message or fault may have changed the result. They are flagged, not dropped."
      side="left"
    >
      <div class="spread-row">
        <dt class="soft">contaminated</dt>
        <dd>{{ contaminated }}</dd>
      </div>
    </UiTip>
  </dl>
</template>

<style scoped>
dl {
  display: grid;
  gap: 2px;
  padding: 12px 14px 0;
}

dt::first-letter {
  text-transform: uppercase;
}

dd {
  display: flex;
  align-items: center;
  gap: 4px;
}
</style>
