// @module-tag slow
import { expect, it } from 'vitest';
import { choose, click, oneWindow, selectOf, settle, showMoreSettings } from '../support';

const { start, lastCall } = oneWindow();

it('etcd members replace the built-in nodes, and unsupported actions are disabled with a reason', async () => {
  const { pass, text, button, field } = await start();
  await pass(1500);
  await showMoreSettings();
  await choose('System', 'etcd');
  expect(field('Minimum timeout').value).toBe('1000');
  // Nothing has happened to the running cluster, and nothing does.
  await click(button('Cancel'));
  expect([field('Minimum timeout').value, selectOf('System').value]).toEqual(['150', 'own']);
  await choose('System', 'etcd');
  await click(button('Start 3 members of etcd'));
  expect(lastCall('startCluster')).toMatchObject({ system: 'etcd', nodes: 3, electionTimeoutMinMs: 1000 });
  await pass(1500);
  expect(text()).toMatch(/Three members of etcd ?3 processes on loopback TCP/);
  expect(text()).toContain('etcd: election-timeout 1000 ms, heartbeat-interval 100 ms.');
  expect(field('to').disabled).toBe(true);
  await click(button('Options for Terms and commits'));
  expect(button('commit index').getAttribute('aria-disabled')).toBe('true');
  expect(button('commits per second').getAttribute('aria-checked')).toBe('true');
  expect(field('to').getAttribute('aria-description')).toContain('etcd derives the maximum timeout');
});

it('advice is applied to the live cluster even while a switch to another system is pending', async () => {
  // The Advisor takes the size of the pending etcd cluster, and another size would need a restart.
  const { pass, text, button } = await start({ settings: { nodes: 3 } });
  await pass(1500);
  await showMoreSettings();
  await choose('System', 'etcd');
  await click(button('Advisor'));
  await click(button('etcd'));
  await settle();
  await click(button('Try it live'));
  expect(lastCall('retune')).toMatchObject({ electionTimeoutMinMs: 900, electionTimeoutMaxMs: 1900 });
  expect(text()).not.toContain('requires a new cluster');
});
