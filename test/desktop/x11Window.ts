import { execFileSync } from 'node:child_process';

const xprop = (...words: string[]) => execFileSync('xprop', words, { encoding: 'utf8' });

/** What a desktop sees of each window of a process. Needs a window manager. */
export function x11Windows(pid: number) {
  return (xprop('-root', '_NET_CLIENT_LIST').match(/0x\w+/g) ?? [])
    .filter((id) => xprop('-id', id, '_NET_WM_PID').endsWith(`= ${pid}\n`))
    .map((id) => ({
      classes: xprop('-id', id, 'WM_CLASS').match(/(?<=")[\w -]+(?=")/g),
      iconSize: /\d+x\d+/.exec(xprop('-id', id, '32c', ' $0x$1', '_NET_WM_ICON'))?.[0],
    }));
}

export const APP_WINDOW = { classes: ['raft-lab', 'raft-lab'], iconSize: '256x256' };
