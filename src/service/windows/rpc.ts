import { createBirpc } from 'birpc';
import { z } from 'zod';
import { decodeMessage, encodeMessage } from '../../shared/contract/bridge';
import { CALLS, labThrough, type CallName, type Given } from '../../shared/contract/calls';
import type { LabApi, WindowApi } from '../../shared/contract/contract';
import { LabError } from '../../shared/basics/errors';
import { argumentIssuesInWords } from '../../shared/basics/issues';
import type { FileOffers } from './fileOffers';

/** Text message channel between one window and the lab: a WebSocket or an Electron MessagePort. */
export interface Channel {
  /** Sends a message. Never throws: a message to a disconnected window is dropped. */
  send(text: string): void;
  onMessage(listener: (data: unknown) => void): void;
  onClose(listener: () => void): void;
}

export interface HostedLab {
  readonly files: FileOffers;
  /** Connects a window, which then receives frames until the connection is closed. */
  connect(window: WindowApi): Connection;
}

export interface Connection {
  readonly api: LabApi;
  readonly close: () => void;
}

/** Wire format of birpc requests (`q`) and responses (`s`). Any other message is dropped. */
const messageSchema = z.discriminatedUnion('t', [
  z.object({ t: z.literal('q'), i: z.string().optional(), m: z.string(), a: z.array(z.unknown()) }),
  z.object({
    t: z.literal('s'),
    i: z.string(),
    r: z.unknown().optional(),
    e: z.instanceof(Error).optional(),
  }),
]);

/** Serves the lab to the window at the other end of a channel, until it closes. */
export function serveLab(channel: Channel, lab: HostedLab): void {
  const { api, close } = lab.connect({ frame: (frame) => rpc.frame(frame) });
  const calls = labThrough(async (name, given) => api[name](...parsed(name, given)));
  const rpc = createBirpc<WindowApi, LabApi>(calls, {
    post: (text: string) => {
      channel.send(text);
    },
    on: (listener) => {
      channel.onMessage(listener);
    },
    serialize: encodeMessage,
    deserialize: (data: unknown) => messageSchema.parse(decodeMessage(data)),
    resolver: (name, call) => (Object.hasOwn(calls, name) ? call : undefined),
    onGeneralError: () => true,
    // No timeout: a window that is suspended or paused in a debugger may acknowledge a frame arbitrarily late.
    timeout: -1,
  });
  channel.onClose(() => {
    close();
    rpc.$close();
  });
}

const SCHEMAS: { readonly [Name in CallName]: { readonly given: z.ZodType<Given[Name]> } } = CALLS;

/** Validates the arguments of an API call. @throws LabError `bad-argument` with a message for the user */
function parsed<Name extends CallName>(name: Name, given: unknown): Given[Name] {
  const result = SCHEMAS[name].given.safeParse(given);
  if (result.success) return result.data;
  throw new LabError('bad-argument', `${argumentIssuesInWords(result.error)}.`);
}
