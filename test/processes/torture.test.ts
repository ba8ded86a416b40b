import { expect, it } from 'vitest';
import { realOrdeal } from '../torture/realOrdeal';
import { spawner, scratchFolder } from './support';

it('real nodes lose nothing that they acknowledged, whatever happens to processes and links', async () => {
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
