<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { nodeLetter, serverIds, type NodeId } from '../../../shared/basics/ids';
import { preferredNodes, rangeOfNode } from '../../../shared/cluster/nodeTimeouts';
import { quickestWriteMs } from '../../../shared/experiment/chargedWrites';
import { remarksOn } from '../../../shared/cluster/remarks';
import type { TimeoutRange } from '../../../shared/cluster/settings';
import { SAME_MINIMUM, withheldVotes, withheldVotesInWords } from '../../../shared/cluster/withheldVotes';
import { siteOf } from '../../../shared/delays/places';
import { startable } from '../../state/cluster/draft';
import { useVerdictStore } from '../../state/subject/verdictStore';
import { preferencesOf, withRangeOfNode } from '../../state/tuning/preference';
import { useTuningStore } from '../../state/tuning/tuningStore';
import { usePerNodeDraft } from '../../state/subject/usePerNodeDraft';
import FormDialog from '../ui/FormDialog.vue';
import NumberField from '../ui/NumberField.vue';
import { enterMinimum, whyNotMaximum } from '../ui/rangeEdits';
import SelectField from '../ui/SelectField.vue';
import { numberLimits } from '../ui/settingField';

/** Dialog that gives nodes their own election timeout ranges. Choosing whom to prefer fills in all of them. */
const open = defineModel<boolean>('open', { required: true });

const tuning = useTuningStore();
const verdicts = useVerdictStore();
const { draft, wanted, isChoosing, outlook } = usePerNodeDraft(open);

const CUSTOM = 'as entered below';
const withheld = computed(() => withheldVotes(draft.value));
const preferences = computed(() => preferencesOf(draft.value, tuning.idOf));
const preferred = computed({
  get: () => {
    // Ranges that defeat their preference show none, so that choosing it again corrects them.
    const nodes = wanted.value?.nodes ?? (withheld.value ? null : preferredNodes(draft.value));
    return preferences.value.find((one) => one.nodes.join() === nodes?.join())?.name ?? CUSTOM;
  },
  set: (name) => {
    const nodes = preferences.value.find((preference) => preference.name === name)?.nodes;
    const entered = startable(tuning.entered);
    const settings = nodes?.length === 0 ? entered : (verdicts.judgement.advised ?? entered);
    wanted.value = nodes === undefined ? null : { settings, nodes: [...nodes] };
  },
});
const options = computed(() =>
  [...new Set([...preferences.value.map(({ name }) => name), preferred.value])].map((name) => ({
    value: name,
    name,
  })),
);

const rows = computed(() =>
  serverIds(draft.value.nodes).map((node) => ({
    node,
    letter: nodeLetter(tuning.idOf(node)),
    site: draft.value.places ? siteOf(draft.value.places, node) : '',
    isOwn: draft.value.nodeTimeouts?.some((own) => own.node === node) === true,
    ...rangeOfNode(draft.value, node),
  })),
);

function setRange(node: NodeId, range: TimeoutRange): void {
  wanted.value = null;
  draft.value = withRangeOfNode(draft.value, node, range);
}

const warning = computed(() =>
  withheld.value === null
    ? remarksOn(draft.value, null, quickestWriteMs(draft.value)).find(({ level }) => level === 'warning')
        ?.text
    : `${withheldVotesInWords(withheld.value, draft.value, { idOf: tuning.idOf })} ${SAME_MINIMUM}`,
);

/** Whether Apply was pressed. It takes effect once the ranges are chosen. */
const isSubmitted = ref(false);
watch(open, () => (isSubmitted.value = false));
watch([isSubmitted, isChoosing], async () => {
  if (!isSubmitted.value || isChoosing.value) return;
  isSubmitted.value = false;
  // The lab refused the choice, and the dialog says why.
  if (wanted.value !== null) return;
  open.value = false;
  await tuning.commit(draft.value);
});
</script>

<template>
  <FormDialog
    v-model:open="open"
    title="Election timeout per node"
    about="The node with the shortest timeout stands first, and so usually wins the next election. It does not depose a healthy leader, but its range sets the longest pause that a leader survives."
    action="Apply"
    @submit="isSubmitted = true"
  >
    <SelectField
      v-model="preferred"
      label="Prefer as leader"
      :options="options"
      tip="Chooses ranges with which these nodes are predicted to win, given the current PreVote and CheckQuorum."
    />
    <div class="nodes">
      <template v-for="{ node, letter, site, isOwn, minMs, maxMs } in rows" :key="node">
        <span class="truncate" :class="{ soft: !isOwn }"><strong>{{ letter }}</strong> {{ site }}</span>
        <NumberField
          :model-value="minMs"
          v-bind="numberLimits('electionTimeoutMin')"
          :label="`Minimum of ${letter}`"
          :step="10"
          hide-label
          tip=""
          @enter="(ms) => ms !== null && setRange(node, enterMinimum({ minMs, maxMs }, ms))"
        />
        <span class="soft" aria-hidden="true">to</span>
        <NumberField
          :model-value="maxMs"
          v-bind="numberLimits('electionTimeoutMax')"
          :label="`Maximum of ${letter}`"
          :step="10"
          hide-label
          tip=""
          :refusal="(ms) => whyNotMaximum(minMs, ms)"
          @enter="(ms) => ms !== null && setRange(node, { minMs, maxMs: ms })"
        />
        <small class="faint">{{ isOwn ? 'own range' : 'cluster’s' }}</small>
      </template>
    </div>
    <p class="full-row outlook" role="status">{{ outlook }}</p>
    <p v-if="warning" class="full-row warning-text small" role="status">{{ warning }}</p>
  </FormDialog>
</template>

<style scoped>
.outlook {
  min-height: 2lh;
}

.nodes {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: minmax(0, 1fr) 88px auto 88px 5.4em;
  align-items: center;
  gap: 6px 8px;
  max-height: 46vh;
  padding: 2px;
  overflow-y: auto;
}
</style>
