import { request as overHttp } from 'node:http';
import { request as overHttps } from 'node:https';
import { z } from 'zod';
import type { MemberAnswer } from './leadershipWatch';

/** What proves who asks, where etcd wants to know: PEM. */
export interface Credentials {
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
}

/** Longer than this is no answer, ms. */
const ANSWER_MS = 1000;
const LONGEST_ANSWER = 8_000_000;

const statusSchema = z.object({
  header: z.object({ member_id: z.string() }),
  leader: z.string().optional(),
  raftTerm: z.string().transform(Number),
  version: z.string(),
});

/** An etcd member that is only read: its status and its metrics. Nothing else is ever sent to it. */
export class EtcdEndpoint {
  readonly url: URL;
  readonly #credentials: Credentials;

  constructor(url: URL, credentials: Credentials) {
    this.url = url;
    this.#credentials = credentials;
  }

  /** @throws Error when it does not answer, or is not etcd */
  async status(): Promise<NonNullable<MemberAnswer> & { readonly version: string }> {
    const answer = await this.#ask('POST', '/v3/maintenance/status', '{}');
    try {
      const { header, leader = '0', raftTerm, version } = statusSchema.parse(JSON.parse(answer));
      return { id: header.member_id, leader: leader === '0' ? null : leader, term: raftTerm, version };
    } catch (cause) {
      throw new Error('its answer is not a status of etcd', { cause });
    }
  }

  /** In Prometheus' text format. @throws Error when it does not answer */
  metrics(): Promise<string> {
    return this.#ask('GET', '/metrics', '');
  }

  #ask(method: string, path: string, body: string): Promise<string> {
    return new Promise((resolve, reject) => {
      const request = this.url.protocol === 'https:' ? overHttps : overHttp;
      const asked = request(
        new URL(path, this.url),
        { ...this.#credentials, method, signal: AbortSignal.timeout(ANSWER_MS) },
        (answer) => {
          let text = '';
          answer.setEncoding('utf8');
          answer.on('data', (part: string) => {
            text += part;
            if (text.length > LONGEST_ANSWER) asked.destroy(new Error('its answer is too long'));
          });
          answer.on('error', reject);
          answer.on('end', () => {
            if (answer.statusCode === 200) resolve(text);
            else reject(new Error(`it answers with HTTP ${answer.statusCode ?? 0}`));
          });
        },
      );
      asked.on('error', reject);
      asked.end(body);
    });
  }
}
