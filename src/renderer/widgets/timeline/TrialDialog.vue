<script setup lang="ts">
import { computed } from 'vue';
import { nodeLetter } from '../../../shared/basics/ids';
import { count, duration, plural } from '../../basics/format';
import { useTimelineStore } from '../../state/timeline/timelineStore';
import TimelineDialog from './TimelineDialog.vue';

const timeline = useTimelineStore();

/** Says how many of the selected trials have a timeline, if not all do. */
const selection = computed(() => {
  if (timeline.choice === null) return '';
  const { trials, among, about } = timeline.choice;
  if (among === undefined || among.trials <= trials.length) return '';
  const some = `${count(trials.length)} of the ${count(among.trials)} ${about}`;
  return among.fewTraced ? `${some} ${trials.length === 1 ? 'was' : 'were'} traced` : some;
});

const story = computed(() => {
  const record = timeline.trace?.record;
  if (record === undefined) return '';
  const failed = [
    [record.splitTerms, 'split'],
    [record.preemptedTerms, 'preempted'],
    [record.refusedTerms, 'refused'],
    [record.noQuorumTerms, 'without quorum'],
    [record.lostTerms, 'lost'],
  ] as const;
  const terms = failed.filter(([n]) => n > 0).map(([n, word]) => `${plural(n, 'term')} ${word}`);
  const end =
    record.newLeader === null
      ? 'no new leader within the time cap'
      : `${nodeLetter(record.newLeader)} leads term ${record.newTerm ?? '?'} after ${duration(record.downtimeMs)} of downtime`;
  return [...terms, end].join(', ');
});
</script>

<template>
  <TimelineDialog
    v-if="timeline.choice !== null"
    of="trial"
    :title="`Trial ${count(timeline.trace?.record.trial ?? timeline.trial ?? 0)} · ${timeline.choice.runName}`"
    :story="story || 'Every timeout, vote and message of one trial.'"
    :order="timeline.choice.about"
    :selection="selection"
    :position="timeline.position"
    :total="timeline.choice.trials.length"
    :trace="timeline.trace"
    :absence="timeline.problem ?? 'Replaying the trial…'"
    @leaf="timeline.leaf"
    @close="timeline.close"
  />
</template>
