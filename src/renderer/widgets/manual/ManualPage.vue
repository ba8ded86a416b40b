<script setup lang="ts">
import type { Page } from './pages';
import { renderPage } from './renderPage';

const props = defineProps<{ page: Page }>();
const emit = defineEmits<{ go: [place: string] }>();

const Sections = () =>
  renderPage(props.page, (place) => {
    emit('go', place);
  });
</script>

<template>
  <article class="page selectable"><Sections /></article>
</template>

<style scoped>
.page {
  font-size: var(--size-title);
  font-feature-settings: 'cv05', 'ss03';
  font-variant-numeric: normal;
  line-height: 1.55;
}

.page :deep(h3) {
  margin-bottom: 0.5em;
  font-size: var(--size-large);
}

.page :deep(:is(h4, h5, h6)) {
  margin: 0;
  padding: 0.9em 0 0.35em;
  font-size: inherit;
  font-weight: 620;
}

.page :deep(h4) {
  margin-bottom: 0.5em;
  border-bottom: 1px solid var(--line);
}

.page :deep(:is(p, ul, ol, pre, .table, blockquote)) {
  margin: 0 0 0.8em;
}

.page :deep(:is(ul, ol)) {
  padding-left: 1.6em;
  list-style: revert;
}

.page :deep(::highlight(match)) {
  background-color: light-dark(#ffe58f, #5c4a14);
  color: var(--text);
}

.page :deep(::highlight(current-match)) {
  background-color: var(--accent);
  color: var(--on-accent);
}

.page :deep(a) {
  color: var(--accent);
}

.page :deep(code) {
  font-size: var(--size-body);
}

.page :deep(:not(pre) > code) {
  padding: 0.1em 0.3em;
  border-radius: 4px;
  background: var(--inset-strong);
}

.page :deep(pre) {
  padding: 10px 12px;
  border-radius: var(--radius);
  background: var(--inset-strong);
  line-height: 1.4;
}

.page :deep(:is(pre, .table)) {
  overflow-x: auto;
}

.page :deep(:is(th, td)) {
  padding: 4px 14px 4px 0;
  border-bottom: 1px solid var(--line);
  font-size: var(--size-body);
  vertical-align: top;
}

.page :deep(.right) {
  text-align: right;
}

.page :deep(img) {
  max-width: 100%;
  border: 1px solid var(--line);
  border-radius: var(--radius);
}
</style>
