import { expect, it } from 'vitest';
import { shortNames } from '../../../src/renderer/basics/format';

it('long names keep the part that tells them apart', () => {
  const pods = [0, 1].map((n) => `etcd-${n}.etcd-headless.storage.svc.cluster.local`);
  expect(shortNames(pods)).toEqual(['etcd-0', 'etcd-1']);
  const hosts = shortNames([0, 1].map((n) => `control-plane-eu-central-pool-${n}.internal.example`));
  expect(hosts).toEqual([expect.stringMatching(/^….*pool-0$/), expect.stringMatching(/^….*pool-1$/)]);
});

it('short names and addresses stay whole', () => {
  expect(shortNames(['a.example', 'b.example'])).toEqual(['a.example', 'b.example']);
  expect(shortNames(['192.0.2.1:2379', '192.0.3.1:2379'])).toEqual(['192.0.2.1:2379', '192.0.3.1:2379']);
});
