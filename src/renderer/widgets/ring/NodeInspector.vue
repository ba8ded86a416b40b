<script setup lang="ts">
import { autoUpdate, flip, offset, shift, useFloating } from '@floating-ui/vue';
import { X } from '@lucide/vue';
import { computed, toRef, useTemplateRef } from 'vue';
import { settingsById, type ClusterSnapshot } from '../../../shared/cluster/clusterSnapshot';
import { delayInWords } from '../../../shared/delays/delayWords';
import { siteOf } from '../../../shared/delays/places';
import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { colourToken } from '../ui/colours';
import { count, megabytes, rangeInWords, UNKNOWN } from '../../basics/format';
import { hasLostElection, learnt, nodeState, percent, stateName, votesOf } from './nodeLook';
import UiButton from '../ui/UiButton.vue';

/** A node's state, beside `ring`. Unlike a popover, the inspector leaves the focus and the shortcuts alone. */
const props = defineProps<{
  cluster: ClusterSnapshot;
  node: NodeId;
  isolated: boolean;
  ring: HTMLElement | null;
  magnified: boolean;
}>();
const emit = defineEmits<{ close: []; menu: [] }>();

const { floatingStyles } = useFloating(toRef(props, 'ring'), useTemplateRef<HTMLElement>('place'), {
  placement: () => (props.magnified ? 'left' : 'left-end'),
  strategy: 'fixed',
  middleware: [offset(4), flip({ crossAxis: false }), shift({ crossAxis: true, padding: 8 })],
  whileElementsMounted: autoUpdate,
});

const letterOr = (id: NodeId | null): string => (id === null ? 'none' : nodeLetter(id));
const snapshot = computed(() => props.cluster.nodes.find((candidate) => candidate.id === props.node));
const rows = computed<readonly (readonly [string, string])[]>(() => {
  const node = snapshot.value;
  if (node === undefined) return [];
  const votes = votesOf(node, props.cluster);
  const share = learnt(node, props.cluster.nodes);
  const highest = Math.max(...props.cluster.nodes.map((other) => other.commitIndex));
  const { places } = settingsById(props.cluster);
  const isOwn = props.cluster.system === undefined;
  return [
    ...(places ? ([['site', siteOf(places, node.id)]] as const) : []),
    ['term', String(node.currentTerm)],
    ['voted for', letterOr(node.votedFor)],
    hasLostElection(node)
      ? ['election', 'lost']
      : votes === null
        ? ['follows', node.role === 'leader' ? 'itself' : letterOr(node.leader)]
        : [
            'votes',
            `${votes.granted.map(nodeLetter).join(' ')} (${votes.granted.length} of ${votes.needed})`,
          ],
    // Members of other systems report neither their log indexes nor their memory use.
    ...(isOwn
      ? ([
          [
            'commit index',
            count(node.commitIndex) +
              (node.commitIndex < highest ? ` −${count(highest - node.commitIndex)}` : ''),
          ],
          ['last log index', count(node.lastLogIndex) + (share === null ? '' : ` (${percent(share)})`)],
        ] as const)
      : []),
    ...(node.ownRange === null ? [] : ([['timeout range', rangeInWords(node.ownRange)]] as const)),
    ...(node.ownPersist === null ? [] : ([['slow disk', delayInWords(node.ownPersist)]] as const)),
    ['process', node.pid === null ? 'none' : String(node.pid)],
    ...(isOwn ? ([['memory', megabytes(node.rssBytes)]] as const) : []),
    [isOwn ? 'UDP port' : 'peer port', node.port === null ? UNKNOWN : String(node.port)],
  ];
});
</script>

<template>
  <Teleport to="body">
    <div v-if="snapshot" ref="place" class="place" :class="{ magnified }" :style="floatingStyles">
      <aside
        class="inspector floating"
        :aria-label="`Node ${nodeLetter(node)}`"
        :style="{ '--node': colourToken(node) }"
      >
        <header class="flex-row">
          <span class="letter node-letter">{{ nodeLetter(node) }}</span>
          <span class="state"
            >{{ stateName(nodeState(snapshot, cluster.leader)) }}{{ isolated ? ', isolated' : '' }}</span
          >
          <UiButton :icon="X" look="quiet" aria-label="Deselect node" @click="emit('close')" />
        </header>
        <dl>
          <template v-for="[name, value] in rows" :key="name">
            <dt class="faint">{{ name }}</dt>
            <dd class="selectable">{{ value }}</dd>
          </template>
        </dl>
        <button type="button" class="button small-button actions" @click="emit('menu')">Actions</button>
      </aside>
    </div>
  </Teleport>
</template>

<style scoped>
/* Another panel covers the inspector when it is enlarged, but the enlarged ring does not. */
.place {
  z-index: 19;
}

.magnified {
  z-index: 21;
}

.inspector {
  width: 190px;
  padding: 6px 10px 9px;
}

.magnified .inspector {
  zoom: var(--zoom);
}

header {
  gap: 6px;
  min-height: 30px;
  margin: 0 -6px 4px 0;
}

.letter {
  width: 22px;
  height: 22px;
  font-size: var(--size-small);
}

.state {
  flex: 1;
  min-width: 0;
  font-weight: 560;
  line-height: 1.15;
}

dl {
  display: grid;
  grid-template-columns: auto 1fr;
  gap: 1px 8px;
  font-size: var(--size-small);
}

dd {
  text-align: right;
  font-weight: 520;
  overflow-wrap: anywhere;
}

.actions {
  justify-content: center;
  width: 100%;
  margin-top: 6px;
}
</style>
