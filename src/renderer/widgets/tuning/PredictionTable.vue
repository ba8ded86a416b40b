<script setup lang="ts">
import { computed } from 'vue';
import { facts, numbers, text } from '../../../shared/blocks/blocks';
import { agreementSection } from '../../../shared/blocks/runBlocks';
import { cappedLoadInWords } from '../../../shared/predict/caveatWords';
import { KIND_TRAITS, KIND_WORDS } from '../../../shared/experiment/experimentKinds';
import { duration, UNKNOWN } from '../../basics/format';
import { usePredictionStore } from '../../state/subject/predictionStore';
import { useAgreement } from '../../state/subject/useAgreement';
import { useRangesStore } from '../../state/subject/rangesStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import BlockList from '../blocks/BlockList.vue';
import { occasion, PAUSE_ABOUT, predictionRows, spuriousRow } from './predictionRows';

const tuning = useTuningStore();
const ranges = useRangesStore();
const subject = useSubjectStore();
const prediction = usePredictionStore();
const agreement = useAgreement();

const kind = computed(() => subject.result?.experiment.kind ?? 'leader-crash');
const heading = computed(() =>
  kind.value === 'leader-crash'
    ? occasion(tuning.setup.own, tuning.settings.nodes)
    : KIND_WORDS[kind.value].title,
);
const summary = computed(() => (KIND_TRAITS[kind.value].elects ? (subject.result?.summary ?? null) : null));
const blocks = computed(() => {
  const { shown } = prediction;
  const rows = predictionRows(shown, summary.value).map(({ name, about, predicted, measured }) => [
    { text: name, tip: about },
    { text: predicted, tip: shown.source },
    measured,
  ]);
  const { name, about, predicted, source, often, stalls } = spuriousRow(
    prediction.spurious,
    Boolean(tuning.settings.stalls),
  );
  const pauseMs = ranges.stabilityOf(tuning.healthy.settings)?.survivesPauseMs;
  return [
    numbers([heading.value, 'predicted', 'measured'], rows),
    facts([
      pauseMs !== undefined && [{ text: 'pause survived', tip: PAUSE_ABOUT }, duration(pauseMs)],
      [
        { text: name, tip: about },
        { text: predicted, tip: source, ...(often && { tone: 'warn' }) },
      ],
      predicted !== UNKNOWN && [{ text: 'stalls', isMinor: true }, stalls],
    ]),
    text(shown.whyNone ?? cappedLoadInWords(tuning.wanted), 'soft'),
    agreement.value && agreementSection(agreement.value),
  ];
});
</script>

<template>
  <div class="small" role="group" aria-label="Predicted and measured"><BlockList :blocks="blocks" /></div>
</template>
