import { expect, it } from 'vitest';
import { openLab } from '../../src/main/openLab';
import { CALLS } from '../../src/shared/contract/calls';
import { folderForTest } from '../folders';

it('the core and the tools together answer exactly the calls of the contract', async () => {
  const folder = folderForTest();
  const lab = await openLab({
    host: 'browser',
    runsFolder: folder,
    scenariosFolder: 'scenarios',
    spawner: { fork: () => expect.unreachable() },
  });
  // A closed lab starts no cluster for its first window.
  await lab.close();
  const { api, close } = lab.connect({ frame: () => Promise.resolve() });
  close();
  expect(Object.keys(api).sort()).toEqual(Object.keys(CALLS).sort());
});
