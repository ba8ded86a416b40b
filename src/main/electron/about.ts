import { release } from 'node:os';
import { clipboard } from 'electron';
import { VERSION } from '../../service/version';
import { appIconPath } from './appIcon';
import { ask } from './dialogs';

/** Shows the versions that a bug report needs. */
export async function showAbout(): Promise<void> {
  const { electron, chrome, node } = process.versions;
  const message = `Raft Lab ${VERSION}`;
  const detail = [
    `Electron ${electron}`,
    `Chromium ${chrome}`,
    `Node.js ${node}`,
    `${process.platform}-${process.arch} ${release()}`,
  ].join('\n');
  const answer = await ask({
    type: 'info',
    icon: appIconPath(),
    message,
    detail,
    buttons: ['Copy', 'Close'],
    safe: 'Close',
  });
  if (answer === 'Copy') await clipboard.writeText(`${message}\n${detail}`);
}
