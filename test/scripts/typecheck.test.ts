// @module-tag slow
import { symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../../scripts/lib/project.mjs';
import { run } from '../../scripts/lib/run.mjs';
import { folderForTest } from '../folders';

it('the type check fails for errors in TypeScript, JavaScript and templates', async () => {
  const folder = folderForTest();
  const tsconfig = { extends: join(ROOT, 'tsconfig.json'), compilerOptions: { types: [] }, include: ['*'] };
  const files = {
    'tsconfig.json': JSON.stringify(tsconfig),
    'first.ts': 'export const first: number = [1][0];',
    'same.mjs': 'export const same = (value) => value;',
    'Term.vue': '<script setup lang="ts">const term = 1;</script>\n<template>{{ term.length }}</template>',
  };
  for (const [name, text] of Object.entries(files)) await writeFile(join(folder, name), text);
  await symlink(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction');

  let report = '';
  const code = await run(process.execPath, ['node_modules/vue-tsc/bin/vue-tsc.js', '--project', folder], {
    onOutput: (text) => (report += text),
  });
  expect(report.match(/[\w.]+\(\d+,\d+\): error TS\d+/g)?.sort(), report).toEqual([
    'Term.vue(2,19): error TS2339',
    'first.ts(1,14): error TS2322',
    'same.mjs(1,22): error TS7006',
  ]);
  expect(code).not.toBe(0);
});
