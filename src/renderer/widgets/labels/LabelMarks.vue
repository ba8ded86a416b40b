<script setup lang="ts">
import { renamedPart } from '../../../shared/results/resultId';
import { plural } from '../../basics/format';

/** Status badges and tags shown after the name of a run or sweep. More than two tags are shown as a count. */
defineProps<{
  marks?: readonly string[];
  tags: readonly string[];
  /** The name of the result's folder. It is shown if the user changed it, which tells a copy from its original. */
  folder?: string;
}>();

const MOST_SHOWN = 2;
</script>

<template>
  <span v-if="folder && renamedPart(folder)" class="mark folder truncate" :title="`Folder: ${folder}`">{{
    renamedPart(folder)
  }}</span>
  <span v-for="mark in marks" :key="mark" class="mark">{{ mark }}</span>
  <template v-if="tags.length <= MOST_SHOWN">
    <span v-for="tag in tags" :key="tag" class="mark tag one" :title="tag">{{ tag }}</span>
  </template>
  <span
    v-if="tags.length > 0"
    class="mark tag"
    :class="{ few: tags.length <= MOST_SHOWN }"
    :title="tags.join(', ')"
  >
    {{ plural(tags.length, 'tag') }}
  </span>
</template>

<style scoped>
.mark {
  flex: none;
  margin-left: 6px;
  padding: 1px 6px;
  border: 1px solid var(--line-strong);
  border-radius: 9px;
  color: var(--text-faint);
  font-size: var(--size-small);
  font-weight: 450;
}

.folder {
  max-width: min(160px, 40%);
}

.tag {
  border-color: transparent;
  background: var(--accent-soft);
  color: var(--accent-strong);
}

/* Tags shrink before the name does. */
.one {
  flex: 0 4 auto;
  min-width: 28px;
  max-width: 96px;
  overflow: hidden;
  text-align: center;
  text-overflow: ellipsis;
}

.few {
  display: none;
}

@media (max-width: 1120px) {
  .one {
    display: none;
  }

  .few {
    display: inline;
  }
}
</style>
