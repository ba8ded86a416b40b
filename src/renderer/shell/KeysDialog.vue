<script setup lang="ts">
import { keyCap, type LabAction } from '../actions/action';
import { useActions } from '../actions/useActions';
import UiDialog from '../widgets/ui/UiDialog.vue';
import { PLACE_KEYS } from './placeKeys';
import { useViewStore } from '../state/view/viewStore';

const view = useViewStore();
const actions = Object.values(useActions()).filter((action) => action.keys.length > 0);
const GROUPS = ['Faults', 'Measure', 'View'] as const satisfies readonly LabAction['group'][];
</script>

<template>
  <UiDialog
    v-model:open="view.keysOpen"
    title="Keyboard shortcuts"
    about="Shortcuts work when no text field has focus."
    wide
  >
    <div class="groups">
      <section v-for="group in GROUPS" :key="group">
        <h3 class="small faint">{{ group }}</h3>
        <dl>
          <template v-for="action in actions.filter((one) => one.group === group)" :key="action.id">
            <dt>
              <kbd v-for="key in action.keys" :key="key">{{ keyCap(key) }}</kbd>
            </dt>
            <dd>{{ action.title }}<span class="about small faint">{{ action.about }}</span></dd>
          </template>
          <template v-if="group === 'View'">
            <dt><kbd>1</kbd>–<kbd>9</kbd></dt>
            <dd>
              Select a node<span class="about small faint"
                >Shows its details. Enter on a node opens its menu.</span
              >
            </dd>
            <dt><kbd>Esc</kbd></dt>
            <dd>
              Close<span class="about small faint"
                >Closes the open dialog or menu, and deselects the node.</span
              >
            </dd>
          </template>
        </dl>
      </section>
      <section v-for="{ place, keys } in PLACE_KEYS" :key="place">
        <h3 class="small faint">{{ place }}</h3>
        <dl>
          <template v-for="{ caps, does } in keys" :key="does">
            <dt>
              <kbd v-for="cap in caps" :key="cap">{{ cap }}</kbd>
            </dt>
            <dd>{{ does }}</dd>
          </template>
        </dl>
      </section>
    </div>
  </UiDialog>
</template>

<style scoped>
.groups {
  columns: 2;
  column-gap: 28px;
  margin-top: 12px;
}

section {
  margin-bottom: 14px;
  break-inside: avoid;
}

h3 {
  margin-bottom: 5px;
  font-weight: 500;
}

dl {
  display: grid;
  grid-template-columns: 74px 1fr;
  gap: 6px 10px;
}

dt {
  display: flex;
  flex-wrap: wrap;
  align-content: flex-start;
  gap: 3px;
  color: var(--text-faint);
}

kbd {
  min-width: 22px;
  padding: 1px 5px;
  border: 1px solid var(--line-strong);
  border-bottom-width: 2px;
  border-radius: 5px;
  color: var(--text);
  text-align: center;
}

.about {
  display: block;
  line-height: 1.35;
}
</style>
