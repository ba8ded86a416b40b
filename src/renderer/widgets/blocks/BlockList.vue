<script setup lang="ts">
import { computed } from 'vue';
import { blocksOf, type Block, type Parts } from '../../../shared/blocks/blocks';
import CopyableText from '../ui/CopyableText.vue';
import BlockTable from './BlockTable.vue';
import BlockValue from './BlockValue.vue';

const props = defineProps<{
  blocks: Parts<Block>;
  /** Whether to use the narrow layout, with details below their values and tables transposed. */
  narrow?: boolean;
}>();
const shown = computed(() => blocksOf(props.blocks));
</script>

<template>
  <div v-if="shown.length > 0" class="blocks selectable stack" :class="{ narrow }">
    <template v-for="(block, i) in shown" :key="i">
      <h2 v-if="block.kind === 'lead'" class="headline"><BlockValue :value="block.value" /></h2>
      <p v-else-if="block.kind === 'text'"><BlockValue :value="block.value" /></p>
      <ul v-else-if="block.kind === 'list'" class="bullets soft">
        <li v-for="(item, j) in block.items" :key="j">{{ item }}</li>
      </ul>
      <dl v-else-if="block.kind === 'facts'" :class="block.isProminent ? 'prominent' : 'facts'">
        <div v-for="({ name, value }, j) in block.rows" :key="j">
          <dt class="soft" :class="{ minor: name.isMinor }"><BlockValue :value="name" /></dt>
          <dd><BlockValue :value="value" /></dd>
        </div>
      </dl>
      <BlockTable v-else-if="block.kind === 'table'" :table="block" :transposed="narrow" />
      <CopyableText v-else-if="block.kind === 'code'" :text="block.text">
        <span v-if="block.label" class="faint">{{ block.label }}</span>
      </CopyableText>
      <ul v-else-if="block.kind === 'quote'" class="quote code-block" aria-label="Log lines">
        <li v-for="(line, j) in block.lines" :key="j">
          <span class="soft">{{ line.detail }}</span><span>{{ line.text }}</span>
        </li>
      </ul>
      <component
        :is="block.isFolded ? 'details' : 'div'"
        v-else-if="block.kind === 'section'"
        class="section"
      >
        <component :is="block.isFolded ? 'summary' : 'h3'"><BlockValue :value="block.title" /></component>
        <BlockList :blocks="block.blocks" :narrow="narrow" />
      </component>
    </template>
  </div>
</template>

<style scoped>
.blocks {
  gap: 6px;
  overflow-wrap: break-word;
}

p,
.bullets {
  max-width: 120ch;
}

.section + *,
.section:not(:first-child) {
  margin-top: 3px;
}

h3 {
  margin-bottom: 3px;
  font-size: inherit;
}

h3 :deep(small) {
  color: var(--text-soft);
  font-size: inherit;
}

summary {
  width: max-content;
  color: var(--text-soft);
}

.bullets {
  padding-left: 16px;
  list-style: disc;
}

.facts,
.quote {
  display: grid;
  grid-template-columns: fit-content(50%) minmax(0, 1fr);
  gap: 3px 14px;
  align-items: baseline;
}

.facts > *,
.quote > * {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
}

.minor {
  padding-left: 12px;
}

.narrow :is(dd, h3) :deep(small) {
  display: block;
  margin: 0;
}

.prominent {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 30px;
}

.prominent > * {
  font-size: var(--size-small);
}

.prominent dd {
  font-size: var(--size-large);
  font-weight: 600;
  letter-spacing: -0.02em;
  line-height: 1.15;
}
</style>
