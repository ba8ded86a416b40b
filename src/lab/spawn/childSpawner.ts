import { fork, type ForkOptions, type SpawnOptions } from 'node:child_process';
import { HOST_ARGUMENT } from '../../shared/cluster/control/hosted';
import type { ForkedProcess, Spawner } from './spawner';

/**
 * V8 startup flags for host processes, whose helper threads would take CPU time from timers. Only Node obeys the pool
 * size: Electron starts three to eight threads regardless (shell/browser/javascript_environment.cc).
 */
const HOST_FLAGS = ['--v8-pool-size=1', '--single-threaded-gc'];

interface ErrorLog {
  write(text: string): void;
}

/**
 * Forks nodes with Node's child_process, from the built node entry (`out/main/node.cjs`). Except on Windows, each node
 * has its own session, so that Ctrl+C and Ctrl+\ in a terminal reach only Raft Lab. In Electron, `fork` runs the app's
 * binary as plain Node, which needs the `runAsNode` fuse.
 *
 * @param log receives what the nodes write to stderr. Without a log, nodes inherit stderr.
 */
export function childSpawner(nodeEntry: string, log?: ErrorLog): Spawner {
  return {
    fork: (name) => forkChild(nodeEntry, name, [], log),
    forkHost: (name) => forkChild(nodeEntry, name, [HOST_ARGUMENT], log),
  };
}

function forkChild(
  nodeEntry: string,
  name: string,
  args: readonly string[],
  log: ErrorLog | undefined,
): ForkedProcess<object> {
  const options: ForkOptions & Pick<SpawnOptions, 'windowsHide'> = {
    serialization: 'advanced',
    detached: process.platform !== 'win32',
    windowsHide: true,
    stdio: ['ignore', 'ignore', log === undefined ? 'inherit' : 'pipe', 'ipc'],
    execArgv: [`--title=${name}`, ...(args.includes(HOST_ARGUMENT) ? HOST_FLAGS : [])],
    env: nodeEnvironment(process.env),
  };
  const child = fork(nodeEntry, args, options);
  child.stderr?.setEncoding('utf8').on('data', (text: string) => log?.write(`${name}: ${text}`));
  // Ignore the 'error' from writing to a closing IPC channel: an 'exit' event follows and is handled.
  child.on('error', ignore);
  return {
    pid: child.pid ?? 0,
    send(message) {
      if (child.connected) child.send(message, ignore);
    },
    onMessage(listener) {
      child.on('message', listener);
    },
    onExit(listener) {
      child.once('exit', listener);
      // A process that could not be forked has no 'exit' event.
      if (child.pid === undefined) setImmediate(listener, null, null);
    },
    kill(signal) {
      child.kill(signal);
    },
  };
}

/**
 * Returns the environment for a node process: `own` without extra root certificates. Nodes use no TLS, and loading the
 * certificates takes two thirds of Node's startup time.
 */
export function nodeEnvironment(own: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  return { ...own, NODE_EXTRA_CA_CERTS: undefined };
}

function ignore(): void {
  return;
}
