import { on, once } from 'node:events';
import { WebSocket } from 'ws';
import { SetupError } from '../lib/project.mjs';

/** @typedef {(method: string, ...args: unknown[]) => Promise<unknown>} Ask makes one of a window's calls */

/**
 * Starts `serve` in a folder, and connects to it as a window does. The server has ended when the promise settles.
 *
 * @template T
 * @param {import('./lab.mjs').Lab} lab
 * @param {string} cwd
 * @param {(ask: Ask) => Promise<T>} work
 */
export async function asWindow(lab, cwd, work) {
  const server = lab.start(['serve'], { cwd });
  const ended = once(server, 'close');
  server.stderr.resume();
  try {
    const { origin, host, search } = await addressIn(server.stdout);
    const socket = new WebSocket(`ws://${host}/ws${search}`, { origin });
    await once(socket, 'open');
    return await work((method, ...args) => ask(socket, method, args)).finally(() => socket.terminate());
  } finally {
    server.kill('SIGINT');
    await ended;
  }
}

/** @param {import('node:stream').Readable} output */
async function addressIn(output) {
  let printed = '';
  for await (const [part] of on(output, 'data', { close: ['end'] })) {
    printed += String(part);
    const address = /http:\S+(?=\s)/.exec(printed);
    if (address !== null) return new URL(address[0]);
  }
  throw new SetupError('raft-lab serve printed no address.');
}

/**
 * The messages are birpc's: a request has an id `i`, a method `m` and arguments `a`, and its answer has the same id and
 * a result `r` or an error `e`.
 *
 * @param {WebSocket} socket
 * @param {string} method
 * @param {readonly unknown[]} args
 * @returns {Promise<unknown>}
 */
async function ask(socket, method, args) {
  socket.send(JSON.stringify({ t: 'q', i: method, m: method, a: args }));
  for await (const [message] of on(socket, 'message', { close: ['close'] })) {
    const { i: id, r: result, e: error } = JSON.parse(String(message));
    if (id !== method) continue;
    if (error !== undefined) throw new SetupError(`The call ${method} failed: ${JSON.stringify(error)}`);
    return result;
  }
  throw new SetupError(`raft-lab serve did not answer the call ${method}.`);
}
