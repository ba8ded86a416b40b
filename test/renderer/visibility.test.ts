import { flushPromises } from '@vue/test-utils';
import { createPinia } from 'pinia';
import { expect, it, vi } from 'vitest';
import { useLabStore } from '../../src/renderer/state/cluster/labStore';
import { reportVisibility } from '../../src/renderer/state/cluster/visibility';
import { FakeLab } from './fakeLab';

it('a window tells the lab that it is hidden when it connects, and each change after that', async () => {
  const hidden = vi.spyOn(document, 'hidden', 'get').mockReturnValue(true);
  const fake = new FakeLab();
  const lab = useLabStore(createPinia());
  lab.connect(fake.connect);
  const end = reportVisibility(lab);
  await flushPromises();
  hidden.mockReturnValue(false);
  document.dispatchEvent(new Event('visibilitychange'));
  end();
  document.dispatchEvent(new Event('visibilitychange'));
  const told = fake.calls.filter(({ name }) => name === 'setVisible').map(({ argument }) => argument);
  expect(told).toEqual([false, true]);
});
