<script setup lang="ts">
import { watch } from 'vue';
import { useLabStore } from '../../state/cluster/labStore';
import { useCourseStore } from '../../state/scenario/courseStore';
import CourseList from './CourseList.vue';
import LessonView from './LessonView.vue';

const lab = useLabStore();
const course = useCourseStore();

// Reload the course: scenario files may have been added or edited since the list was last shown.
watch(
  [() => lab.connection.kind === 'connected', () => lab.scenario === null],
  ([connected]) => connected && course.load(),
  { immediate: true },
);
</script>

<template>
  <LessonView v-if="lab.scenario !== null" :scenario="lab.scenario" />
  <CourseList v-else />
</template>
