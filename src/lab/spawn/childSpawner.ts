import { fork } from 'node:child_process';
import { HOST_ARGUMENT } from '../../shared/cluster/control/hosted';
import type { ForkedProcess, Spawner } from './spawner';

/** V8 startup flags for host processes. The default four helper threads per host would take CPU time from timers. */
const HOST_FLAGS = ['--v8-pool-size=1', '--single-threaded-gc'];

/**
 * Forks nodes with Node's child_process, from the built node entry (`out/main/node.cjs`). Nodes inherit stderr. Except
 * on Windows, each node has its own session, so that Ctrl+C and Ctrl+\ in a terminal reach only Raft Lab.
 */
export function childSpawner(nodeEntry: string): Spawner {
  return {
    fork: (name) => forkChild(nodeEntry, name, []),
    forkHost: (name) => forkChild(nodeEntry, name, [HOST_ARGUMENT]),
  };
}

function forkChild(nodeEntry: string, name: string, args: readonly string[]): ForkedProcess<object> {
  const child = fork(nodeEntry, args, {
    serialization: 'advanced',
    detached: process.platform !== 'win32',
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    execArgv: [`--title=${name}`, ...(args.includes(HOST_ARGUMENT) ? HOST_FLAGS : [])],
    env: nodeEnvironment(process.env),
  });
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
