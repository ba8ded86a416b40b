<script setup lang="ts">
import { ArrowLeft } from '@lucide/vue';
import { DialogContent } from 'reka-ui';
import { computed, nextTick, ref, shallowRef, useTemplateRef } from 'vue';
import { plural } from '../../basics/format';
import DialogFrame from '../ui/DialogFrame.vue';
import DialogHeader from '../ui/DialogHeader.vue';
import ManualPage from './ManualPage.vue';
import { GROUPS, PAGES } from './pages';
import { search } from './search';

const props = defineProps<{ start: string }>();
const emit = defineEmits<{ close: [] }>();
const reader = useTemplateRef<HTMLElement>('reader');

interface Visit {
  readonly place: string;
  readonly query: string;
  readonly scrollTop: number;
}

const place = ref(props.start);
const query = ref('');
const earlier = shallowRef<readonly Visit[]>([]);
const name = computed(() => place.value.split('#')[0] ?? '');
const page = computed(() => PAGES.get(name.value));
const hits = computed(() => (query.value.trim() === '' ? null : search(query.value)));

function go(to: string): void {
  const scrollTop = reader.value?.scrollTop ?? 0;
  earlier.value = [...earlier.value, { place: place.value, query: query.value, scrollTop }];
  void show({ place: to, query: '', scrollTop: null });
}

function back(): void {
  const visit = earlier.value.at(-1);
  earlier.value = earlier.value.slice(0, -1);
  if (visit !== undefined) void show(visit);
}

/** Shows a manual page or search. If `to.scrollTop` is null, scrolls to the anchor in `to.place`. */
async function show(to: Omit<Visit, 'scrollTop'> & { readonly scrollTop: number | null }): Promise<void> {
  place.value = to.place;
  query.value = to.query;
  await nextTick();
  const element = reader.value;
  if (element === null) return;
  const anchor = to.place.split('#')[1];
  const section = [...element.querySelectorAll('section')]
    .slice(1)
    .find(({ dataset }) => dataset['anchor'] === anchor);
  element.scrollTop = to.scrollTop ?? section?.offsetTop ?? 0;
  element.focus({ preventScroll: true });
}

function begin(event: Event): void {
  event.preventDefault();
  void show({ place: props.start, query: '', scrollTop: null });
}

function openFirstHit(): void {
  const first = hits.value?.[0];
  if (first !== undefined) go(first.place);
}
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
        <form class="field" role="search" @submit.prevent="openFirstHit">
          <input
            v-model="query"
            aria-label="Search the manual"
            placeholder="Search"
            maxlength="200"
            autocomplete="off"
            @input="reader?.scrollTo({ top: 0 })"
          />
        </form>
      </DialogHeader>
      <div
        ref="reader"
        class="reader"
        tabindex="0"
        role="region"
        :aria-label="hits ? 'Search results' : page?.title"
      >
        <template v-if="hits !== null">
          <p class="soft" role="status">{{ plural(hits.length, 'section') }} found</p>
          <button v-for="hit in hits" :key="hit.place" type="button" class="hit" @click="go(hit.place)">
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
