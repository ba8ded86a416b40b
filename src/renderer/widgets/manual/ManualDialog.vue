<script setup lang="ts">
import { ArrowLeft } from '@lucide/vue';
import { DialogContent } from 'reka-ui';
import { computed, nextTick, onBeforeUnmount, onMounted, ref, shallowRef, useTemplateRef } from 'vue';
import { keyCap } from '../../actions/action';
import { pressOf } from '../../actions/shortcuts';
import { plural } from '../../basics/format';
import DialogFrame from '../ui/DialogFrame.vue';
import DialogHeader from '../ui/DialogHeader.vue';
import ManualPage from './ManualPage.vue';
import { GROUPS, PAGES } from './pages';
import { search } from './search';
import { useMatches } from './useMatches';

const props = defineProps<{ start: string }>();
const emit = defineEmits<{ close: [] }>();
const reader = useTemplateRef<HTMLElement>('reader');
const field = useTemplateRef<HTMLInputElement>('field');
const matches = useMatches(reader);

interface Visit {
  readonly place: string;
  readonly query: string;
  /** Whether the query's hits are listed. Otherwise the page is shown, with the query's matches marked. */
  readonly isListing: boolean;
  readonly scrollTop: number;
}

const place = ref(props.start);
const query = ref('');
const isListing = ref(false);
const earlier = shallowRef<readonly Visit[]>([]);
const name = computed(() => place.value.split('#')[0] ?? '');
const page = computed(() => PAGES.get(name.value));
const hits = computed(() => (isListing.value ? search(query.value, name.value) : null));

function go(to: string, marked = ''): void {
  const scrollTop = reader.value?.scrollTop ?? 0;
  earlier.value = [
    ...earlier.value,
    { place: place.value, query: query.value, isListing: isListing.value, scrollTop },
  ];
  void show({ place: to, query: marked, isListing: false, scrollTop: null });
}

function back(): void {
  const visit = earlier.value.at(-1);
  earlier.value = earlier.value.slice(0, -1);
  if (visit !== undefined) void show(visit);
}

/** Shows a manual page or search. If `to.scrollTop` is null, scrolls to the section `to.place` and its match. */
async function show(to: Omit<Visit, 'scrollTop'> & { readonly scrollTop: number | null }): Promise<void> {
  place.value = to.place;
  query.value = to.query;
  isListing.value = to.isListing;
  await nextTick();
  const element = reader.value;
  if (element === null) return;
  const anchor = to.place.split('#')[1];
  const [first, ...others] = element.querySelectorAll('section');
  const section = others.find(({ dataset }) => dataset['anchor'] === anchor);
  element.scrollTop = to.scrollTop ?? section?.offsetTop ?? 0;
  matches.mark(to.isListing ? '' : to.query, section ?? first);
  if (to.scrollTop === null) matches.reveal();
  element.focus({ preventScroll: true });
}

function begin(event: Event): void {
  event.preventDefault();
  void show({ place: props.start, query: '', isListing: false, scrollTop: null });
}

function listHits(): void {
  isListing.value = query.value.trim() !== '';
  matches.clear();
  reader.value?.scrollTo({ top: 0 });
}

/** Opens the first hit of the list, or moves to another match on the page. */
function advance({ shiftKey, isComposing }: KeyboardEvent): void {
  if (isComposing) return;
  const first = hits.value?.[0];
  if (first === undefined) matches.step(shiftKey ? -1 : 1);
  else go(first.place, query.value);
}

function focusSearch(event: KeyboardEvent): void {
  const { key, mod, otherMod } = pressOf(event);
  if (!mod || otherMod || key.toLowerCase() !== 'f') return;
  event.preventDefault();
  field.value?.focus();
  field.value?.select();
}

onMounted(() => {
  window.addEventListener('keydown', focusSearch);
});
onBeforeUnmount(() => {
  window.removeEventListener('keydown', focusSearch);
});
</script>

<template>
  <DialogFrame open @update:open="emit('close')">
    <DialogContent class="floating manual" :aria-describedby="undefined" @open-auto-focus="begin">
      <DialogHeader class="top" title="Manual">
        <button
          type="button"
          class="button quiet small-button"
          :aria-disabled="earlier.length === 0"
          @click="back"
        >
          <ArrowLeft :size="13" aria-hidden="true" />Back
        </button>
        <div class="field" role="search">
          <input
            ref="field"
            v-model="query"
            aria-label="Search the manual"
            :placeholder="`Search (${keyCap('mod+f')})`"
            maxlength="200"
            autocomplete="off"
            @input="listHits"
            @keydown.enter="advance"
          />
          <span
            v-if="matches.ranges.length > 0"
            class="unit"
            role="status"
            title="Enter: next match. Shift+Enter: previous match."
            >{{ matches.current + 1 }} of {{ matches.ranges.length }}</span
          >
        </div>
      </DialogHeader>
      <div
        ref="reader"
        class="reader"
        tabindex="0"
        role="region"
        :aria-label="hits ? 'Search results' : page?.title"
        @keydown.enter.self="advance"
        @load.capture="matches.reveal"
      >
        <template v-if="hits !== null">
          <p class="soft" role="status">{{ plural(hits.length, 'section') }} found</p>
          <button
            v-for="hit in hits"
            :key="hit.place"
            type="button"
            class="hit"
            @click="go(hit.place, query)"
          >
            <strong>{{ hit.title }}</strong><span class="soft">{{ hit.excerpt }}</span>
          </button>
        </template>
        <ManualPage v-else-if="page" :key="page.name" :page="page" @go="go" />
        <p v-else class="soft">The manual has no page “{{ name }}”.</p>
      </div>
      <nav aria-label="Pages">
        <template v-for="{ group, pages } in GROUPS" :key="group">
          <h3 class="faint small">{{ group }}</h3>
          <button
            v-for="one in pages"
            :key="one.name"
            type="button"
            :aria-current="hits === null && one.name === name ? 'page' : undefined"
            @click="go(one.name)"
          >
            {{ one.title }}
          </button>
        </template>
      </nav>
    </DialogContent>
  </DialogFrame>
</template>

<style scoped>
.manual {
  position: fixed;
  inset: 22px;
  display: grid;
  grid-template: 'top top' auto 'pages reader' minmax(0, 1fr) / 220px minmax(0, 1fr);
  max-width: 1160px;
  margin: auto;
  overflow: hidden;
}

.top {
  grid-area: top;
  padding: 9px 12px 9px 18px;
  border-bottom: 1px solid var(--line);
}

.field {
  width: 260px;
  white-space: nowrap;
}

.field input::placeholder {
  color: var(--text-soft);
}

nav {
  grid-area: pages;
  padding: 0 8px 12px;
  overflow-y: auto;
  border-right: 1px solid var(--line);
}

nav h3 {
  padding: 12px 10px 3px;
}

nav button,
.hit {
  display: grid;
  width: 100%;
  padding: 4px 10px;
  border-radius: 6px;
  outline-offset: -2px;
  text-align: left;
}

nav button:hover,
.hit:hover {
  background: var(--inset-strong);
}

nav button[aria-current] {
  background: var(--accent-soft);
  color: var(--accent);
  font-weight: 560;
}

.reader {
  position: relative;
  grid-area: reader;
  padding: 18px 28px 40px;
  overflow-y: auto;
  outline-offset: -2px;
}

.hit {
  margin: 4px -10px 0;
  padding: 7px 10px;
  overflow-wrap: anywhere;
}

.hit strong {
  color: var(--accent);
  font-weight: 600;
}
</style>
