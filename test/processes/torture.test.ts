import { expect, it } from 'vitest';
import { realOrdeal } from '../torture/realOrdeal';
import { spawner, scratchFolder } from './support';

it('real nodes lose no acknowledged write under random process and link faults', async () => {
  const folder = await scratchFolder();
  try {
    const { problems, report } = await realOrdeal({
      spawner,
      dataFolder: folder.path,
      seed: 1,
      faults: 12,
    });
    expect(problems).toEqual([]);
    expect(report.checked.linearizability).toBeGreaterThan(50);
  } finally {
    await folder.remove();
  }
});
