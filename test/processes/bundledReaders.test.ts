import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { folderForSuite } from '../folders';
import { fixturePath } from '../testData';
import { finishIn } from './terminal';

// Unit tests cover the readers' cases. These tests show that the build includes each reader and its library.

const folder = folderForSuite();

beforeAll(async () => {
  const operation = (f, value) =>
    ['invoke', 'ok'].map((type) => `{:process 0 :type :${type} :f :${f} :value ${value}}\n`);
  await writeFile(join(folder, 'history.edn'), [...operation('write', 1), ...operation('read', 1)].join(''));
});

const advise = (file) => [
  'advise',
  '--for',
  'etcd',
  '--present',
  fixturePath(`advise/configuration/etcd/${file}`),
];

it.each([
  ['zip', ['diagnose', fixturePath('diagnose/archives/etcd-17.zip')], /fsync/],
  ['tar.gz', ['diagnose', fixturePath('diagnose/archives/consul-03-after-rotation.tar.gz')], /1 election/],
  ['EDN', ['check', 'history.edn'], /Linearizability +holds/],
  ['TOML', advise('pd.toml'), /Current.*\b3000 ms/],
  ['YAML', advise('kubeadm-v1beta4.yaml'), /Current.*\b5000 ms/],
])('the built command line reads %s', async (_, words, expected) => {
  const { code, out, err } = await finishIn(folder, ...words);
  expect(code, err).toBe(0);
  expect(out).toMatch(expected);
});
