import { expect, it, vi } from 'vitest';
import { useLogsStore } from '../../../src/renderer/state/logs/logsStore';
import { click, oneWindow } from '../support';

const { start } = oneWindow();

it('a lesson marks no entry as "will be replaced" until its last question is answered', async () => {
  const { lab, button, pass, press } = await start({ screen: 'learn' });
  await pass(1000);
  await click(button(/^Figure 8/));
  await pass(300);
  const cluster = lab.cluster!;
  const logsOf = cluster.logs.bind(cluster);
  vi.spyOn(cluster, 'logs').mockImplementation((range) => {
    const logs = logsOf(range);
    return { ...logs, nodes: logs.nodes.map((log) => ({ ...log, replacedFrom: 1 })) };
  });
  const marked = () => useLogsStore().logs?.nodes[0]?.replacedFrom;

  for (const stage of ['the first step', 'the question']) {
    await press('Enter');
    await pass(100);
    expect(marked(), stage).toBeNull();
  }
  await click(button('Skip question'));
  await pass(100);
  expect(marked()).toBe(1);
});
