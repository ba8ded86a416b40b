import { Agent as HttpAgent, request, type ClientRequest, type IncomingMessage } from 'node:http';
import { Agent as HttpsAgent } from 'node:https';
import type { SecureContext } from 'node:tls';
import { optionName } from './optionNames';
import { messageOf } from '../../shared/basics/errors';

export interface ConnectionOptions {
  readonly secureContext?: SecureContext | undefined;
  readonly skipTlsVerify?: boolean;
  readonly dialTimeoutMs: number;
  /** Response timeout, measured from when the connection is established. */
  readonly requestTimeoutMs: number;
}

interface RequestOptions {
  /** Request body, sent as JSON with POST. Without a body, the request is a GET. */
  readonly body?: object;
  readonly authorization?: string | undefined;
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal;
}

export interface HttpResponse {
  readonly status: number;
  readonly text: string;
  /** The response's Date header in Unix ms (one-second resolution), or null if there is none. */
  readonly dateMs: number | null;
  /** Whether the response arrived on a connection that had carried an earlier response. */
  readonly isReused: boolean;
}

const MAX_RESPONSE_LENGTH = 8_000_000;

/** Troubleshooting hints for TLS errors, matched against Node's error code and message. */
const hints = (): (readonly [RegExp, string])[] => [
  [/SELF_SIGNED|UNABLE_TO_(?:VERIFY|GET_ISSUER)/, `check ${optionName('cacert')}`],
  [
    /alert (?:bad certificate|certificate required|unknown ca)/,
    `check ${optionName('cert')} and ${optionName('key')}`,
  ],
  [/wrong version number|before secure TLS/, 'if this port has no TLS, use http://'],
];

/** A keep-alive connection to one server. It follows no redirects, so credentials go nowhere else. */
export class HttpConnection {
  readonly #url: URL;
  readonly #options: ConnectionOptions;
  readonly #agent: HttpAgent;

  constructor(url: URL, options: ConnectionOptions) {
    const { secureContext, skipTlsVerify } = options;
    this.#url = url;
    this.#options = options;
    this.#agent =
      url.protocol === 'https:'
        ? new HttpsAgent({ keepAlive: true, secureContext, rejectUnauthorized: skipTlsVerify !== true })
        : new HttpAgent({ keepAlive: true });
  }

  /** @throws Error if no complete response arrives */
  async send(path: string, options: RequestOptions = {}): Promise<HttpResponse> {
    const { body, authorization, signal, timeoutMs = this.#options.requestTimeoutMs } = options;
    const sent = request(new URL(path, this.#url), {
      agent: this.#agent,
      method: body === undefined ? 'GET' : 'POST',
      headers: authorization === undefined ? {} : { authorization },
      signal,
    });
    this.#limitTime(sent, timeoutMs);
    try {
      return await responseTo(sent, body === undefined ? '' : JSON.stringify(body));
    } catch (cause) {
      // Retry, because the server or a proxy may close an idle connection just as it is reused.
      if (sent.reusedSocket && codeOf(cause) === 'ECONNRESET') return await this.send(path, options);
      throw new Error(this.#explain(cause), { cause });
    }
  }

  close(): void {
    this.#agent.destroy();
  }

  #limitTime(sent: ClientRequest, timeoutMs: number): void {
    const failAfter = (ms: number, what: string): NodeJS.Timeout =>
      setTimeout(() => sent.destroy(new Error(`no ${what} within ${ms} ms`)), ms);
    let timer = failAfter(this.#options.dialTimeoutMs, 'connection');
    const onConnected = (): void => {
      clearTimeout(timer);
      timer = failAfter(timeoutMs, 'response');
    };
    sent.once('socket', (socket) => {
      if (sent.reusedSocket) onConnected();
      else socket.once(this.#url.protocol === 'https:' ? 'secureConnect' : 'connect', onConnected);
    });
    sent.once('close', () => {
      clearTimeout(timer);
    });
  }

  #explain(error: unknown): string {
    const code = codeOf(error);
    const message = messageOf(error);
    const reason = /SSL routines:[^:]*:([^:]+)/.exec(message)?.[1] ?? (message === '' ? code : message);
    if (this.#url.protocol === 'http:' && code === 'ECONNRESET')
      return `${reason}; if this port has TLS, use https://`;
    const hint = hints().find(([sign]) => sign.test(`${code} ${message}`))?.[1];
    return hint === undefined ? reason : `${reason}; ${hint}`;
  }
}

async function responseTo(sent: ClientRequest, body: string): Promise<HttpResponse> {
  return new Promise((resolve, reject) => {
    sent.on('error', reject);
    sent.on('response', (response: IncomingMessage) => {
      let text = '';
      response.setEncoding('utf8');
      response.on('data', (part: string) => {
        text += part;
        if (text.length > MAX_RESPONSE_LENGTH) sent.destroy(new Error('the response is too long'));
      });
      response.on('error', reject);
      response.on('end', () => {
        const dateMs = Date.parse(response.headers.date ?? '');
        resolve({
          status: response.statusCode ?? 0,
          text,
          dateMs: Number.isNaN(dateMs) ? null : dateMs,
          isReused: sent.reusedSocket,
        });
      });
    });
    sent.end(body);
  });
}

function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}
