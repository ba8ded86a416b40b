import { utilityProcess, type UtilityProcess } from 'electron';
import type { ForkedProcess, Spawner } from '../../lab/spawn/spawner';
import { codeCacheArgument } from '../../shared/cluster/control/codeCacheFolder';
import { HOST_ARGUMENT } from '../../shared/cluster/control/hosted';
import type { AppLog } from './appLog';

/**
 * Forks nodes with Electron's utilityProcess, from the built node entry (`out/main/node.cjs`): the binary of a packaged
 * app refuses to run as plain Node.
 */
export function utilitySpawner(
  nodeEntry: string,
  codeCacheFolder: string,
  log: Pick<AppLog, 'write'>,
): Spawner {
  const fork = (name: string, args: string[]): ForkedProcess<object> => {
    const child = utilityProcess.fork(nodeEntry, [...args, codeCacheArgument(codeCacheFolder)], {
      serviceName: name,
      // A Windows app has no console: 'inherit' would pass a null handle, which aborts the main process.
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    reportErrors(child, (text) => {
      log.write(`${name}: ${text}`);
    });
    // Remember the pid, because Electron clears `child.pid` when the process exits.
    let lastPid = 0;
    const pidOf = (): number => (lastPid = child.pid ?? lastPid);
    let gone = false;
    let doomed = false;
    child.once('exit', () => {
      gone = true;
    });
    const signal = (name: NodeJS.Signals): void => {
      if (gone || pidOf() === 0) return;
      try {
        process.kill(pidOf(), name);
      } catch {
        // The process has already ended, and its exit event is pending.
      }
    };
    child.once('spawn', () => {
      pidOf();
      if (doomed) signal('SIGKILL');
    });
    return {
      get pid() {
        return pidOf();
      },
      send(message) {
        if (!gone) child.postMessage(message);
      },
      onMessage(listener) {
        child.on('message', listener);
      },
      onExit(listener) {
        child.once('exit', (code) => {
          listener(code, null);
        });
      },
      kill(name) {
        // A process without a pid cannot be signalled yet, so the kill is repeated on 'spawn'.
        if (name === 'SIGKILL') doomed = true;
        signal(name);
      },
    };
  };
  return { fork: (name) => fork(name, []), forkHost: (name) => fork(name, [HOST_ARGUMENT]) };
}

function reportErrors(child: UtilityProcess, report: (text: string) => void): void {
  // An 'exit' event follows. The third argument, a diagnostic report, is not logged: it contains the environment.
  child.on('error', (type, location) => {
    report(`${type} at ${location}`);
  });
  const { stderr } = child;
  stderr?.setEncoding('utf8').on('data', report);
  // Electron removes the stream's listeners right after 'exit', when the last output may still be in the pipe.
  child.once('exit', () => {
    queueMicrotask(() => stderr?.off('data', report).on('data', report).resume());
  });
}
