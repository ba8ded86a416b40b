import { expect, it, onTestFinished } from 'vitest';
import { openLab } from '../../src/main/openLab';
import { CALLS } from '../../src/shared/contract/calls';
import { scratchFolder } from '../processes/support';

it('the core and the tools together answer exactly the calls of the contract', async () => {
  const folder = await scratchFolder();
  onTestFinished(folder.remove);
  const lab = await openLab({
    host: 'browser',
    runsFolder: folder.path,
    scenariosFolder: 'scenarios',
    spawner: { fork: () => expect.unreachable() },
  });
  // A closed lab starts no cluster for its first window.
  await lab.close();
  const { api, close } = lab.connect({ frame: () => Promise.resolve() });
  close();
  expect(Object.keys(api).sort()).toEqual(Object.keys(CALLS).sort());
});
