import { LabError, messageOf } from '../shared/basics/errors';
import type { FromHost } from '../shared/cluster/control/hosted';
import type { ToLab } from '../shared/cluster/control/toLab';
import { toNodeSchema, type ToNode } from '../shared/cluster/control/toNode';

export interface ControlChannel {
  readonly send: (message: ToLab | readonly FromHost[]) => void;
  /** Sends a final message before exit, and calls `then` once it has been sent or cannot be sent. */
  readonly sendLast: (message: ToLab, then: () => void) => void;
}

interface ParentPort {
  on(event: 'message', listener: (event: { readonly data: unknown }) => void): void;
  postMessage(message: unknown): void;
}

export interface ForkedProcess {
  readonly send?: NodeJS.Process['send'];
  readonly connected: boolean;
  on(event: 'message' | 'disconnect', listener: (data: unknown) => void): unknown;
  readonly parentPort?: unknown;
}

/** How long an exiting process waits for its final message to be sent. */
const LAST_MESSAGE_MS = 200;

/**
 * Opens the control channel to the lab over Electron's `parentPort` or the IPC of `child_process.fork`. Returns null if
 * the process has neither.
 * @param onClose called when the lab disconnects (IPC only)
 */
export function openControl(
  onMessage: (message: unknown) => void,
  onClose: () => void,
  self: ForkedProcess = process,
): ControlChannel | null {
  if (isParentPort(self.parentPort)) return overParentPort(self.parentPort, onMessage);
  return self.send === undefined ? null : overIpc(self, onMessage, onClose);
}

function overParentPort(port: ParentPort, onMessage: (message: unknown) => void): ControlChannel {
  port.on('message', ({ data }) => {
    onMessage(data);
  });
  return {
    send: (message) => {
      port.postMessage(message);
    },
    // Electron does not report when a message has been sent, so wait a fixed time.
    sendLast: (message, then) => {
      port.postMessage(message);
      setTimeout(then, LAST_MESSAGE_MS);
    },
  };
}

function overIpc(
  self: ForkedProcess,
  onMessage: (message: unknown) => void,
  onClose: () => void,
): ControlChannel {
  self.on('message', onMessage);
  self.on('disconnect', onClose);
  return {
    send: (message) => {
      if (self.connected) self.send?.(message);
    },
    sendLast: (message, then) => {
      if (!self.connected) {
        then();
        return;
      }
      setTimeout(then, LAST_MESSAGE_MS);
      self.send?.(message, undefined, undefined, then);
    },
  };
}

/** @throws LabError `bad-argument` when the lab's message does not match the schema */
export function understoodByNode(data: unknown): ToNode {
  const parsed = toNodeSchema.safeParse(data);
  if (parsed.success) return parsed.data;
  throw new LabError(
    'bad-argument',
    `The node was sent a message that it does not understand: ${parsed.error.message}`,
  );
}

export function failureOf(error: unknown): ToLab {
  const code = error instanceof LabError ? error.code : 'node-failed';
  return { type: 'failed', code, message: messageOf(error) };
}

function isParentPort(value: unknown): value is ParentPort {
  return typeof value === 'object' && value !== null && 'postMessage' in value && 'on' in value;
}
