import { z } from 'zod';
import { messageOf } from '../../shared/basics/errors';
import { plainLine } from '../../shared/basics/plainLine';
import type { HttpConnection, HttpResponse } from './httpConnection';
import type { StatusAnswer } from './leadershipWatch';

export interface Login {
  readonly name: string;
  readonly password: string;
}

export interface ListedMember {
  readonly isLearner: boolean;
  readonly clientUrls: readonly string[];
}

/** Thrown when the server responds but refuses the request or returns something unexpected. */
export class Refusal extends Error {}

const MAX_ERROR_LENGTH = 200;
/** Longer than the default poll timeout, because an etcd login hashes the password and waits for a commit. */
const LOGIN_TIMEOUT_MS = 5000;
/** Matches the etcd errors that logging in again resolves (api/v3rpc/rpctypes/error.go). */
const NEEDS_TOKEN = /user name is empty|invalid auth token|revision of auth store is old/;
const WRONG_PASSWORD = /authentication failed/;

const uint64 = z.string().regex(/^\d{1,20}$/);
/** etcd's status response. The JSON gateway omits zero and empty fields, hence the defaults. */
const statusSchema = z.object({
  header: z.object({ member_id: uint64, cluster_id: uint64.optional() }),
  leader: uint64.default('0'),
  raftTerm: uint64.default('0'),
  version: z.string(),
});
const memberListSchema = z.object({
  members: z
    .array(z.object({ clientURLs: z.array(z.string()).default([]), isLearner: z.boolean().default(false) }))
    .min(1),
});
const tokenSchema = z.object({ token: z.string().regex(/^[!-~]+$/) });
const errorSchema = z.object({ message: z.string() });

/**
 * Client for an etcd member's JSON gateway. Methods throw `Refusal`, or another error if the member does not respond.
 *
 * Logs in only when etcd requires a token, because etcd appends each login to its Raft log.
 */
export class EtcdGateway {
  readonly #connection: HttpConnection;
  readonly #login: Login | undefined;
  #token: string | undefined;
  #rejectedLogin: Refusal | null = null;

  constructor(connection: HttpConnection, login?: Login) {
    this.#connection = connection;
    this.#login = login;
  }

  async status(): Promise<StatusAnswer & { readonly version: string; readonly clusterId: string | null }> {
    const { header, leader, raftTerm, version } = await this.#call('/v3/maintenance/status', statusSchema);
    return {
      id: header.member_id,
      leader: leader === '0' ? null : leader,
      term: Number(raftTerm),
      version,
      clusterId: header.cluster_id ?? null,
    };
  }

  async members(): Promise<ListedMember[]> {
    const { members } = await this.#call('/v3/cluster/member/list', memberListSchema);
    return members.map(({ isLearner, clientURLs }) => ({ isLearner, clientUrls: clientURLs }));
  }

  async #call<Result>(path: string, schema: z.ZodType<Result>): Promise<Result> {
    const send = (): Promise<HttpResponse> =>
      this.#connection.send(path, { body: {}, authorization: this.#token });
    const response = await send();
    if (response.status === 200 || this.#login === undefined || !NEEDS_TOKEN.test(response.text))
      return resultOf(response, schema, [this.#token]);
    this.#token = await this.#logIn(this.#login);
    return resultOf(await send(), schema, [this.#token]);
  }

  async #logIn(login: Login): Promise<string> {
    if (this.#rejectedLogin !== null) throw this.#rejectedLogin;
    try {
      const response = await this.#connection.send('/v3/auth/authenticate', {
        body: login,
        timeoutMs: LOGIN_TIMEOUT_MS,
      });
      const inJson = JSON.stringify(login.password).slice(1, -1);
      return resultOf(response, tokenSchema, [inJson, login.password]).token;
    } catch (error) {
      // A login timeout also counts as a refusal: the member has just responded, but a login needs a leader.
      const refusal = new Refusal(`login failed: ${messageOf(error)}`);
      if (WRONG_PASSWORD.test(refusal.message)) this.#rejectedLogin = refusal;
      throw refusal;
    }
  }
}

/**
 * Converts an HTTP error response into a `Refusal` whose message is safe to print.
 *
 * @param secrets passwords and tokens to redact, in case a proxy echoes them
 */
export function refusalOf(
  { status, text }: HttpResponse,
  secrets: readonly (string | undefined)[] = [],
): Refusal {
  const message = secrets.reduce<string>(
    (rest, secret) => (secret === undefined || secret === '' ? rest : rest.replaceAll(secret, '***')),
    errorSchema.safeParse(jsonIn(text)).data?.message ?? text,
  );
  const line = plainLine(message).slice(0, MAX_ERROR_LENGTH);
  return new Refusal(line === '' ? `HTTP ${status}` : `HTTP ${status}: ${line}`);
}

function resultOf<Result>(
  response: HttpResponse,
  schema: z.ZodType<Result>,
  secrets: readonly (string | undefined)[],
): Result {
  if (response.status !== 200) throw refusalOf(response, secrets);
  const parsed = schema.safeParse(jsonIn(response.text));
  if (!parsed.success) throw new Refusal('the response is not from etcd');
  return parsed.data;
}

function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
